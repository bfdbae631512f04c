using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Scenarios;

namespace Aurigraph.Capacity.Tests.Search;

/// <summary>Runs the search on scenarios whose knee follows from simple arithmetic.</summary>
internal static class KnownAnswer
{
    /// <summary>Finds the capacity of a scenario with one seed and rates of a few thousand a second, so that a test takes
    /// seconds.</summary>
    /// <param name="keys">Keys of the scenario, as YAML; they replace keys of the common part.</param>
    /// <param name="serviceLevel">Comma-separated conditions.</param>
    /// <param name="isThorough">Whether even a plain bottleneck is proved by experiment.</param>
    public static Task<ScenarioCapacity> FindAsync(
        string keys, string serviceLevel = "finality.p95 < 200ms, lost == 0", bool isThorough = false)
    {
        ExperimentDefinition experiment = Scenario(keys);
        Threshold[] conditions = [.. serviceLevel.Split(',').Select(Condition)];
        var settings = new CapacitySettings(conditions, 1) { IsThorough = isThorough };
        return new ScenarioSearch(new SimulatedRunner(), settings, experiment, new ProbeLog()).FindAsync(CancellationToken.None);
    }

    /// <summary>Reads the scenario.</summary>
    public static ExperimentDefinition Scenario(string keys)
    {
        (string Key, string Text)[] common =
        [
            ("deployment",
                "deployment: { containers: [ { role: validator, count: 3, cores: 8, memory: 16GB }, { role: business, cores: 8, memory: 16GB } ] }"),
            ("network", "network: lan-25g"),
            ("consensus", "consensus: { electionTimeout: 500ms, heartbeat: 100ms }"),
            ("storage", "storage: { engine: memory }"),
            ("crypto", "crypto: { scheme: none }"),
            ("costs", "costs: { base: free }"),
            ("mempool", "mempool: { maxBytes: 1GB }"),
            ("workload", "workload: { stages: [ { rate: 100/s, for: rest } ] }"),
        ];
        IEnumerable<string> lines = common.Where(c => !keys.Split('\n').Any(l => l.StartsWith(c.Key + ":", StringComparison.Ordinal)))
            .Select(c => c.Text);
        string text =
            $"schema: aurigraph.sim/1\nname: known-answer\nwarmup: 2s\nduration: 2s\nmachine: {{ uncertainty: 0 }}\n{string.Join('\n', lines)}\n{keys}\n";
        ScenarioReading reading = ScenarioReader.ReadText(text, "known-answer.yaml", []);
        return reading.Experiment ?? throw new InvalidOperationException(string.Join('\n', reading.Errors));
    }

    /// <summary>Asserts the knee and its bottlenecks, in any order.</summary>
    public static void Is(double expected, double within, ScenarioCapacity found, params string[] resources)
    {
        string story =
            $"{found.Outcome} {found.Remark}, {found.Limit?.Kind} {found.Limit?.EndedBy}; gains {string.Join(", ", found.Gains.Select(g => $"{g.Resource} x{g.Factor:0.##} {g.Gain:+0.00;-0.00}"))}; "
            + $"ceilings {string.Join(", ", found.Ceilings.Take(5).Select(c => $"{c.Resource} {c.Tps:0} = {c.Formula}"))}\n{string.Join('\n', found.Probes.Select(p => $"{p.Rate} {p.WindowSeconds:0} s: {p.Reason}"))}";
        Assert.True(found.Knee is not null, story);
        Assert.True(Math.Abs((found.Knee.Mid / expected) - 1) <= within,
            $"expected a knee of {expected:0}, found {found.Knee.Mid}: {story}");
        Assert.True(resources.Order(StringComparer.Ordinal)
            .SequenceEqual(found.Limit!.Resources.Select(r => r.Resource).Order(StringComparer.Ordinal)),
            $"{string.Join(" and ", resources)} binds and {string.Join(" and ", found.Limit.Resources.Select(r => r.Resource))} was named: {story}");
    }

    private static Threshold Condition(string text)
    {
        Assert.Null(ThresholdReader.Read(text, out Threshold? condition));
        return condition!;
    }
}
