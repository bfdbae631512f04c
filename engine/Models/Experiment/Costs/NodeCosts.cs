namespace Aurigraph.Experiment;

/// <summary>A value for each <see cref="NodeCost"/>, in the unit of its key. Immutable.</summary>
public sealed record NodeCosts
{
    /// <summary>Bytes that a process allocates between two garbage collections. The model does not count on the larger
    /// <see cref="NodeVariables.YoungBytes"/> of a large container.</summary>
    public const long CollectionBytes = 8 << 20;

    /// <summary>After a pause of this length, caches have lost half of some code. Chosen for the best fit to the reference
    /// networks.</summary>
    public const double HalfColdNanoseconds = 10e6;

    private readonly double[] _values;

    private NodeCosts(double[] values) => (_values, IsStated) = (values, Array.Exists(values, v => v > 0));

    /// <summary>All costs are 0, as in the tables of other systems.</summary>
    public static NodeCosts None { get; } = new(new double[NodeCostKey.All.Count]);

    /// <summary>Whether any cost is above 0. The table then describes this project's node, which handles all its messages on one
    /// thread.</summary>
    public bool IsStated { get; }

    /// <summary>The value of a cost; not negative.</summary>
    public double Of(NodeCost cost) => _values[(int)cost];

    /// <summary>Returns the costs with one of them replaced.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The value is negative.</exception>
    public NodeCosts With(NodeCost cost, double value)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(value);
        double[] values = [.. _values];
        values[(int)cost] = value;
        return new NodeCosts(values);
    }

    /// <summary>Whether a job runs on the node's event loop. Waking another thread costs both threads some tens of microseconds; a short
    /// job takes a few hundred at most.</summary>
    /// <param name="applies">Whether it applies transactions. Otherwise it copies or hashes bytes.</param>
    /// <param name="transactions">Number of transactions it covers.</param>
    /// <param name="bytes">Number of bytes it reads.</param>
    public static bool IsShortJob(bool applies, long transactions, long bytes) => applies ? transactions <= 1_000 : bytes <= 64_000;

    /// <inheritdoc/>
    public bool Equals(NodeCosts? other) => other is not null && _values.AsSpan().SequenceEqual(other._values);

    /// <inheritdoc/>
    public override int GetHashCode() => (int)BitConverter.DoubleToInt64Bits(_values.Sum());
}
