using Aurigraph.Units;

namespace Aurigraph.Benchmarks.Crashes;

/// <summary>Rounds of faults on five validators under load. Each round has one fault and time to recover. The kinds take turns in random
/// order. The last round damages a log, because that node must then stay down.</summary>
internal sealed class MixedFaultPlan
{
    /// <summary>The name of the scenario.</summary>
    public const string Name = "mixed";

    /// <summary>The shortest election timeout.</summary>
    public const int ElectionTimeoutMs = 500;

    /// <summary>The node whose log is damaged.</summary>
    public const string Damaged = "validator-5";

    private const int WarmupMs = 6_000;

    // Rounds in which processes start need more time.
    private static readonly Kind[] Kinds =
    [
        new("kill the leader", 500, 4_500, _ => ["crash: leader, restartAfter"]),
        new("kill three validators", 500, 7_000, first => Kills(first, 3)),
        new("kill all validators", 500, 9_000, first => Kills(first, 5)),
        new("pause the leader", 1_500, 3_000, _ => ["pause: leader, for"]),
        new("pause any validator", 1_500, 3_000, first => [$"pause: {Validator(first)}, for"]),
        new("cut off the leader", 1_500, 3_000, _ => ["partition: [[leader], [rest]], for"]),
        new("fill the leader's disk", 1_500, 5_500, _ => ["diskError: leader, for"]),
    ];

    private static readonly Kind[] ContainerKinds =
    [
        new("kill a container of two", 500, 7_000, first => [$"crash: {Container(1 + (first % 2))}, restartAfter"]),
        new("kill all containers", 500, 9_000, _ => [.. Enumerable.Range(0, 3).Select(i => $"crash: {Container(i)}, restartAfter")]),
        new("pause a container of two", 1_500, 3_000, first => [$"pause: {Container(1 + (first % 2))}, for"]),
    ];

    private static readonly Kind Damage = new("damage a log", 500, 4_500, _ => [$"crash: {Damaged}, disk: damaged, restartAfter"]);

    private readonly List<string> _faults = [];
    private readonly bool _isShared;

    /// <summary>Draws a plan with a number of rounds, at least 1. Validators that share processes are in containers of one, two and
    /// two.</summary>
    public MixedFaultPlan(SeededGenerator draws, int rounds, bool isShared)
    {
        _isShared = isShared;
        Kind[] kinds = isShared ? [.. Kinds, .. ContainerKinds] : Kinds;
        IEnumerable<Kind> turns = Enumerable.Range(0, rounds).SelectMany(_ => kinds.OrderBy(_ => draws.NextDouble()));
        long at = WarmupMs;
        foreach (Kind kind in turns.Take(rounds - 1).Append(Damage))
        {
            long end = at + kind.RoundMs + draws.NextInt64(200);
            _faults.AddRange(kind.Faults((int)draws.NextInt64(5)).Select(f => $"  - {{ at: {at}ms, {f}: {kind.LengthMs}ms }}"));
            Rounds.Add(new Round(kind.Name, at, at + kind.LengthMs, end));
            at = end;
        }
    }

    /// <summary>The rounds, in order.</summary>
    public List<Round> Rounds { get; } = [];

    /// <summary>The scenario as YAML.</summary>
    public string Scenario => $$"""
        schema: aurigraph.sim/1
        name: {{Name}}
        warmup: {{WarmupMs}}ms
        duration: {{Rounds[^1].EndMs - WarmupMs}}ms
        drain: 30s
        deployment:
          containers:
            - { role: validator, cores: 2, memory: 1GB }
            - { role: validator, {{(_isShared ? "count: 2, nodes: 2" : "count: 4")}}, cores: 2, memory: 1GB }
            - { role: business, cores: 2, memory: 1GB }
        consensus: { electionTimeout: {{ElectionTimeoutMs}}ms, heartbeat: 100ms }
        batching: { maxDelay: 20ms }
        storage: { cache: 16MB, writeBuffer: 8MB, dataSize: 1MB }
        workload:
          accounts: { count: 1K, skew: none }
          stages: [ { rate: 200/s, for: rest } ]
        faults:
        {{string.Join('\n', _faults)}}

        """;

    private static NodeId Validator(int index) => NodeId.Validator(1 + (index % 5));

    private static string Container(int index) => $"validator-container-{index + 1}";

    private static string[] Kills(int first, int count) =>
        [.. Enumerable.Range(first, count).Select(i => $"crash: {Validator(i)}, restartAfter")];

    /// <summary>One fault and the time after it. Times count from the start of the run.</summary>
    internal sealed record Round(string Kind, long StartMs, long HealMs, long EndMs);

    /// <summary>A kind of round. Its faults start at the validator of a random index, and end with the key for their length.</summary>
    private sealed record Kind(string Name, int LengthMs, int RoundMs, Func<int, string[]> Faults);
}
