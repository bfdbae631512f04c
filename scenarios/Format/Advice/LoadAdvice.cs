using System.Globalization;
using Aurigraph.Capacity.Ceilings;
using Aurigraph.Experiment;
using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Advice;

/// <summary>Warns of loads that the settings or the resources cannot handle.</summary>
internal static class LoadAdvice
{
    /// <summary>Adds these warnings.</summary>
    public static void Give(ExperimentDefinition experiment, KeyValues root, WarningList warnings)
    {
        Workload workload = experiment.Workload;
        double peak = Peak(workload, experiment.LoadTime);
        warnings.When(peak == 0, "workload.no-load", "No stage offers any load.");
        if (peak == 0)
            return;
        List<Container> admitting = [.. experiment.Deployment.Containers.Where(c => c.Role == workload.SubmitTo)];
        Batches(experiment, peak * LargestShare(workload, workload.ToLeader ? 1 : admitting.Sum(c => c.Nodes.Count)), warnings);
        // Any validator may be the leader, so only a load that is too much for the largest container is sure to be too much.
        Cores(experiment, peak, workload.ToLeader ? [.. admitting.OrderByDescending(c => c.Cores).Take(1)] : admitting, warnings);
        Stages(experiment, root, warnings);
        QueriesBehindCalls(workload, warnings);
    }

    /// <summary>The highest offered rate, in transactions per second. A closed loop offers at most clients / think time.</summary>
    private static double Peak(Workload workload, Duration loadTime)
    {
        double peak = workload.PeakRate * (workload.Burst?.Factor ?? 1);
        if (workload.Trace?.Take((int)Math.Ceiling(loadTime.Seconds / workload.TraceStep.Seconds)).ToList() is { } trace)
            peak *= trace.Max() / trace.Average();
        return workload.Closed is { } closed && closed.Think > Duration.Zero ? Math.Min(peak, closed.Clients / closed.Think.Seconds) : peak;
    }

    /// <summary>The share of the load that goes to the busiest admitting node.</summary>
    private static double LargestShare(Workload workload, int nodes) => workload.Imbalance == 0
        ? 1.0 / nodes
        : 1 / Enumerable.Range(1, nodes).Sum(k => DeterministicMath.Pow(k, -workload.Imbalance));

    private static void Batches(ExperimentDefinition experiment, double perNode, WarningList warnings)
    {
        BatchingSettings batching = experiment.Batching;
        double reached = 1 + (perNode * batching.MaxDelay.Seconds);
        double signed = experiment.TransactionBytes;
        double byBytes = Math.Floor(batching.MaxBytes.Bytes / signed);
        double full = Math.Min(batching.MaxTransactions, byBytes);
        if (experiment.Mempool.MaxInFlight > 0)
            full = Math.Min(full, experiment.Mempool.MaxInFlight);
        // With a short delay, batches that do not fill are normal under a light load.
        warnings.When(experiment.WaitsLongForBatches() && reached * 2 < full, "batching.never-fills",
            $"A node admits at most {Transactions(perNode)} per second, so a batch holds about {Number(reached)} of at most " +
            $"{Number(full)} after {batching.MaxDelay}: a shorter `batching.maxDelay` saves waiting time.");
        double inMempool = Math.Min(experiment.Mempool.MaxTransactions, Math.Floor(experiment.Mempool.MaxBytes.Bytes / signed));
        warnings.When(reached >= full && inMempool < full, "batching.exceeds-mempool",
            $"A full batch holds {Transactions(full)}, but the mempool of a node holds only {Number(inMempool)}: no batch is ever full.");
        ByteCount batch = new((long)(Math.Min(reached, full) * signed));
        warnings.When(batch > experiment.Consensus.MaxUncommittedBytes, "consensus.batch-exceeds-uncommitted",
            $"A batch has about {batch.Bytes / 1000}KB and `maxUncommittedBytes` is {experiment.Consensus.MaxUncommittedBytes}: " +
            "only one batch at a time can be committed.");
        warnings.When(batching.Window is { } window && window < batch, "batching.window-below-batch",
            $"A batch has about {batch.Bytes / 1000}KB and `batching.window` is {batching.Window}: the window limits every batch.");
    }

    private static void Cores(ExperimentDefinition experiment, double peak, List<Container> admitting, WarningList warnings)
    {
        double needed = peak * experiment.AdmissionCheckNs() / 1e9;
        double cores = experiment.Deployment.CoresOf(admitting);
        string groups = experiment.Costs.Software is null && experiment.OverstatesSignatures()
            ? " A real node with AVX2 needs several times fewer, because it checks them in groups. Before you add cores, measure "
                + $"`costs.verifyGroupSpeedup` with `{ProgramName.Text} calibrate`."
            : "";
        warnings.When(needed > cores, "crypto.more-than-cores",
            $"Checking {Counted(peak, "signature")} per second takes {Counted(needed, "core")}; " +
            $"the admitting containers have {Number(cores)}.{groups}");
        Store(experiment, peak, warnings);
        if (experiment.Crypto.Verify == VerifyAt.Ingress)
            return;
        Container tightest = experiment.Deployment.Containers.Where(c => c.Role == NodeRole.Validator)
            .MinBy(c => (double)c.Cores / Checks(experiment, c))!;
        double inFullGroups = experiment.CheckNsAmong(SignatureGroups.SizeMax, threadsMax: 1);
        double everywhere = peak * inFullGroups / 1e9 * Checks(experiment, tightest);
        warnings.When(everywhere > tightest.Cores, "crypto.more-than-validator-cores",
            $"Checking {Counted(peak, "signature")} per second in {tightest.Id} takes {Counted(everywhere, "core")}; " +
            $"it has {tightest.Cores}.{groups}");
    }

    /// <summary>Warns if the validators cannot apply or store the load. The figures are the ceilings that `plan` and `capacity`
    /// show.</summary>
    private static void Store(ExperimentDefinition experiment, double peak, WarningList warnings)
    {
        IReadOnlyList<Ceiling> below =
            CeilingLadder.Below(experiment, peak, Resources.Apply, Resources.StoreReads, Resources.DiskBandwidth, Resources.StoreMerging);
        string offered = $"the highest offered rate is {Number(peak)}.";
        if (below.FirstOrDefault(c => c is { Resource: Resources.Apply or Resources.StoreReads, BoundsCommits: true }) is { } apply)
        {
            (Container slowest, StoreModel slow) = experiment.Deployment.Containers.Where(c => c.Role == NodeRole.Validator)
                .Select(c => (c, Store: StoreModel.Of(experiment, c))).MaxBy(s => s.Store.ApplySecondsPerTransaction);
            string misses = slow.DiskReadsPerTransaction > 0
                ? $" because it reads {Counted(slow.DiskReadsPerTransaction, "block")} for each "
                    + $"(the cache serves {slow.HitRatio * 100:0.#} % of reads)"
                : "";
            string why = apply.Law != Resources.HotAccountLaw ? misses
                : $" because those that change the same {slow.Execution.HotNoun} wait for each other";
            warnings.When(true, "node.apply-below-load",
                $"With `applyParallelism` {experiment.ApplyParallelism}, a node of {slowest.Id} applies at most " +
                $"{Transactions(apply.Tps)} per second{why}; {offered}");
        }
        if (below.FirstOrDefault(c => c.Resource == Resources.StoreMerging) is { } merging)
        {
            warnings.When(true, "storage.merging-below-load",
                $"The state store merges the changes of at most {Transactions(merging.Tps)} per second, and stalls if they keep coming "
                + $"faster; {offered}");
        }
        if (below.FirstOrDefault(c => c.Resource == Resources.DiskBandwidth) is { } disk)
        {
            Container full = experiment.Deployment.Containers
                .First(c => c.Role == NodeRole.Validator && (c.HasOwnDisk ? c.Id : c.Host) == disk.Where);
            var store = StoreModel.Of(experiment, full);
            double state = (store.DiskBytesWrittenPerTransaction + store.DiskBytesMergedPerTransaction)
                * store.SharedWrites(store.CheckpointTransactionsMax);
            warnings.When(true, "storage.disk-below-load", string.Create(CultureInfo.InvariantCulture,
                $"The disk of {disk.Where} handles at most {Transactions(disk.Tps)} per second: each validator on it moves " +
                $"{store.LogBytesPerTransaction + store.DiskBytesReadPerTransaction + state:0} bytes per transaction, " +
                $"{store.LogBytesPerTransaction:0} for the log, {store.DiskBytesReadPerTransaction:0} for cache misses and " +
                $"{state:0} to write and merge state; {offered}"));
        }
    }

    private static int Checks(ExperimentDefinition experiment, Container container) =>
        experiment.Crypto.Verify == VerifyAt.EveryValidator ? container.Nodes.Count : 1;

    private static void Stages(ExperimentDefinition experiment, KeyValues root, WarningList warnings)
    {
        int written = root.Get(ScenarioKeys.Workload).Get(WorkloadKeys.Stages).Count;
        int used = experiment.Workload.Stages.Count;
        warnings.When(used < written, "workload.stage-not-reached",
            $"The load stops after {experiment.LoadTime} (warmup and duration); {written - used} of {written} stages start later " +
            "and never run.");
    }

    private static void QueriesBehindCalls(Workload workload, WarningList warnings)
    {
        // A guess: calls of this length outlast the second that a query waits, if a few of them meet on a busy core.
        const double LongCallNs = 250e6;
        if (workload.Mix?.Kinds.FirstOrDefault(kind => kind.Share > 0 && kind.CpuNs >= LongCallNs) is not { } lengthy)
            return;
        warnings.When(workload.QueriesPerTransaction > 0, "queries.long-calls",
            $"Queries wait while a call of the kind `{lengthy.Name}` runs, and fail if several calls meet. A short run rarely shows " +
            "that. If 99.9 % of the queries must be answered, leave a wide margin, and check it with a long run.");
    }

    private static string Transactions(double value) => Counted(value, "transaction");

    private static string Counted(double value, string noun) => Number(value) is "1" ? $"1 {noun}" : $"{Number(value)} {noun}s";

    private static string Number(double value)
    {
        (double scaled, string suffix) = value switch
        {
            >= 1e6 => (value / 1e6, "M"),
            >= 10_000 => (value / 1e3, "K"),
            _ => (value, ""),
        };
        return scaled.ToString(scaled >= 100 || suffix.Length == 0 && scaled >= 10 ? "0" : "0.##", CultureInfo.InvariantCulture) + suffix;
    }
}
