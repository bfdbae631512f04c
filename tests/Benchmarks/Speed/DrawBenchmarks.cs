using Aurigraph.Capacity.Draws;
using Aurigraph.Scenarios;
using Aurigraph.Scenarios.Uncertainty;
using BenchmarkDotNet.Attributes;

namespace Aurigraph.Benchmarks.Speed;

/// <summary>Measures a draw of Option B beside a reading of its whole tree. Neither parses YAML.</summary>
[MemoryDiagnoser(displayGenColumns: false)]
public class DrawBenchmarks
{
    private readonly ScenarioDraws _draws = (ScenarioDraws)ScenarioReader.Read("option-b").Draws!;
    private double?[][] _points = [];
    private int _count;

    /// <summary>Whether all inputs change from one draw to the next, as for an interval, or only one, as for sensitivities.</summary>
    [Params(true, false)]
    public bool AllChange { get; set; }

    /// <summary>Prepares the two points between which the draws alternate.</summary>
    [GlobalSetup]
    public void Prepare()
    {
        var sequence = new SobolSequence(42);
        double?[] Point(int draw) => [.. _draws.Inputs.Select((_, i) => (double?)sequence.At(AllChange || i == 0 ? draw : 0, i))];
        _points = [Point(0), Point(1)];
    }

    /// <summary>Sets all inputs, and reads every node.</summary>
    [Benchmark(Baseline = true)]
    public ScenarioDraw FullReading() => _draws.ReadInFull(_points[_count++ & 1]);

    /// <summary>Sets the inputs that changed, and reads the nodes that are not those of the scenario.</summary>
    [Benchmark]
    public ScenarioDraw Draw() => _draws.At(_points[_count++ & 1]);
}
