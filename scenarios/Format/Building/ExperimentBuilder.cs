using Aurigraph.Consensus;
using Aurigraph.Experiment;
using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Building;

/// <summary>Builds the experiment from keys that were read and checked without errors.</summary>
internal static class ExperimentBuilder
{
    /// <summary>Builds the experiment.</summary>
    public static ExperimentDefinition Build(KeyValues root, Deployment deployment, IReadOnlyList<Threshold> thresholds)
    {
        ExperimentDefinition stated = AsStated(root, deployment, thresholds);
        ConsensusSettings consensus = ElectionTimers.Of(stated, root.Get(ScenarioKeys.Consensus));
        return stated with { Consensus = consensus, Network = NetworkBuilder.WithChunkFor(stated.Network, consensus) };
    }

    private static ExperimentDefinition AsStated(KeyValues root, Deployment deployment, IReadOnlyList<Threshold> thresholds)
    {
        Duration warmup = root.Get(ScenarioKeys.Warmup);
        Duration duration = root.Get(ScenarioKeys.Duration);
        KeyValues batching = root.Get(ScenarioKeys.Batching);
        KeyValues mempool = root.Get(ScenarioKeys.Mempool);
        KeyValues crypto = root.Get(ScenarioKeys.Crypto);
        Workload workload = WorkloadBuilder.Build(root.Get(ScenarioKeys.Workload), warmup + duration) with
        {
            Mix = MixBuilder.Build(root.Get(ScenarioKeys.Workload))?.OnCoresOfSpeed(Machine(root.Get(ScenarioKeys.Machine)).CoreSpeed),
        };
        StorageSettings storage = StorageBuilder.Build(root.Get(ScenarioKeys.Storage), workload.Accounts);
        LiveSettings live = LiveBuilder.Build(root.GetOr(ScenarioKeys.Live, null));
        return new ExperimentDefinition
        {
            Name = root.Get(ScenarioKeys.Name),
            Description = root.GetOr(ScenarioKeys.Description, "")!,
            Seed = root.Get(ScenarioKeys.Seed),
            Warmup = warmup,
            Duration = duration,
            Drain = DrainFor(root.Get(ScenarioKeys.Drain), batching.Get(NodeKeys.BatchMaxDelay)),
            Deployment = deployment,
            Network = NetworkBuilder.Build(root.Get(ScenarioKeys.Network)),
            Consensus = ConsensusKeys.Settings(root.Get(ScenarioKeys.Consensus)),
            Batching = new BatchingSettings(batching.Get(NodeKeys.BatchMaxTransactions), batching.Get(NodeKeys.BatchMaxBytes),
                batching.Get(NodeKeys.BatchMaxDelay), batching.Get(NodeKeys.BatchWindow))
            {
                Policy = batching.Get(NodeKeys.BatchPolicy),
                UnderWay = batching.Get(NodeKeys.BatchUnderWay),
            },
            Observers = ObserverKeys.Settings(root.GetOr(ScenarioKeys.Observers, null)),
            Mempool = new MempoolSettings(mempool.Get(NodeKeys.MempoolMaxTransactions), mempool.Get(NodeKeys.MempoolMaxBytes))
            {
                MaxInFlight = mempool.Get(NodeKeys.MaxInFlight),
                InFlightScope = mempool.Get(NodeKeys.InFlightScope),
            },
            Crypto = new CryptoSettings(crypto.Get(NodeKeys.Scheme), crypto.Get(NodeKeys.Verify)),
            Storage = storage,
            Pauses = Pauses(root.Get(ScenarioKeys.Runtime).Get(NodeKeys.Pauses)),
            Startup = root.Get(ScenarioKeys.Runtime).GetOr(NodeKeys.Startup, Duration.Zero),
            StartsCold = root.Get(ScenarioKeys.Runtime).GetOr(NodeKeys.StartsCold, false),
            ApplyParallelism = root.Get(ScenarioKeys.Node).Get(NodeKeys.ApplyParallelism),
            Costs = CostTableBuilder.Build(root.Get(ScenarioKeys.Costs), root.Get(ScenarioKeys.Machine), crypto.Get(NodeKeys.Scheme),
                storage.AccountSize),
            ModelsProcessMemory = RuntimeMemory.IsModelled(root),
            Machine = Machine(root.Get(ScenarioKeys.Machine)),
            Workload = workload,
            Faults = [.. root.Get(ScenarioKeys.Faults).Select(f => FaultBuilder.Build(f.Value, deployment))],
            Thresholds = thresholds,
            Simulation = SimulationKeys.Settings(root.GetOr(ScenarioKeys.Simulation, null)),
            Live = live,
            SafetyChecks = root.Get(ScenarioKeys.Safety).Get(ScenarioKeys.Checks),
            MustRecover = root.Get(ScenarioKeys.Safety).Get(ScenarioKeys.Liveness),
            UndecidedFails = root.Get(ScenarioKeys.Safety).Get(ScenarioKeys.Undecided),
        };
    }

    private static RuntimePauses? Pauses(Either<string> pauses) => pauses.Group is not { } group ? null
        : new RuntimePauses(LatencyReader.Build(group.Get(NodeKeys.PauseEvery)), LatencyReader.Build(group.Get(NodeKeys.PauseLength)));

    private static MachineFactors Machine(KeyValues machine) =>
        new(machine.Get(NodeKeys.CoreSpeed), machine.Get(NodeKeys.CryptoSpeed), machine.Get(NodeKeys.Uncertainty));

    /// <summary>The last batch must have time to close. The value decides, because a resolved scenario states every default.</summary>
    private static Duration DrainFor(Duration drain, Duration batchDelay) =>
        drain.Seconds == ScenarioKeys.UsualDrainSeconds && batchDelay * 2L > drain ? drain + batchDelay : drain;
}
