namespace Aurigraph.Reports;

/// <summary>Lists what a report does not cover, for its readers.</summary>
public static class ModelOmissions
{
    /// <summary>Omissions of a simulation, one sentence each, with the direction of the error where it is known. The part before the colon
    /// names the subject.</summary>
    public static IReadOnlyList<string> Simulation { get; } =
    [
        "Node: it keeps no Merkle tree of the state and no public key for each account, which makes it cheaper than a ledger that does; "
            + "its ML-DSA is slower than the fastest libraries.",
        "Store: the cache keeps blocks that compaction replaces; compaction has a simple schedule, so its pauses differ from those of a "
            + "real store.",
        "Runtime: garbage collections of young objects follow from the allocated bytes; the rare long ones of old objects happen only "
            + "if the scenario states pauses.",
        "CPU: quotas are accounted to the nanosecond; the 5 ms slices in which Linux assigns them to cores are not modelled, nor are "
            + "caches, clock frequency and NUMA.",
        "Hosts: containers on one host compete for its cores, memory, NIC and disk, but not for memory bandwidth; infrastructure never "
            + "uses more than it reserves.",
        "Network: compression has a fixed ratio for any content; TCP congestion is limited to the Mathis bound, and switches have "
            + "no queues.",
        "Clients: rejected or unanswered transactions are retried only if the scenario says so; they keep their connections and "
            + "ask once for a status, which flatters; the load driver's own protocol uses no NIC bandwidth.",
        "Costs: the built-in tables come from small virtual machines and contain guesses, which their files mark; nothing was "
            + "measured on the target.",
        "Contracts: threads share them without any overhead, which overestimates the gain of many threads for short contracts.",
        "Snapshots: a snapshot has the size of all accounts, even of those that do not exist yet.",
        "Members: a validator that joins later has its container from the start, and origins try to send it bodies before it joins; "
            + "clients, business nodes and slim nodes do not change.",
        "Faults: nodes stop, slow down or lose connections; no node lies (no Byzantine behaviour).",
        "Power: a crash loses unsynced data; synced data is never lost or damaged.",
    ];

    /// <summary>Omissions of a live run.</summary>
    public static IReadOnlyList<string> Live { get; } =
    [
        "Clients and nodes share this machine; the load driver uses part of its cores.",
        "All nodes share the network stack of this machine; latency and bandwidth of a real network are missing or emulated.",
        "Faults: nodes stop or lose connections; no node lies (no Byzantine behaviour).",
    ];

    /// <summary>Omissions of a live run on a cluster.</summary>
    public static IReadOnlyList<string> Cluster { get; } =
    [
        "Clients are on the hosts of the nodes that they load; their drivers use part of the cores, and no network lies between them.",
        "Each host sends its journals to the coordinator while the run goes on. That uses its network, and no figure counts it.",
        Live[^1],
    ];
}
