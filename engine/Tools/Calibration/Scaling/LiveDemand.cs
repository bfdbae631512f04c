using Aurigraph.Calibration.Projection;
using Aurigraph.Capacity.Ceilings;
using Aurigraph.Experiment;
using Aurigraph.Live.Transactions;
using Aurigraph.NetworkModels;
using Aurigraph.Scenarios;
using Aurigraph.Scenarios.Costs;
using Aurigraph.Units;

namespace Aurigraph.Calibration.Scaling;

/// <summary>Estimates what all nodes of a live run and its driver ask of one machine at the highest load. The costs of the scenario may
/// describe another machine, so it takes the reference table, corrected by a sample of this one. It can be off by a factor of
/// two.</summary>
public sealed class LiveDemand
{
    /// <summary>Guess: a disk is too slow when this many syncs in a row take an election time-out. Writes that wait share a sync, so a
    /// slow disk first costs time and not throughput.</summary>
    private const double SyncsPerTimeout = 5;

    /// <summary>The model of demand needs some load; this is as good as none.</summary>
    private const double TpsMin = 1e-3;

    /// <summary>What groups gain on the reference machine, rounded down. Its table lacks that figure.</summary>
    private const double GroupSpeedup = 6;

    private readonly ExperimentDefinition _live;

    /// <summary>Takes an experiment, with the slowdown that it has.</summary>
    public LiveDemand(ExperimentDefinition experiment)
    {
        ArgumentNullException.ThrowIfNull(experiment);
        _live = OnReferenceMachine(experiment);
        Writers = experiment.Deployment.Containers.Where(c => c.Role == NodeRole.Validator || c.Follow != StreamContent.None)
            .Sum(c => c.Nodes.Count);
    }

    /// <summary>A sample of the machine of the reference table.</summary>
    public static MachineSample Reference { get; } = new(MessageNs: 3_470, SyncCpuNs: 40_000, SyncsPerSecond: 5_000);

    /// <summary>Nodes that write to the disk.</summary>
    public int Writers { get; }

    /// <summary>Cores that the run keeps busy on a machine.</summary>
    public double Cores(MachineSample machine)
    {
        ArgumentNullException.ThrowIfNull(machine);
        double slowness = machine.MessageNs / Reference.MessageNs;
        // What a sync costs depends on the file system as much as on the core, so it has a factor of its own.
        NodeCosts node = _live.Costs.Node;
        double syncNs = node.Of(NodeCost.SyncCpu) * machine.SyncCpuNs / Reference.SyncCpuNs;
        CostTable costs = _live.Costs with { Node = node.With(NodeCost.SyncCpu, syncNs / slowness) };
        var demand = CpuDemand.Of(_live with { Costs = costs }, Math.Max(TpsMin, PilotLoad.PeakTps(_live)));
        return slowness * (demand.Nodes + demand.Driver);
    }

    /// <summary>How near the disk of a machine is to being too slow for the timers of the run; above 1 if it is.</summary>
    public double DiskShare(MachineSample machine)
    {
        ArgumentNullException.ThrowIfNull(machine);
        double waitSeconds = _live.Storage.Sync == SyncMode.None ? 0 : Writers / machine.SyncsPerSecond;
        return waitSeconds * SyncsPerTimeout / _live.Consensus.ElectionTimeoutMin.Seconds;
    }

    /// <summary>The experiment as a live run executes it: with quotas, its driver, and loopback unless the network is emulated.</summary>
    private static ExperimentDefinition OnReferenceMachine(ExperimentDefinition experiment) => experiment with
    {
        Costs = ReferenceTable(experiment.Crypto.Scheme) with
        {
            VerifyGroupSpeedup = TransferVerifier.GainsFromGroups(experiment.Crypto.Scheme) ? GroupSpeedup : 1,
        },
        Deployment = experiment.Deployment with
        {
            Containers = [.. experiment.Deployment.Containers.Select(c => c with { CpuLimit = CpuLimit.Quota })],
        },
        Network = experiment.Live.EmulateNetwork ? experiment.Network : OnLoopback(experiment.Network),
        Workload = experiment.Workload with { ClientHost = ProjectedScenario.HostId },
    };

    private static NetworkModel OnLoopback(NetworkModel network)
    {
        var latency = new ConstantLatency(Duration.FromSeconds(ProjectedScenario.LoopbackMicroseconds / 1e6));
        return network with
        {
            Default = network.Default with { Latency = latency },
            Local = network.Local with { Latency = latency },
            Links = [],
        };
    }

    /// <summary>A table is resolved only as part of a scenario, so this reads the smallest one.</summary>
    private static CostTable ReferenceTable(SignatureScheme scheme) => ScenarioReader.ReadText($$"""
        schema: aurigraph.sim/1
        name: reference
        costs: reference
        crypto: { scheme: {{CostTableFile.KeyOf(scheme)}} }
        deployment: { containers: [ { role: validator, cores: 1, memory: 4GB } ] }
        workload: { submitTo: validator, stages: [ { rate: 1/s, for: rest } ] }
        """, "reference.yaml").Experiment!.Costs;
}
