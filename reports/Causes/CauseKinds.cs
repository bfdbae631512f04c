namespace Aurigraph.Reports.Causes;

/// <summary>The values of <c>diagnosis.kind</c> in summary.json.</summary>
internal static class CauseKinds
{
    public const string QuorumWiped = "quorum-wiped", Unsynced = "unsynced-writes";
    public const string DiskReads = "disk-reads", DiskWrites = "disk-writes", DiskFull = "disk-full", Checkpoints = "checkpoints";
    public const string Cores = "cores", Thread = "thread", Gateway = "gateway", Apply = "apply", Memory = "memory", Pauses = "pauses";
    public const string Nic = "nic", Link = "link", Window = "window", Mempool = "mempool", BatchDelay = "batch-delay";
    public const string Snapshot = "snapshot", Publisher = "publisher";
    public const string Cut = "cut", NodeDown = "node-down", GatewayDown = "gateway-down", NoQuorum = "no-quorum", Fault = "fault";
    public const string Elections = "elections", Warmup = "warm-up";
    public const string Latency = "latency", Timer = "timer";
}
