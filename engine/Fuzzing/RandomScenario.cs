using Aurigraph.Scenarios;
using Aurigraph.Units;

namespace Aurigraph.Fuzzing;

/// <summary>Draws small scenarios: a deployment, settings, load, operations, changes of members, and a selection of fault kinds. Each seed
/// uses only some features, and settings are often extreme, because bugs hide in unusual combinations (Groce et al., Swarm Testing, ISSTA
/// 2012).</summary>
public sealed class RandomScenario
{
    private static readonly string[] FaultKinds =
    [
        "crash", "partition", "isolate", "slow", "pause", "stall", "diskError", "clock", "memory", "link", "reset", "duplicate", "transfer",
    ];

    // Drawn without a budget, these could destroy data, break leases or keep a quorum down.
    private static readonly string[] BudgetedKinds = ["crash", "clock", "memory"];

    private readonly SeededGenerator _generator;
    private readonly int _validators;
    private readonly int _timeout;
    private readonly int _length;
    private readonly bool _needsMore;
    private readonly bool _isStorm;

    private RandomScenario(ulong seed)
    {
        _generator = new SeededGenerator(seed).Derive("scenario");
        _validators = Pick(3, 3, 3, 4, 5, 5, 5, 6, 7, 9);
        _timeout = Pick(50, 120, 120, 300);
        _length = Pick(1_600, 2_000, 3_000);
        _needsMore = Chance(0.15);
        _isStorm = Chance(0.4);
    }

    /// <summary>Draws and reads the scenario of a seed.</summary>
    public static ScenarioReading Read(ulong seed) => ScenarioReader.ReadText(Draw(seed), $"seed {seed}");

    /// <summary>Draws the scenario of a seed.</summary>
    /// <returns>The scenario file as text.</returns>
    public static string Draw(ulong seed) => new RandomScenario(seed).Text(seed);

    private string Text(ulong seed)
    {
        // Long enough to work off the backlog of the slowest settings. Healthy runs end much earlier.
        int drain = 30_000 + (_timeout * 100);
        return $$"""
            schema: aurigraph.sim/1
            name: seed-{{seed}}
            seed: {{seed}}
            warmup: 0s
            duration: {{_length}}ms
            drain: {{drain}}ms
            deployment:
              containers:
                - { role: validator, count: {{_validators}}, cores: 2, memory: 1GB }
                - { role: business, count: {{Pick(1, 1, 2, 3)}}, cores: 2, memory: 1GB }{{Observers()}}
            network: {{Network()}}
            consensus: {{Consensus()}}
            batching: {{Batching()}}
            {{Group("mempool", Sometimes("maxTransactions", 20, 200), Sometimes("maxInFlight", 20, 100))}}
            storage: { cache: 32MB, writeBuffer: 16MB, dataSize: 1MB }
            costs: { base: reference{{Sometimes("diskSyncLatency", "2ms", "5ms")}} }
            workload:
              accounts: { count: {{Pick(10, 1000)}} }
              stages: [{ rate: {{Pick(10, 20, 20, 50, 50, 100, 400)}}/s, for: rest }]
            {{Operations()}}
            faults: [{{string.Join(", ", Members().Concat(Storm()))}}]
            chaos:
              every: {{Pick(50, 100, 200, 400)}}ms
              longest: {{Pick(100, 300, 1000, 2000)}}ms
              kinds: [{{Kinds()}}]
              beyond: {{(_isStorm ? "true" : "false")}}
            safety: { liveness: on }
            """;
    }

    private string Observers()
    {
        int count = Chance(0.3) ? Pick(1, 1, 2, 2, 4, 7) : 0;
        string tree = count > 2 ? "\nobservers: { dissemination: tree, fanOut: 2, maxDelay: 20ms }" : "";
        return count > 0 ? $"\n    - {{ role: slim, count: {count}, cores: 1, memory: 1GB }}{tree}" : "";
    }

    private string Network()
    {
        if (Chance(0.6))
            return "lan-10g";
        // TCP repeats a lost heartbeat after 200 ms. With a shorter election timeout, elections would never end.
        string loss = _timeout >= 300 ? Pick("0", "0.001", "0.01") : "0";
        return $"{{ nic: 1Gbps, default: {{ latency: {Pick(1, 5, 10) * _timeout / 100.0:0.##}ms, loss: {loss} }}" +
            $"{Sometimes("chunk", "1KB", "16KB")}{Sometimes("window", "256KB", "1MB")} }}";
    }

    private string Consensus()
    {
        bool checkQuorum = Chance(0.85);
        return $"{{ electionTimeout: {_timeout}ms, heartbeat: {_timeout / Pick(3, 4, 6)}ms, checkQuorum: {(checkQuorum ? "true" : "false")}"
            + (checkQuorum && Chance(0.4) ? ", leaseReads: true" : "")
            + Sometimes("preVote", "false")
            + (_needsMore ? ", quorum: supermajority" : "")
            + Sometimes("dissemination", "leader")
            + Sometimes("heartbeatJitter", "5ms")
            + Sometimes("maxInflightAppends", 1, 2, 8)
            + Sometimes("maxAppendEntries", 2, 5, 20)
            + Sometimes("maxAppendBytes", "1KB", "20KB")
            + Sometimes("appendDelay", "1ms", "5ms")
            + Sometimes("promotionLag", 1, 10)
            + Sometimes("retainedEntries", 1, 10, 50)
            + Sometimes("snapshotRate", "200KB", "5MB")
            + Sometimes("diskStallTimeout", $"{_timeout}ms")
            + " }";
    }

    private string Batching() => Chance(0.2)
        ? $"{{ policy: waiting, underWay: {Pick(1, 3)}, maxTransactions: 100 }}"
        : $"{{ maxTransactions: {Pick(1, 5, 20, 100)}, maxDelay: {Pick(1, 5, 10, 30)}ms }}";

    private string Operations() => Chance(0.6)
        ? $"  operations: {{ model: {Pick("register", "key-value")}, clients: {Pick(2, 3, 5)}, think: {Pick(10, 50, 50, 100)}ms }}"
        : "";

    private List<string> Members()
    {
        var changes = new List<string>();
        if (_validators > 3 && Chance(0.2))
            changes.Add($"{{ at: {100 + _generator.NextInt64(1_500)}ms, join: validator-{_validators} }}");
        if (_validators > 4 && !_needsMore && Chance(0.3))
            changes.Add($"{{ at: {100 + _generator.NextInt64(1_500)}ms, leave: {Pick("leader", "validator-1", "validator-2")} }}");
        return changes;
    }

    /// <summary>Draws faults that may hit a quorum. All of them end and none destroys durable data, so the network must still
    /// recover.</summary>
    private IEnumerable<string> Storm()
    {
        for (int count = _isStorm ? Pick(2, 3, 6) : 0; count > 0; count--)
        {
            long at = 100 + _generator.NextInt64(_length - 400);
            if (Chance(0.4))
            {
                yield return $"{{ at: {at}ms, isolate: leader, for: {_timeout * Pick(1, 2, 4)}ms }}";
                continue;
            }
            double share = Pick(0.3, 0.6, 1);
            IEnumerable<string> nodes = Enumerable.Range(1, _validators).Select(n => $"validator-{n}").Append("business-1");
            foreach (string node in nodes.Where(_ => Chance(share)))
            {
                // With a hanging disk, the crash loses more writes.
                if (Chance(0.3))
                    yield return $"{{ at: {at - 80}ms, stall: {node}, for: {Pick(80, 250)}ms }}";
                yield return $"{{ at: {at}ms, crash: {node}, restartAfter: {Pick(1, 10, 60)}ms, crashes: {Pick(1, 1, 2)}, " +
                    $"disk: {Pick("kept", "torn")} }}";
            }
        }
    }

    private string Kinds()
    {
        string[] allowed = _isStorm ? [.. FaultKinds.Except(BudgetedKinds)] : FaultKinds;
        string[] some = [.. allowed.Where(_ => Chance(0.5))];
        return string.Join(", ", some.Length > 0 ? some : allowed);
    }

    private static string Group(string name, params string[] entries) => $"{name}: {{ {string.Concat(entries).TrimStart(',', ' ')} }}";

    private string Sometimes<T>(string key, params T[] values) => Chance(0.25) ? $", {key}: {Pick(values)}" : "";

    private bool Chance(double probability) => _generator.NextDouble() < probability;

    private T Pick<T>(params T[] values) => values[_generator.NextInt64(values.Length)];
}
