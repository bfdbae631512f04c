using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>Estimates the memory that a simulation takes on the machine that runs it. The factors for nodes and connections are measured,
/// the others are estimates; see docs/reference/limits.md.</summary>
public static class SimulationMemory
{
    /// <summary>Bytes of the program itself. All runs in a process share them.</summary>
    public const double Program = 150e6;

    private const double PerNode = 25_000;
    private const double PerContainer = 10_000;
    private const double PerValidatorPair = 450;
    private const double PerOriginAndValidator = 5_000;
    private const double PerOriginAndNode = 150;
    private const double PerLoadedNode = 40_000;
    private const double PerEntryAndValidator = 150;
    private const double PerEntry = 100;
    private const double PerWaitingTransaction = 40;

    // The series of a run and the reports of them. The program includes a minute, and they are thinned after an hour.
    private const double PerSecond = 35_000;
    private const double SecondsMin = 60;
    private const double SecondsMax = 3_600;

    /// <summary>Recorders and checkers keep the latest entries only.</summary>
    private const double RecordedEntriesMax = 1 << 17;

    /// <summary>Bytes that a deployment takes without load.</summary>
    /// <param name="containers">The number of containers.</param>
    /// <param name="nodes">The number of all nodes.</param>
    /// <param name="validators">The number of validators.</param>
    public static double Idle(double containers, double nodes, double validators) =>
        Program + (containers * PerContainer) + (nodes * PerNode) + (validators * validators * PerValidatorPair);

    /// <summary>Bytes that a run takes at its peak. Assumes that the mempools fill up.</summary>
    /// <param name="experiment">The scenario.</param>
    public static double Peak(ExperimentDefinition experiment)
    {
        ArgumentNullException.ThrowIfNull(experiment);
        (Deployment deployment, Workload load) = (experiment.Deployment, experiment.Workload);
        double nodes = deployment.AllNodes.Count();
        double validators = deployment.Nodes(NodeRole.Validator).Count();
        double origins = load.ToLeader ? 1 : deployment.Nodes(load.SubmitTo).Count();
        // A client in a closed loop has one transaction under way, unless it gives up waiting.
        double transactions = load is { Closed: { } closed } && load.Retry?.Timeout is null
            ? closed.Clients : experiment.ExpectedTransactions();
        double entries = experiment.ExpectedBatches();
        // Without a state on disk, validators never compact their logs.
        double retained = experiment.Storage.Engine == StateEngine.Memory ? entries : experiment.Consensus.RetainedEntries;
        double mempool = Math.Min(experiment.Mempool.MaxTransactions, experiment.Mempool.MaxBytes.Bytes / load.MeanSize.Bytes);
        return Idle(deployment.Containers.Count, nodes, validators)
            + (nodes * PerLoadedNode)
            + ((Math.Clamp(experiment.LoadTime.Seconds, SecondsMin, SecondsMax) - SecondsMin) * PerSecond)
            + (origins * ((validators * PerOriginAndValidator) + (nodes * PerOriginAndNode)))
            + (Math.Min(entries, Math.Max(retained, RecordedEntriesMax)) * PerEntry)
            + (Math.Min(entries, retained) * validators * PerEntryAndValidator)
            + (Math.Min(transactions, origins * mempool) * PerWaitingTransaction);
    }
}
