using System.Globalization;
using Aurigraph.Experiment;
using Aurigraph.Experiment.Faults;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Chaos;

/// <summary>Draws the fields of a fault as the definition of its kind reads them, and writes them down as an entry of <c>faults</c>. So
/// every kind of fault can be drawn without code of its own.</summary>
internal sealed class DrawnFault : IFaultFields
{
    private readonly SeededGenerator _generator;
    private readonly Deployment _deployment;
    private readonly bool _isFull;
    private readonly Duration _at;
    private readonly Duration _longest;
    private readonly List<string> _entries = [];
    private bool _isRefused;

    private DrawnFault(SeededGenerator generator, ExperimentDefinition experiment, Duration at, Duration longest)
    {
        (_generator, _deployment, _at, _longest) = (generator, experiment.Deployment, at, longest);
        _isFull = experiment.Simulation.Detail == SimulationDetail.Full;
    }

    /// <summary>Draws a fault.</summary>
    /// <param name="read">Reads the kind.</param>
    /// <param name="generator">The source of randomness.</param>
    /// <param name="experiment">Has the nodes to choose targets from, and the level of detail.</param>
    /// <param name="at">When it fires.</param>
    /// <param name="longest">Longest time that it lasts; at least 1 ms.</param>
    /// <returns>The fault and its text; null if the drawn values contradict each other.</returns>
    public static (Fault Fault, string Text)? Draw(
        Func<IFaultFields, Fault> read, SeededGenerator generator, ExperimentDefinition experiment, Duration at, Duration longest)
    {
        DrawnFault fields = new(generator, experiment, at, longest);
        Fault fault = read(fields);
        return fields._isRefused ? null : (fault, $"{{ {string.Join(", ", fields._entries)} }}");
    }

    /// <inheritdoc/>
    public (Duration At, Duration? Every, Duration? Until) Times() => (At(), null, null);

    /// <inheritdoc/>
    public Duration At() => Write("at", _at);

    /// <inheritdoc/>
    public Duration For() => Write("for", Length());

    /// <inheritdoc/>
    public string Target(string key, string meaning) => Write(key, AnyTarget());

    /// <inheritdoc/>
    /// <remarks>Changes of members are never drawn.</remarks>
    public string Member(string key, string meaning) => throw new NotSupportedException($"`{key}` cannot be drawn.");

    /// <inheritdoc/>
    public string Validator(string key, string meaning)
    {
        NodeId[] validators = [.. _deployment.Nodes(NodeRole.Validator)];
        return Write(key, validators[_generator.NextInt64(validators.Length)].ToString());
    }

    /// <inheritdoc/>
    public IReadOnlyList<IReadOnlyList<string>> Groups(string key, string meaning)
    {
        NodeId[] nodes = [.. _deployment.AllNodes];
        string[] apart = [.. nodes.Where(_ => _generator.NextInt64(3) == 0).Select(n => n.ToString())];
        if (apart.Length == 0 || apart.Length == nodes.Length)
            apart = [nodes[_generator.NextInt64(nodes.Length)].ToString()];
        if (nodes.Length < 2)
            Refuse(key, "");
        return Write<IReadOnlyList<IReadOnlyList<string>>>(key, [apart, ["rest"]], $"[[{string.Join(", ", apart)}], [rest]]");
    }

    /// <inheritdoc/>
    public (string From, string To) Link(string key, string meaning)
    {
        NodeId[] nodes = [.. _deployment.AllNodes];
        string from = nodes[_generator.NextInt64(nodes.Length)].ToString();
        string to = nodes[_generator.NextInt64(nodes.Length)].ToString();
        if (from == to)
            Refuse(key, "");
        return Write(key, (from, to), $"{{ from: {from}, to: {to} }}");
    }

    /// <inheritdoc/>
    public Duration? Time(string key, string meaning, string otherwise) => Chance(0.9) ? Write(key, Length()) : null;

    /// <inheritdoc/>
    /// <remarks>From a second to about a month.</remarks>
    public Duration? DateError(string key, string meaning) => _isFull && Chance(0.3)
        ? Write(key, Duration.FromSeconds(Math.Floor(DeterministicMath.Pow(3e6, _generator.NextDouble())))) : null;

    /// <inheritdoc/>
    public Duration? Latency(string key, string meaning, string otherwise) => Chance(0.5) ? Write(key, Length() / 10) : null;

    /// <inheritdoc/>
    public double? Probability(string key, string meaning, string otherwise) => Chance(0.5) ? Write(key, Share()) : null;

    /// <inheritdoc/>
    public double? Speed(string key, string meaning, string example) => Chance(0.5) ? Write(key, Share()) : null;

    /// <inheritdoc/>
    public double? Factor(string key, string meaning, double min, double max)
    {
        // Small deviations are as interesting as large ones.
        double deviation = _generator.NextDouble() * DeterministicMath.Pow(100, -_generator.NextDouble());
        double factor = Chance(0.5) ? 1 + ((max - 1) * deviation) : 1 - ((1 - min) * deviation);
        return Chance(0.5) ? Write(key, Math.Round(factor, 4), Math.Round(factor, 4).ToString(CultureInfo.InvariantCulture)) : null;
    }

    /// <inheritdoc/>
    public ByteCount Size(string key, string meaning)
    {
        long megabytes = (long)DeterministicMath.Pow(1000, _generator.NextDouble());
        return Write(key, new ByteCount(megabytes * 1_000_000), $"{megabytes}MB");
    }

    /// <inheritdoc/>
    public Bandwidth? Bandwidth(string key, string meaning, string otherwise)
    {
        long kilobits = 10 * (long)DeterministicMath.Pow(10_000, _generator.NextDouble());
        return Chance(0.5) ? Write(key, Units.Bandwidth.FromBitsPerSecond(kilobits * 1_000), $"{kilobits}Kbps") : null;
    }

    /// <inheritdoc/>
    public int Times(string key, string meaning)
    {
        int times = Chance(0.9) ? 1 : (int)_generator.NextInt64(4) + 1;
        return times == 1 ? 1 : Write(key, times, times.ToString(CultureInfo.InvariantCulture));
    }

    /// <inheritdoc/>
    public bool Flag(string key, string meaning) => Chance(0.3) && Write(key, true, "true");

    /// <inheritdoc/>
    public bool Planned(string key, string meaning) => false;

    /// <inheritdoc/>
    public T Choice<T>(string key, string meaning, T standard)
        where T : struct, Enum
    {
        // Only the real stores tell a failed sync from a failed write, or a copy from its original.
        T[] values = [.. Enum.GetValues<T>().Where(value => _isFull || value is not (DiskRequests.Syncs or DiskAfterCrash.Restored))];
        T drawn = values[_generator.NextInt64(values.Length)];
        return Write(key, drawn, drawn.ToString().ToLowerInvariant());
    }

    /// <inheritdoc/>
    public void Refuse(string key, string message) => _isRefused = true;

    /// <summary>Draws the leader or a validator most of the time, because most can go wrong there.</summary>
    private string AnyTarget()
    {
        double kind = _generator.NextDouble();
        if (kind < 0.25)
            return "leader";
        NodeId[] validators = [.. _deployment.Nodes(NodeRole.Validator)];
        NodeId[] nodes = kind < 0.7 && validators.Length > 0 ? validators : [.. _deployment.AllNodes];
        return kind < 0.9
            ? nodes[_generator.NextInt64(nodes.Length)].ToString()
            : _deployment.Containers[(int)_generator.NextInt64(_deployment.Containers.Count)].Id;
    }

    /// <summary>Draws a time up to the longest, each order of magnitude down to a hundredth of it with the same probability.</summary>
    private Duration Length()
    {
        double length = _longest.Milliseconds * DeterministicMath.Pow(100, -_generator.NextDouble());
        return Duration.FromMilliseconds(Math.Max(1, Math.Floor(length)));
    }

    private double Share() => Math.Round(_generator.NextDouble() * 0.98, 2) + 0.01;

    private bool Chance(double probability) => _generator.NextDouble() < probability;

    private Duration Write(string key, Duration value) => Write(key, value, value.ToString());

    private double Write(string key, double value) => Write(key, value, value.ToString("0.##", CultureInfo.InvariantCulture));

    private string Write(string key, string value) => Write(key, value, value);

    private T Write<T>(string key, T value, string text)
    {
        _entries.Add($"{key}: {text}");
        return value;
    }
}
