using Aurigraph.Consensus;
using Aurigraph.Experiment.Faults;
using Aurigraph.NetworkModels;
using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>Slows an experiment down: multiplies its times by a factor and divides its rates by it. The model has the same nodes, and sends
/// the same batches and messages, only further apart.
/// <para>What a real machine does cannot stretch, so costs, the disks of hosts and the period of CPU quotas stay as they are. Timers
/// without a key are stretched where they are used, by <see cref="LiveSettings.Slowdown"/>.</para></summary>
public sealed class ScaleModel
{
    /// <summary>Ten years, the longest time that a scenario can state. Sums of such times do not overflow.</summary>
    private const double NanosecondsMax = 87_600 * 3_600e9;

    private readonly double _factor;

    private ScaleModel(double factor) => _factor = factor;

    /// <summary>The longest that a scale model may run, with warm-up and drain.</summary>
    public static Duration RunTimeMax { get; } = Duration.FromSeconds(86_400);

    /// <summary>Returns an experiment slowed by a factor.</summary>
    /// <param name="experiment">The experiment. If it is a scale model already, the factors multiply.</param>
    /// <param name="factor">At least 1; 1 returns the experiment itself.</param>
    /// <exception cref="ArgumentOutOfRangeException">The factor is below 1 or not finite.</exception>
    public static ExperimentDefinition Of(ExperimentDefinition experiment, double factor)
    {
        ArgumentNullException.ThrowIfNull(experiment);
        if (!(factor >= 1 && double.IsFinite(factor)))
            throw new ArgumentOutOfRangeException(nameof(factor), factor, "A slowdown must be a number of at least 1.");
        return factor == 1 ? experiment : new ScaleModel(factor).Slowed(experiment);
    }

    private ExperimentDefinition Slowed(ExperimentDefinition experiment) => experiment with
    {
        Warmup = Longer(experiment.Warmup),
        // The load ends exactly where its last stage does, whatever the rounding.
        Duration = Longer(experiment.LoadTime) - Longer(experiment.Warmup),
        Drain = Longer(experiment.Drain),
        Deployment = experiment.Deployment with { Hosts = [.. experiment.Deployment.Hosts.Select(h => h with { Nic = Lower(h.Nic) })] },
        Network = Slowed(experiment.Network),
        Consensus = Slowed(experiment.Consensus),
        Batching = experiment.Batching with { MaxDelay = Longer(experiment.Batching.MaxDelay) },
        Observers = experiment.Observers with { MaxDelay = Longer(experiment.Observers.MaxDelay) },
        Pauses = experiment.Pauses is { } pauses ? new RuntimePauses(Longer(pauses.Every), Longer(pauses.Length)) : null,
        Startup = Longer(experiment.Startup),
        Storage = experiment.Storage with
        {
            CheckpointInterval = Longer(experiment.Storage.CheckpointInterval),
            Retention = Longer(experiment.Storage.Retention),
        },
        Workload = Slowed(experiment.Workload),
        Faults = [.. experiment.Faults.Select(Slowed)],
        Thresholds = [.. experiment.Thresholds.Select(Slowed)],
        Live = experiment.Live with { Slowdown = experiment.Live.Slowdown * _factor, StreamAgeMax = Longer(experiment.Live.StreamAgeMax) },
    };

    /// <summary>Bandwidth falls with the load, so that links are as full as at full speed.</summary>
    private NetworkModel Slowed(NetworkModel network) => network with
    {
        Nic = Lower(network.Nic),
        Default = Slowed(network.Default),
        Local = new LocalLink(Longer(network.Local.Latency), Lower(network.Local.Bandwidth)),
        Links = [.. network.Links.Select(rule => rule with { Link = Slowed(rule.Link) })],
        MessageBatching = network.MessageBatching with { MaxDelay = Longer(network.MessageBatching.MaxDelay) },
        Retransmission = network.Retransmission with
        {
            MinimumTimeout = Longer(network.Retransmission.MinimumTimeout),
            MaximumTimeout = Longer(network.Retransmission.MaximumTimeout),
            TimerSlack = Longer(network.Retransmission.TimerSlack),
            TrainTime = Longer(network.Retransmission.TrainTime),
        },
    };

    private LinkModel Slowed(LinkModel link) => new(Longer(link.Latency), link.Loss, Lower(link.Bandwidth));

    private ConsensusSettings Slowed(ConsensusSettings consensus) => consensus with
    {
        ElectionTimeoutMin = Longer(consensus.ElectionTimeoutMin),
        ElectionTimeoutMax = Longer(consensus.ElectionTimeoutMax),
        Heartbeat = Longer(consensus.Heartbeat),
        HeartbeatJitter = Longer(consensus.HeartbeatJitter),
        AppendDelay = Longer(consensus.AppendDelay),
        DiskStallTimeout = Longer(consensus.DiskStallTimeout),
        SnapshotRate = new ByteCount((long)Math.Ceiling(consensus.SnapshotRate.Bytes / _factor)),
    };

    private Workload Slowed(Workload workload) => workload with
    {
        ClientLatency = Longer(workload.ClientLatency),
        Retry = workload.Retry is { } retry ? retry with { After = Longer(retry.After), Timeout = Longer(retry.Timeout) } : null,
        Burst = workload.Burst is { } burst ? burst with { On = Longer(burst.On), Off = Longer(burst.Off) } : null,
        TraceStep = Longer(workload.TraceStep),
        Closed = workload.Closed is { } closed ? closed with { Think = Longer(closed.Think), Timeout = Longer(closed.Timeout) } : null,
        Operations = workload.Operations is { } clients
            ? clients with { Think = Longer(clients.Think), Timeout = Longer(clients.Timeout) } : null,
        Stages = [.. workload.Stages.Select(s => new LoadStage(Longer(s.Start), Longer(s.End), Lower(s.From), Lower(s.To)))],
    };

    private Fault Slowed(Fault fault) =>
        WithOwnTimes(fault) with { At = Longer(fault.At), Every = Longer(fault.Every), Until = Longer(fault.Until) };

    private Fault WithOwnTimes(Fault fault) => fault switch
    {
        CrashFault crash => crash with { RestartAfter = Longer(crash.RestartAfter) },
        PartitionFault partition => partition with { For = Longer(partition.For) },
        IsolateFault isolate => isolate with { For = Longer(isolate.For) },
        SlowFault slow => slow with { For = Longer(slow.For) },
        PauseFault pause => pause with { For = Longer(pause.For) },
        StallFault stall => stall with { For = Longer(stall.For) },
        DiskErrorFault error => error with { For = Longer(error.For) },
        MemoryFault memory => memory with { For = Longer(memory.For) },
        ClockFault clock => clock with { For = Longer(clock.For), Jump = Longer(clock.Jump), DateError = Longer(clock.DateError) },
        DuplicateFault duplicate => duplicate with { For = Longer(duplicate.For), Delay = Longer(duplicate.Delay) },
        LinkFault link => link with
        {
            For = Longer(link.For),
            Latency = link.Latency is { } latency ? Duration.Min(Longer(latency), LatencyModel.LatencyMax) : null,
            Bandwidth = Lower(link.Bandwidth),
        },
        _ => fault,
    };

    /// <summary>Figures are reported as measured, so limits on times and rates follow the model. Counts, sizes, shares and CPU times
    /// do not.</summary>
    private Threshold Slowed(Threshold threshold) => MetricTable.Find(threshold.Metric)?.Metric switch
    {
        { } metric when metric.Path.StartsWith(MetricTable.CpuPrefix, StringComparison.Ordinal) => threshold,
        { Unit: MetricUnit.Milliseconds } => threshold with { Limit = threshold.Limit * _factor, IsScaled = true },
        { } metric when metric.Unit is MetricUnit.Rate or MetricUnit.BytesPerSecond
            || metric.Path.Contains("PerHour", StringComparison.Ordinal) =>
            threshold with { Limit = threshold.Limit / _factor, IsScaled = true },
        _ => threshold,
    };

    private Duration Longer(Duration time) => Math.Abs(time.Nanoseconds * _factor) < NanosecondsMax
        ? time * _factor : new(Math.Sign(time.Nanoseconds) * (long)NanosecondsMax);

    private Duration? Longer(Duration? time) => time is { } given ? Longer(given) : null;

    private StretchedLatency Longer(LatencyModel latency) => new(latency, _factor);

    private Rate Lower(Rate rate) => new(rate.PerSecond / _factor);

    private Bandwidth Lower(Bandwidth bandwidth) => new(bandwidth.BytesPerSecond / _factor);

    private Bandwidth? Lower(Bandwidth? bandwidth) => bandwidth is { } given ? Lower(given) : null;
}
