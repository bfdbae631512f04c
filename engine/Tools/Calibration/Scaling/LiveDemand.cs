using Aurigraph.Experiment;
using Aurigraph.Units;
using Aurigraph.Worlds.Load;

namespace Aurigraph.Calibration.Scaling;

/// <summary>Estimates what all nodes of a live run ask of one machine at the highest load. Counts follow from the scenario. What each of
/// them costs is a guess for the reference machine, corrected by a sample of this one. It can be off by a factor of two or more.</summary>
public sealed class LiveDemand
{
    /// <summary>Guess: CPU time of a message between nodes, at both ends and with the wake-ups of their threads.</summary>
    private const double MessageSeconds = 120e-6;

    /// <summary>Guess: CPU time of a transaction at each node that applies or archives it, without its bytes.</summary>
    private const double TransactionSeconds = 15e-6;

    /// <summary>Guess: CPU time to send, receive, hash and write a byte.</summary>
    private const double ByteSeconds = 4e-9;

    /// <summary>Guess: a disk is too slow when this many syncs in a row take an election time-out. Writes that wait share a sync, so a
    /// slow disk first costs time and not throughput.</summary>
    private const double SyncsPerTimeout = 5;

    /// <summary>How long validators collect entries for the committed stream, at full speed.</summary>
    private static readonly Duration StreamDelay = ObserverSettings.Direct.MaxDelay;

    private readonly ExperimentDefinition _experiment;
    private readonly double _transactionCores;

    /// <summary>Counts the work of an experiment, with the slowdown that it has.</summary>
    public LiveDemand(ExperimentDefinition experiment)
    {
        ArgumentNullException.ThrowIfNull(experiment);
        _experiment = experiment;
        Deployment deployment = experiment.Deployment;
        double slowdown = experiment.Live.Slowdown;
        int origins = deployment.Nodes(experiment.Workload.SubmitTo).Count(), validators = deployment.Nodes(NodeRole.Validator).Count();
        int subscribers = deployment.Containers.Where(c => c.Role != NodeRole.Validator && c.Follow != StreamContent.None)
            .Sum(c => c.Nodes.Count);
        double bytes = (experiment.Workload.TransactionSize + experiment.Crypto.SignatureSize).Bytes;
        PeakRate = LoadCurve.Of(experiment.Workload).Select(s => Math.Max(s.From.PerSecond, s.To.PerSecond)).DefaultIfEmpty(0).Max();
        double fullBatch = Math.Clamp(experiment.Batching.MaxBytes.Bytes / bytes, 1, experiment.Batching.MaxTransactions);
        double batches = Math.Max(PeakRate / fullBatch, origins * Gathered(PeakRate / origins, experiment.Batching.MaxDelay));
        double appends = Gathered(batches, experiment.Consensus.AppendDelay);
        double credits = origins * Gathered(batches / origins, LoadWindows.CreditDelay(origins) * slowdown);
        double streamed = subscribers * Gathered(appends, StreamDelay * slowdown);
        double rounds = appends + (1 / experiment.Consensus.Heartbeat.Seconds);
        Messages = (validators * (batches + credits)) + (4 * batches) + (2 * (validators - 1) * rounds) + streamed;
        Syncs = experiment.Storage.Sync == SyncMode.None ? 0 : validators * (batches + appends);
        Writers = validators + subscribers;
        int checks = experiment.Crypto.Verify switch
        {
            VerifyAt.EveryValidator => 1 + validators,
            VerifyAt.EveryContainer => 1 + deployment.Containers.Count(c => c.Role == NodeRole.Validator),
            _ => 1,
        };
        _transactionCores = PeakRate * ((checks * SignatureSeconds(experiment.Crypto.Scheme))
            + (Writers * (TransactionSeconds + (bytes * ByteSeconds))));
    }

    /// <summary>The machine that the guesses are for.</summary>
    public static MachineSample Reference { get; } = new(MessageNs: 3_470, SyncCpuNs: 40_000, SyncsPerSecond: 5_000);

    /// <summary>The highest load, with bursts and traces, in transactions per second.</summary>
    public double PeakRate { get; }

    /// <summary>Messages per second between all nodes and the driver.</summary>
    public double Messages { get; }

    /// <summary>Syncs per second of all validators, if no two writes share one.</summary>
    public double Syncs { get; }

    /// <summary>Nodes that write to the disk.</summary>
    public int Writers { get; }

    /// <summary>Cores that the run keeps busy on a machine.</summary>
    public double Cores(MachineSample machine)
    {
        ArgumentNullException.ThrowIfNull(machine);
        double slowness = machine.MessageNs / Reference.MessageNs;
        // A sync also wakes the thread that writes and the one that waits for it, like a message.
        return (slowness * (_transactionCores + ((Messages + Syncs) * MessageSeconds))) + (Syncs * machine.SyncCpuNs / 1e9);
    }

    /// <summary>How near the disk of a machine is to being too slow for the timers of the run; above 1 if it is.</summary>
    public double DiskShare(MachineSample machine)
    {
        ArgumentNullException.ThrowIfNull(machine);
        double waitSeconds = Syncs == 0 ? 0 : Writers / machine.SyncsPerSecond;
        return waitSeconds * SyncsPerTimeout / _experiment.Consensus.ElectionTimeoutMin.Seconds;
    }

    /// <summary>Groups per second, if each gathers what arrives at random within a delay from its first member.</summary>
    private static double Gathered(double perSecond, Duration delay) => perSecond / (1 + (perSecond * delay.Seconds));

    /// <summary>The time of a check on the reference machine. The costs of the scenario may describe another one.</summary>
    private static double SignatureSeconds(SignatureScheme scheme) => scheme switch
    {
        SignatureScheme.None => 0,
        SignatureScheme.Ed25519 or SignatureScheme.EcdsaP256 => 50e-6,
        _ => 150e-6,
    };
}
