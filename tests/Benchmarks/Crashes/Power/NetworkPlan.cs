using System.Globalization;
using Aurigraph.Units;

namespace Aurigraph.Benchmarks.Crashes.Power;

/// <summary>The settings of a network that lives through several rounds.</summary>
/// <param name="Validators">With one, no other validator can hide a loss.</param>
/// <param name="State">The keys that say how the state is stored.</param>
/// <param name="TransactionSize">Large transactions cross blocks and fill segments.</param>
/// <param name="Deletes">Whether log and archive are so short that their segments are reused and deleted all the time.</param>
internal sealed record NetworkPlan(int Validators, string State, string TransactionSize, bool Deletes)
{
    /// <summary>The node that takes transfers.</summary>
    public const string Business = "business-1";

    /// <summary>The node with the archive. It keeps no balances.</summary>
    public const string Slim = "slim-1";

    private const string WholeCheckpoints = "state: memory, checkpointInterval: 1s";

    private static readonly string[] States =
        ["state: disk", WholeCheckpoints, "state: memory", "state: disk, nonces: any", "state: disk, engine: leveldb"];

    private static readonly string[] Sizes = ["1KB", "6KB", "40KB", "1MB"];

    private static readonly int[] RecordSizes = [1_000, 6_000, 40_000, 200_000];

    /// <summary>The size of the two records that each transaction writes, in bytes; null for plain transfers.</summary>
    public int? RecordBytes { get; init; }

    /// <summary>The nodes, in the order of their ports.</summary>
    public IReadOnlyList<string> Nodes =>
        [.. Enumerable.Range(1, Validators).Select(n => string.Create(CultureInfo.InvariantCulture, $"validator-{n}")), Business, Slim];

    /// <summary>Whether checkpoints are files of their own.</summary>
    public bool HasWholeCheckpoints => State == WholeCheckpoints;

    private string Load => RecordBytes is null ? $"transactionSize: {TransactionSize}" : string.Create(CultureInfo.InvariantCulture,
        $"records: {{ existing: 20 }}, mix: [ {{ name: pay, share: 100%, records: {{ changes: 1, creates: 1, size: {RecordBytes}B }} }} ]");

    /// <summary>Draws the settings of a network. Eight in a row have all kinds of state, and each size with and without deletions.
    /// </summary>
    public static NetworkPlan Draw(ulong seed, int network, bool hasRecords)
    {
        SeededGenerator generator = new SeededGenerator(seed).Derive("network", network);
        ulong turn = seed + (ulong)network;
        return new NetworkPlan(
            Validators: generator.NextInt64(3) == 0 ? 1 : 3,
            States[turn % (ulong)States.Length],
            Sizes[turn % (ulong)Sizes.Length],
            Deletes: turn / (ulong)Sizes.Length % 2 == 1)
        {
            RecordBytes = hasRecords ? RecordSizes[turn % (ulong)RecordSizes.Length] : null,
        };
    }

    /// <summary>The scenario as YAML.</summary>
    public string ToScenario(int firstPort) => string.Create(CultureInfo.InvariantCulture, $$"""
        schema: aurigraph.sim/1
        name: power-cuts
        deployment:
          containers:
            - { role: validator, count: {{Validators}}, cores: 2, memory: 1GB }
            - { role: business, cores: 2, memory: 1GB }
            - { role: slim, cores: 2, memory: 1GB }
        consensus: { electionTimeout: 400ms, heartbeat: 50ms{{(Deletes ? ", retainedEntries: 30" : "")}} }
        batching: { maxDelay: 2ms }
        storage: { {{State}}, cache: 8MB, writeBuffer: 4MB{{(Deletes ? ", retention: 2s" : "")}} }
        crypto: { scheme: none }
        workload: { {{Load}}, accounts: { count: 1000 }, stages: [ { rate: 10/s, for: rest } ] }
        live: { basePort: {{firstPort}} }

        """);

    /// <inheritdoc/>
    public override string ToString()
    {
        string load = RecordBytes is null ? $"transactions of {TransactionSize}"
            : string.Create(CultureInfo.InvariantCulture, $"records of {RecordBytes}B");
        return string.Create(CultureInfo.InvariantCulture,
            $"validators: {Validators}, {State}, {load}, {(Deletes ? "short" : "long")} log and archive");
    }
}
