using System.Globalization;
using static Aurigraph.Live.Endpoints.Metrics.MetricKind;

namespace Aurigraph.Live.Endpoints.Metrics;

/// <summary>Table of all metrics that a node exports, in any format.</summary>
internal static class NodeMetrics
{
    /// <summary>Label with the name of the node. Every value has it.</summary>
    public const string NodeLabel = "node";

    /// <summary>Label with the node's role in the network. Every value has it.</summary>
    public const string RoleLabel = "role";

    /// <summary>Rejection reasons that are exported from the start, so that the first rejection shows as an increase.</summary>
    private static readonly string[] Reasons = ["invalid", "memory", "overloaded", "unreachable"];

    /// <summary>All metrics, in output order.</summary>
    public static IReadOnlyList<MetricFamily> All { get; } =
    [
        One("aurigraph_transactions_admitted_total", Counter, "Transactions that this node admitted.", s => s.Node.Admitted),
        One("aurigraph_transactions_committed_total", Counter,
            "Transactions that this node admitted and that are final: committed on a quorum and applied.",
            s => s.Node.Final),
        One("aurigraph_transactions_applied_total", Counter, "Transactions that this node applied, whichever node admitted them.",
            s => s.Node.TransactionsApplied),
        OfKinds("aurigraph_calls_applied_total", "Executed transactions that took effect, by kind.", counts => counts.Applied),
        OfKinds("aurigraph_calls_declined_total", "Executed transactions that the application declined, by kind.",
            counts => counts.Declined),
        OfKinds("aurigraph_calls_invalid_total", "Executed transactions that were invalid or failed in the application, by kind.",
            counts => counts.Invalid),
        Many("aurigraph_transactions_rejected_total", Counter, "Transactions that this node rejected, by reason.", "reason",
            s => WithZeros(s.Node.Rejected)),
        new("aurigraph_finality_seconds", Histogram,
            "Time from when a transaction was due until it was final, of transactions that this node admitted.",
            Finality),
        One("aurigraph_consensus_term", Gauge, "Current term; on business and slim nodes the last term they heard of.", s => s.Node.Term),
        One("aurigraph_consensus_is_leader", Gauge, "1 when this node leads, else 0.", s => s.Node.State == "leader" ? 1 : 0),
        One("aurigraph_consensus_commit_index", Gauge, "Last log index that this node knows to be committed.",
            s => s.Node.CommitIndex),
        One("aurigraph_consensus_applied_index", Gauge, "Last log index that this node applied.", s => s.Node.AppliedIndex),
        One("aurigraph_consensus_elections_total", Counter, "Leaders that this node has seen elected.", s => s.Node.Elections),
        Known("aurigraph_protocol_version", "Newest protocol version that this node speaks.", s => s.Node.Protocol?.Newest),
        Known("aurigraph_protocol_state_version", "Protocol version that the whole network uses.", s => s.Node.Protocol?.StateVersion),
        Many("aurigraph_memory_bytes", Gauge, "Bytes held, by memory account.", "account", s => s.Node.Memory),
        Many("aurigraph_network_sent_bytes_total", Counter, "Bytes sent to other nodes, by class of traffic.", "class",
            s => s.Node.SentBytes),
        Many("aurigraph_network_received_bytes_total", Counter, "Bytes received from other nodes, by class of traffic.", "class",
            s => s.Node.ReceivedBytes),
        One("aurigraph_network_sent_messages_total", Counter, "Messages sent to other nodes.", s => s.Node.SentMessages),
        Many("aurigraph_network_refused_total", Counter, "Connections refused, or closed because of what they sent, by kind.", "kind",
            s => s.Node.RefusedConnections),
        One("aurigraph_disk_written_bytes_total", Counter, "Bytes that the stores wrote.", s => s.Node.WrittenBytes),
        One("aurigraph_disk_syncs_total", Counter, "Durable writes.", s => s.Node.Syncs),
        One("aurigraph_disk_sync_seconds_total", Counter, "Time that the durable writes took.", s => s.Node.SyncSeconds),
        One("aurigraph_unarchived_entries", Gauge, "Compacted entries that this validator keeps because no archive has confirmed them.",
            s => s.Node.Unarchived?.Entries ?? 0),
        One("aurigraph_unarchived_bytes", Gauge, "Disk space that the kept entries take.", s => s.Node.Unarchived?.Bytes ?? 0),
        One("aurigraph_unarchived_room_bytes", Gauge, "Further space that they may take before the oldest are dropped; 0 if none are kept.",
            s => s.Node.Unarchived?.RoomBytes ?? 0),
        One("aurigraph_unarchived_dropped_total", Counter, "Unconfirmed entries that this validator dropped for the reserve of its disk.",
            s => s.Node.DroppedEntries),
        One("aurigraph_store_lookups_total", Counter, "Accounts looked up in the state store.", s => s.Node.Store.Lookups),
        One("aurigraph_store_data_blocks_read_total", Counter, "Account blocks that no cache held.", s => s.Node.Store.DataBlocks),
        One("aurigraph_store_other_blocks_read_total", Counter, "Index and filter blocks that no cache held.",
            s => s.Node.Store.OtherBlocks),
        One("aurigraph_store_read_bytes_total", Counter, "Size of the blocks that no cache held, in bytes as stored.",
            s => s.Node.Store.BlockBytes),
        One("aurigraph_endpoint_failures_total", Counter, "Internal failures in an HTTP endpoint.", s => s.Failures),
        Many("aurigraph_endpoint_refused_total", Counter,
            "HTTP connections and requests refused before a reply was possible, by kind.", "kind",
            s => s.Refused),
        One("process_cpu_seconds_total", Counter, "CPU time, user and kernel.", s => s.Process.CpuSeconds),
        One("process_resident_memory_bytes", Gauge, "Resident memory of the process.", s => s.Process.ResidentBytes),
        One("process_start_time_seconds", Gauge, "When the process started, in seconds since 1970.",
            s => s.Started.ToUnixTimeMilliseconds() / 1e3),
        Known("process_open_fds", "Descriptors that the process has open.", s => s.Resources.OpenDescriptors),
        Known("process_max_fds", "Descriptors that the process may have open.", s => s.Resources.DescriptorLimit),
        Known("aurigraph_disk_free_bytes", "Free space on the disk of the data folder.", s => s.Resources.FreeDiskBytes),
        Known("aurigraph_disk_size_bytes", "Size of the disk of the data folder.", s => s.Resources.DiskBytes),
        Known("aurigraph_container_memory_bytes", "Memory that the limit of the container counts, without inactive pages of files.",
            s => s.Resources.ContainerMemoryBytes),
        .. Services.ServiceMetrics.All,
    ];

    /// <summary>Formats a number for the Prometheus text format.</summary>
    public static string Text(double value) => value switch
    {
        double.PositiveInfinity => "+Inf",
        double.NegativeInfinity => "-Inf",
        _ => value.ToString("R", CultureInfo.InvariantCulture),
    };

    private static MetricFamily One(string name, MetricKind kind, string help, Func<MetricSource, double> value) =>
        new(name, kind, help, s => [new MetricSample("", null, "", value(s))]);

    /// <summary>A gauge that has no value where the system does not tell it.</summary>
    private static MetricFamily Known(string name, string help, Func<MetricSource, long?> value) =>
        new(name, Gauge, help, s => value(s) is { } known ? [new MetricSample("", null, "", known)] : []);

    private static MetricFamily Many(
        string name, MetricKind kind, string help, string label, Func<MetricSource, IReadOnlyDictionary<string, long>> values) =>
        new(name, kind, help, s => values(s).OrderBy(v => v.Key, StringComparer.Ordinal)
            .Select(v => new MetricSample("", label, v.Key, v.Value)));

    private static MetricFamily OfKinds(string name, string help, Func<(long Applied, long Declined, long Invalid), long> count) =>
        new(name, Counter, help, s => s.Node.Outcomes.Select(kind => new MetricSample("", "kind", kind.Key, count(kind.Value))));

    private static Dictionary<string, long> WithZeros(IReadOnlyDictionary<string, long> counts)
    {
        Dictionary<string, long> all = new(counts, StringComparer.Ordinal);
        foreach (string reason in Reasons)
            all.TryAdd(reason, 0);
        return all;
    }

    private static IEnumerable<MetricSample> Finality(MetricSource source)
    {
        long count = 0;
        bool ended = false;
        foreach ((double bound, long upTo) in source.Node.FinalityBuckets)
        {
            count = upTo;
            ended = double.IsPositiveInfinity(bound);
            yield return new MetricSample("_bucket", "le", Text(bound), upTo);
        }
        if (!ended)
            yield return new MetricSample("_bucket", "le", Text(double.PositiveInfinity), count);
        yield return new MetricSample("_sum", null, "", source.Node.FinalitySum);
        yield return new MetricSample("_count", null, "", count);
    }
}
