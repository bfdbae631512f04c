using System.Globalization;
using Aurigraph.Units;

namespace Aurigraph.Benchmarks.Crashes;

/// <summary>Random kills in a small cluster: twice in a run, several or all nodes are killed at the same time, and each restarts after its
/// own pause.</summary>
internal sealed class KillPlan
{
    /// <summary>Length of the load in seconds, at least 10 s longer than the last restart.</summary>
    public const int LoadSeconds = 26;

    private static readonly double[] Begins = [2, 9];

    private static readonly string[] Nodes = ["validator-1", "validator-2", "validator-3", "business-1", "business-2", "slim-1"];

    private static readonly string[] SharedContainers =
        ["validator-container-1", "validator-container-2", "business-container-1", "slim-container-1"];

    private readonly bool _isShared;

    private KillPlan(string dissemination, IReadOnlyList<Kill> kills, bool isShared) =>
        (Dissemination, Kills, _isShared) = (dissemination, kills, isShared);

    /// <summary>How bodies reach validators: <c>parallel</c> or <c>leader</c>.</summary>
    public string Dissemination { get; }

    /// <summary>The kills.</summary>
    public IReadOnlyList<Kill> Kills { get; }

    /// <summary>Time of the last restart, seconds.</summary>
    public double LastStart => Kills.Max(k => k.At + k.Pause);

    /// <summary>Draws a plan. If nodes share processes, one of its two times kills nodes and the other whole containers.</summary>
    public static KillPlan Draw(ulong seed, int round, bool isShared)
    {
        SeededGenerator draws = new SeededGenerator(seed).Derive("kills", round);
        List<Kill> kills = [];
        double? containersAt = isShared ? Begins[draws.NextInt64(2)] : null;
        foreach (double begin in Begins)
        {
            string[] targets = begin == containersAt ? SharedContainers : Nodes;
            double at = begin + Seconds(draws, 3);
            // In about half of the cases all nodes are killed, otherwise two or more.
            long count = draws.NextInt64(2) == 0 ? targets.Length : 2 + draws.NextInt64(targets.Length - 2);
            long first = draws.NextInt64(targets.Length);
            for (long i = 0; i < count; i++)
                kills.Add(new Kill(targets[(first + i) % targets.Length], at, 0.2 + Seconds(draws, 2)));
        }
        return new KillPlan(round % 2 == 0 ? "leader" : "parallel", kills, isShared);
    }

    /// <summary>The scenario with these kills.</summary>
    public string ToScenario(double rate) => FormattableString.Invariant($$"""
        schema: aurigraph.sim/1
        name: kills
        warmup: 1s
        duration: {{LoadSeconds - 1}}s
        drain: 30s
        deployment:
          containers:
            - { role: validator, {{(_isShared ? "nodes" : "count")}}: 2, cores: 2, memory: 1GB }
            - { role: validator, cores: 2, memory: 1GB }
            - { role: business, {{(_isShared ? "nodes" : "count")}}: 2, cores: 2, memory: 1GB }
            - { role: slim, cores: 2, memory: 1GB }
        consensus: { electionTimeout: 500ms, heartbeat: 100ms, dissemination: {{Dissemination}} }
        storage: { cache: 16MB, writeBuffer: 8MB, dataSize: 1MB }
        runtime: { base: 50MB }
        workload:
          accounts: { count: 1K, skew: none }
          stages: [ { rate: {{rate:0}}/s, for: rest } ]
        faults:
        {{string.Join('\n', Kills.Select(k => k.ToYaml()))}}

        """);

    private static double Seconds(SeededGenerator draws, double most) =>
        Math.Round(draws.NextDuration(Duration.Zero, Duration.FromSeconds(most)).Seconds, 3);

    /// <summary>The kill of one node or container.</summary>
    /// <param name="Node">The node or container.</param>
    /// <param name="At">Time of the kill, seconds from the start of the load.</param>
    /// <param name="Pause">Time until its restart, seconds.</param>
    internal sealed record Kill(string Node, double At, double Pause)
    {
        /// <summary>As an item of <c>faults</c>.</summary>
        public string ToYaml() =>
            string.Create(CultureInfo.InvariantCulture, $"  - {{ at: {At * 1000:0}ms, crash: {Node}, restartAfter: {Pause * 1000:0}ms }}");
    }
}
