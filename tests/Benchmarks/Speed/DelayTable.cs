using Aurigraph.Units;

namespace Aurigraph.Benchmarks.Speed;

/// <summary>Delays of events, drawn in advance so that drawing is not measured.</summary>
internal sealed class DelayTable
{
    private const int Size = 1 << 16;

    // How often a delay falls into each decade from 100 ns on. Counted in samples/scale/nodes-1000.yaml, per 1,000 events.
    private static readonly int[] Weights = [88, 145, 214, 259, 13, 0, 1];

    private readonly int[] _delays = new int[Size];
    private int _next;

    /// <summary>Draws the table.</summary>
    public DelayTable()
    {
        var generator = new SeededGenerator(1);
        int[] decades = [.. Weights.SelectMany((weight, decade) => Enumerable.Repeat(decade, weight))];
        for (int i = 0; i < Size; i++)
            _delays[i] = (int)(100 * Math.Pow(10, decades[generator.NextInt64(decades.Length)] + generator.NextDouble()));
    }

    /// <summary>Returns the next delay in nanoseconds, cyclically.</summary>
    public long Next() => _delays[_next++ & (Size - 1)];
}
