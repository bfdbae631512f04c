using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Measurement.Profiles;
using Aurigraph.Reports.Profiles;
using Aurigraph.Reports.Text;
using Aurigraph.Units;

namespace Aurigraph.Reports.Causes;

/// <summary>Remedies for what transactions or queries were measured to wait for.</summary>
internal sealed class WaitCauses(Evidence run)
{
    private const long Shorter = 4;

    private readonly ResourceCauses _resources = new(run);

    private ExperimentDefinition Scenario => run.Experiment;

    /// <summary>The diagnosis; null for elections, retries and faults, whose causes lie in the events of the run.</summary>
    /// <param name="wait">The wait that is to blame.</param>
    /// <param name="finding">A sentence that names it.</param>
    /// <param name="limitMs">The limit that was missed; 0 if there is none.</param>
    public Diagnosis? Of(WaitPart wait, string finding, double limitMs) => wait.Reason switch
    {
        { Cause: WaitCause.Election or WaitCause.Retry or WaitCause.Fault } => null,
        { Cause: WaitCause.Unmeasured } => OfPhase(wait.Phase, finding, limitMs),
        { Cause: WaitCause.BatchTimer } => ShorterBatches(finding, limitMs),
        { Cause: WaitCause.AppendTimer } => Evidence.Found(CauseKinds.Timer, finding, "Let the leader send its entries sooner.",
            $"consensus.appendDelay={Scenario.Consensus.AppendDelay / Shorter}"),
        { Cause: WaitCause.MessageTimer } => Evidence.Found(CauseKinds.Timer, finding, "Let nodes send their messages sooner.",
            $"network.messageBatching.maxDelay={Scenario.Network.MessageBatching.MaxDelay / Shorter}"),
        { Cause: WaitCause.ClientDistance } => Evidence.Found(CauseKinds.Latency, finding, "Place admitting nodes closer to the clients.",
            $"workload.client.latency={Scenario.Workload.ClientLatency / Shorter}"),
        { Cause: WaitCause.Distance } => Evidence.Found(CauseKinds.Latency, finding,
            "Place the admitting nodes and a quorum of validators closer together.", Closer()),
        { Cause: WaitCause.Link } => _resources.Link(finding),
        { Cause: WaitCause.Pause } => Pauses(finding),
        { Cause: WaitCause.StoreStall } => new StorageCauses(run).Stalled(),
        { Cause: WaitCause.Disk, Place: { } place, Work: { } work } => new StorageCauses(run).Busy(place,
            $"{finding} Meanwhile, most of its time goes to {WorkWords.Of(work)}.{MixCauses.Of(run, work)}", work),
        { Cause: WaitCause.Apply } when IsOneLongBatch(wait) => ShorterBatches($"{finding} Larger batches take longer.", limitMs),
        { Resource: { } resource } => _resources.Of(resource, finding),
        _ => Processing(finding),
    };

    /// <summary>A live run knows only the phase, so the busiest resource has to stand for the cause.</summary>
    private Diagnosis? OfPhase(WaitPhase phase, string finding, double limitMs)
    {
        if (phase == WaitPhase.Batching && Scenario.Batching.Policy == BatchingPolicy.Age)
            return ShorterBatches(finding, limitMs);
        Bottleneck busiest = run.Result.Bottleneck;
        return run.Result.Faults.Count > 0 || busiest.Utilisation < LoadShares.Queueing ? null
            : _resources.Of(busiest, $"{finding} Over the whole window, {LossCause.Use(busiest)}.");
    }

    private Diagnosis ShorterBatches(string finding, double limitMs)
    {
        // A batch that fills before its timer ends gets shorter only if the timer ends sooner than that.
        double openMs = Math.Min(Scenario.Batching.MaxDelay.Milliseconds, run.Result.Phases.Batching.P95 / 0.9 ?? double.MaxValue);
        double shorterMs = Math.Min(openMs / 2, (limitMs > 0 ? limitMs : openMs) / Shorter);
        string cause = $"{finding} A transaction waits up to {Scenario.Batching.MaxDelay} for its batch to close.";
        string sooner = $"batching.maxDelay={Duration.FromMilliseconds(Estimates.Rounded(Math.Max(0.01, shorterMs)))}";
        // Writes share their syncs when a disk gets full, but reads then have to wait for each of those.
        int times = (int)Math.Ceiling(run.Result.Containers.Max(c => c.DiskUtilisation) * openMs / shorterMs / LoadShares.Queueing);
        if (times <= 1 || !(run.Result.Storage.ReadsPerTransaction > 0))
            return Evidence.Found(CauseKinds.BatchDelay, cause, "Close batches sooner. That costs more CPU time and syncs.", sooner);
        return Evidence.Found(CauseKinds.BatchDelay, cause,
            $"Close batches sooner. The disks may then have to be {Evidence.Times(times)} as fast, because each batch needs a sync.",
            [sooner, .. run.Overrides(StorageCauses.FasterDisks(run.Deployment.Containers, times))]);
    }

    /// <summary>Whether a wait for the ledger is about as long as one round of ordinary batches, so that no queue has formed.</summary>
    private bool IsOneLongBatch(WaitPart wait) => wait.Ms < run.Result.Phases.Batching.P95
        && !(MixCauses.Heaviest(run, kind => kind.CpuNs)?.CpuNs / 1e6 > wait.Ms / Shorter);

    private IEnumerable<string> Closer()
    {
        Container[] all = [.. run.Deployment.Containers];
        string? region = Array.Find(all, c => c.Role == Scenario.Workload.SubmitTo)?.Region;
        return Scenario.Network.Links.Count == 0 || region is null
            ? [$"network.default.latency={Scenario.Network.Default.Latency.Mean / Shorter}"]
            : run.Overrides(design => design.WithEntries(all, c => c with { Region = region })
                .WithHostsOf(all, h => h with { Region = region }));
    }

    private Diagnosis Pauses(string finding) => Scenario.Pauses is null
        ? Evidence.Found(CauseKinds.Pauses, $"{finding} The process stops for each garbage collection.",
            "Use faster cores, which shorten a collection.", run.FasterCores)
        : Evidence.Found(CauseKinds.Pauses, $"{finding} The processes pause as `runtime.pauses` says.",
            "Shorten the pauses, for example by tuning the garbage collector.", "runtime.pauses=none");

    /// <summary>No gauge follows gateways and serial sections over time, so they are tried first.</summary>
    private Diagnosis Processing(string finding) => _resources.SerialSection()
        ?? (run.Result.Bottleneck.Utilisation >= LoadShares.Queueing ? _resources.Of(run.Result.Bottleneck) : null)
        ?? Evidence.Found(CauseKinds.Cores, finding + MixCauses.Of(run, WorkKind.Hashes), "Use faster cores.", run.FasterCores,
            $"machine.cryptoSpeed={Estimates.Number(Scenario.Machine.CryptoSpeed * run.Factor)}");
}
