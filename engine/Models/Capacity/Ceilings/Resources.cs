namespace Aurigraph.Capacity.Ceilings;

/// <summary>Names of the resources that have a ceiling.</summary>
public static class Resources
{
    /// <summary>Memory that is taken before the first transaction.</summary>
    public const string Memory = "memory";

    /// <summary>CPU time of signature checks only.</summary>
    public const string VerificationCpu = "verification-cpu";

    /// <summary>CPU time that admitting nodes spend on the transactions they admit.</summary>
    public const string AdmissionCpu = "admission-cpu";

    /// <summary>Work of an admitting node under a lock, on one core at a time.</summary>
    public const string SerialSection = "serial-section";

    /// <summary>Cores of validator containers.</summary>
    public const string ValidatorCpu = "validator-cpu";

    /// <summary>Cores of business containers.</summary>
    public const string BusinessCpu = "business-cpu";

    /// <summary>Cores of slim containers.</summary>
    public const string SlimCpu = "slim-cpu";

    /// <summary>CPU time of containers with a CPU quota.</summary>
    public const string Quota = "quota";

    /// <summary>Cores of a host, shared by all its containers.</summary>
    public const string HostCpu = "host-cpu";

    /// <summary>The one thread on which a validator or an admitting node handles all its messages.</summary>
    public const string EventLoop = "event-loop";

    /// <summary>That thread, if business and slim nodes are to keep up with the committed stream.</summary>
    public const string StreamLoop = "observer-loop";

    /// <summary>The one thread on which a validator writes its log and the bodies.</summary>
    public const string LogWriter = "log-writer";

    /// <summary>The one thread on which a slim node writes its archive.</summary>
    public const string ArchiveWriter = "archive-writer";

    /// <summary>Checkpoints of the state, one at a time per node.</summary>
    public const string Checkpoints = "checkpoints";

    /// <summary>Applying transactions in log order.</summary>
    public const string Apply = "apply";

    /// <summary>The law of <see cref="Apply"/> where more threads would not help, because the transactions that change the hottest
    /// account run one after the other. It is no resource.</summary>
    public static string HotAccountLaw => "hot account";

    /// <summary>Outgoing NIC bandwidth of the leader's container.</summary>
    public const string LeaderEgress = "leader-egress";

    /// <summary>Incoming NIC bandwidth of the leader's container.</summary>
    public const string LeaderIngress = "leader-ingress";

    /// <summary>Outgoing NIC bandwidth of admitting containers.</summary>
    public const string OriginEgress = "origin-egress";

    /// <summary>Incoming NIC bandwidth of validator containers.</summary>
    public const string ValidatorIngress = "validator-ingress";

    /// <summary>Outgoing NIC bandwidth of the validator containers that send the committed stream to business and slim nodes.</summary>
    public const string StreamEgress = "observer-feed";

    /// <summary>Incoming NIC bandwidth of business and slim containers.</summary>
    public const string StreamIngress = "observer-ingress";

    /// <summary>Outgoing NIC bandwidth of a host.</summary>
    public const string HostEgress = "host-egress";

    /// <summary>Incoming NIC bandwidth of a host.</summary>
    public const string HostIngress = "host-ingress";

    /// <summary>Bandwidth between nodes of one container or host.</summary>
    public const string LocalLane = "local-lane";

    /// <summary>Bandwidth of a link that all traffic between two regions shares.</summary>
    public const string RegionLink = "region-link";

    /// <summary>Disks that validators use, including the syncs between pieces of background writes.</summary>
    public const string DiskBandwidth = "disk-bandwidth";

    /// <summary>Disks that only business and slim nodes use.</summary>
    public const string StreamDisk = "observer-disk";

    /// <summary>Reads of the state store that miss the cache.</summary>
    public const string StoreReads = "store-reads";

    /// <summary>Compaction of the state store, one thread per node.</summary>
    public const string StoreMerging = "store-merging";

    /// <summary>Limit on transactions that are proposed but not final.</summary>
    public const string InFlightCap = "in-flight-cap";

    /// <summary>Limit on transactions that a node holds from submission until they are final.</summary>
    public const string Mempool = "mempool";

    /// <summary>Limit on bytes of bodies in flight from one origin.</summary>
    public const string BodyWindow = "body-window";

    /// <summary>Limit on bytes in flight on one connection.</summary>
    public const string Window = "window";

    /// <summary>Limit on bytes of appends in flight to one follower, when appends carry bodies.</summary>
    public const string AppendWindow = "append-window";

    /// <summary>Limit on bytes of uncommitted entries.</summary>
    public const string Uncommitted = "uncommitted-bytes";

    /// <summary>Throughput of one connection with packet loss.</summary>
    public const string TcpLoss = "tcp-loss";

    /// <summary>The cores that the scenario reserves for the gateway.</summary>
    public const string Gateway = "gateway";

    /// <summary>All names, in the order in which equal ceilings are listed.</summary>
    public static IReadOnlyList<string> All { get; } =
    [
        Memory, VerificationCpu, AdmissionCpu, SerialSection, ValidatorCpu, BusinessCpu, SlimCpu, Quota, HostCpu, EventLoop, Apply,
        LeaderEgress, LeaderIngress, OriginEgress, ValidatorIngress, StreamEgress, StreamIngress, HostEgress, HostIngress,
        LocalLane, RegionLink, DiskBandwidth, StreamDisk, StoreReads, StoreMerging, InFlightCap, Mempool, BodyWindow, Window,
        AppendWindow, Uncommitted, TcpLoss, Checkpoints, LogWriter, ArchiveWriter, StreamLoop, Gateway,
    ];
}
