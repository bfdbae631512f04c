using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>How much of a node a simulation runs.</summary>
/// <param name="Detail">The level of detail.</param>
public sealed record SimulationSettings(SimulationDetail Detail)
{
    /// <summary>A run in full detail holds all files in memory. It is refused if they would need more bytes than this.</summary>
    public const long FullBytesMax = 2_000_000_000;

    /// <summary>What applies without the keys.</summary>
    public static SimulationSettings Default { get; } = new(SimulationDetail.Sizes);

    /// <summary>In full detail: the size of the files of logs and archives; at least 1 KB.</summary>
    public ByteCount SegmentSize { get; init; } = new(64 << 20);

    /// <summary>In full detail: the share of transactions that are no plain payment, from 0 to 1.</summary>
    public double Irregular { get; init; }

    /// <summary>In full detail: the share of messages with bodies in which a bit of a body flips during the load, from 0 to 1.</summary>
    public double DamagedBodies { get; init; }

    /// <summary>In full detail: the share of an application's calls that clients change, from 0 to 1; null if it is not stated, which
    /// means 0.</summary>
    public double? ChangedCalls { get; init; }

    /// <summary>In full detail: the constants of the node that are lower than on a live node.</summary>
    public NodeConstants Constants { get; init; } = NodeConstants.Usual;

    /// <summary>In full detail: whether the validators start with empty disks and found the network, as real ones do.</summary>
    public bool Founding { get; init; }

    /// <summary>In full detail: an older protocol version that the data folders have stored when the run begins; null if the network
    /// uses one of this release from the start.</summary>
    public int? StoredProtocol { get; init; }

    /// <summary>Whether the run ends with a last transaction of each kind at each admitting node, after all faults are over.</summary>
    public bool Closing { get; init; }

    /// <summary>The validator to which the first leader hands over; none to let the election decide. No scenario key sets it: searches
    /// use it to try the slowest leader.</summary>
    public NodeId Leader { get; init; }

    /// <summary>Roughly how many bytes of memory a run of an experiment needs in full detail.</summary>
    public static double FullBytesOf(ExperimentDefinition experiment)
    {
        const double BytesInModel = 300, BytesPerRow = 100, CopiesOfRow = 4, BytesPerBalance = 80;
        double nodes = experiment.Deployment.AllNodes.Count();
        double executing = nodes - experiment.Deployment.Nodes(NodeRole.Slim).Count();
        double transaction = experiment.TransactionBytes;
        double account = experiment.Storage.IsOnDisk ? BytesPerRow + (CopiesOfRow * experiment.Storage.AccountSize) : BytesPerBalance;
        double transactions = experiment.ExpectedTransactions();
        double records = RecordLoad.Of(experiment) is not { } load ? 0
            : (experiment.SetUp.Records + (transactions * (load.Changes + load.Creates))) * (BytesPerRow + (CopiesOfRow * load.RowBytes));
        return (transactions * (BytesInModel + ((nodes + 1) * transaction)))
            + (executing * experiment.Workload.Accounts.Count * account) + (executing * records);
    }
}

/// <summary>The levels of detail of a simulation. The same models give the times at both.</summary>
public enum SimulationDetail
{
    /// <summary>Transactions are only counts and lengths, and stores only take time.</summary>
    Sizes,

    /// <summary>Transactions have bytes and are executed, messages are encoded, and the real stores write to files in memory.</summary>
    Full,
}
