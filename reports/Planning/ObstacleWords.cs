using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Planning;

namespace Aurigraph.Reports.Planning;

/// <summary>Says in plain words what limits every design.</summary>
internal static class ObstacleWords
{
    /// <summary>The cause with its formula, as a clause.</summary>
    public static string Cause(PlanObstacle obstacle) => obstacle.Resource switch
    {
        "tolerance" => obstacle.Formula,
        _ when obstacle.IsOfCalls => $"long transactions break the limit on finality ({obstacle.Formula})",
        PlanObstacle.Machines => $"no machine of the list is large enough: a machine for {obstacle.Formula}",
        _ => $"{Plain(obstacle.Resource)} ({obstacle.Formula})",
    };

    private static string Plain(string resource) => resource switch
    {
        "finality" => "the network and the disks alone take longer than the limit on finality",
        PlanObstacle.Queries => "long transactions put the nodes so far behind that they refuse queries",
        Resources.TcpLoss => "packet loss slows down each connection between the nodes",
        Resources.Window or Resources.AppendWindow or Resources.BodyWindow => "a connection may have too few bytes in flight",
        Resources.RegionLink => "a link between two sites is full",
        Resources.Apply => "applying the transactions in their order takes longer than they take to arrive",
        Resources.EventLoop or Resources.StreamLoop => "the one thread on which a node handles its messages is too busy",
        Resources.SerialSection => "the work that a node does under a lock takes too long",
        Resources.LogWriter or Resources.ArchiveWriter => "the one thread that writes a node's log or archive is too busy",
        Resources.DiskBandwidth or Resources.StreamDisk => "the disks are too busy",
        Resources.StoreReads => "reading the accounts from disk takes too long",
        Resources.StoreMerging or Resources.Checkpoints => "writing the state to disk takes too long",
        Resources.Memory => "the memory is too small",
        Resources.Mempool or Resources.InFlightCap or Resources.Uncommitted => "a fixed limit allows too few open transactions",
        Resources.Gateway => "the gateway has too few cores",
        Resources.VerificationCpu => "checking the signatures takes more cores than the machines have",
        Resources.AdmissionCpu or Resources.ValidatorCpu or Resources.BusinessCpu or Resources.SlimCpu or Resources.Quota
            or Resources.HostCpu => "the nodes need more cores than the machines have",
        _ => "the network cards are too slow",
    };
}
