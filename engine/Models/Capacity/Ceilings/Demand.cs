using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Ceilings;

/// <summary>What a network needs from its resources per second at some rate. CPU time is per container. NIC and local traffic are per
/// machine, that is, a host or a container without a host. Reads and writes are per disk: see <see cref="Layout.Disks"/>.</summary>
internal sealed class Demand
{
    private static readonly int Kinds = Enum.GetValues<Work>().Length;

    public Demand(double tps, int containers, int machines, int disks, int parties)
    {
        Tps = tps;
        (CommitCpu, FollowCpu) = (new double[containers, Kinds], new double[containers, Kinds]);
        (Egress, Ingress, Local) = (new double[machines], new double[machines], new double[machines]);
        (Durable, Background, Reads) = (new double[disks], new double[disks], new double[disks]);
        (Blocks, BlockSeconds) = (new double[disks], new double[disks]);
        (ReadTurns, Checkpoints) = (new double[disks], new double[disks]);
        (Loops, Allocated, Paused) = (new double[parties], new double[containers], new double[containers]);
        (Logged, FollowLoops, ArchiveWrites) = (new double[containers], new double[parties], new double[disks]);
    }

    /// <summary>CPU nanoseconds per second on event loops, without wake-ups, by <see cref="Party.Loop"/>. They are also part of the CPU
    /// time of the containers.</summary>
    public double[] Loops { get; }

    /// <summary>The part of <see cref="Loops"/> that sends or follows the committed stream.</summary>
    public double[] FollowLoops { get; }

    /// <summary>Bytes allocated per second, by container.</summary>
    public double[] Allocated { get; }

    /// <summary>Share of the time in which garbage collections stop a process, by container.</summary>
    public double[] Paused { get; }

    /// <summary>Bytes per second that the validators of a container write to their logs.</summary>
    public double[] Logged { get; }

    /// <summary>Batches per second of the whole network.</summary>
    public double Batches { get; set; }

    /// <summary>Appends with entries per second, to each follower.</summary>
    public double Appends { get; set; }

    /// <summary>Bodies per second that each validator writes apart from their entries.</summary>
    public double BodyWrites { get; set; }

    /// <summary>Writes of slim nodes per second, by disk.</summary>
    public double[] ArchiveWrites { get; }

    /// <summary>Cores that the load driver keeps busy.</summary>
    public double DriverCores { get; set; }

    /// <summary>Transactions per second of the whole network.</summary>
    public double Tps { get; }

    /// <summary>CPU nanoseconds per second needed for commits, by container and kind of work.</summary>
    public double[,] CommitCpu { get; }

    /// <summary>CPU nanoseconds per second needed to follow the committed stream, by container and kind of work.</summary>
    public double[,] FollowCpu { get; }

    /// <summary>Bytes per second that leave a machine.</summary>
    public double[] Egress { get; }

    /// <summary>Bytes per second that enter a machine.</summary>
    public double[] Ingress { get; }

    /// <summary>Bytes per second between nodes of one machine.</summary>
    public double[] Local { get; }

    /// <summary>Bytes per second of durable writes, by disk.</summary>
    public double[] Durable { get; }

    /// <summary>Synced writes of checkpoints per second, by disk, if the disk is saturated.</summary>
    public double[] Checkpoints { get; }

    /// <summary>Bytes per second of background writes, by disk.</summary>
    public double[] Background { get; }

    /// <summary>Bytes per second of sequential reads, by disk.</summary>
    public double[] Reads { get; }

    /// <summary>Random block reads per second, by disk.</summary>
    public double[] Blocks { get; }

    /// <summary>Share of the time that random block reads keep the disk busy, by disk.</summary>
    public double[] BlockSeconds { get; }

    /// <summary>Turns on the disk per second in which these blocks are read, by disk.</summary>
    public double[] ReadTurns { get; }

    /// <summary>Bytes per second and capacity of links with a bandwidth limit of their own.</summary>
    public SortedDictionary<(string From, string To), (double Bytes, double Capacity)> Links { get; } = [];

    /// <summary>Cores of a container that one kind of work keeps busy.</summary>
    public double Cores(int container, Work work, bool withFollowing) =>
        (CommitCpu[container, (int)work] + (withFollowing ? FollowCpu[container, (int)work] : 0)) / 1e9;

    /// <summary>Cores of a container that all work keeps busy.</summary>
    public double Cores(int container, bool withFollowing)
    {
        double cores = 0;
        for (int work = 0; work < Kinds; work++)
            cores += Cores(container, (Work)work, withFollowing);
        return cores;
    }
}
