using Aurigraph.Experiment;
using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Scenarios.Traces;
using Aurigraph.Scenarios.Yaml;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Building;

/// <summary>Builds the workload from the values of <c>workload</c>.</summary>
internal static class WorkloadBuilder
{
    /// <summary>Builds the workload. Stages are cut off at the end of the load time.</summary>
    public static Workload Build(KeyValues workload, Duration loadTime) => new()
    {
        Burst = BurstOf(workload),
        Trace = TraceOf(workload),
        TraceStep = StepOf(workload.Get(WorkloadKeys.Arrival).Group),
        Closed = ClosedOf(workload),
        Retry = workload.Get(WorkloadKeys.Retry).Group is { } retry
            ? new RetryPolicy(retry.Get(WorkloadKeys.RetryAfter), retry.Get(WorkloadKeys.RetryMax),
                    retry.TryGet(WorkloadKeys.RetryTimeout, out Duration timeout) ? timeout : null)
                : null,
        Imbalance = workload.Get(WorkloadKeys.Imbalance).Group is { } imbalance ? imbalance.Get(WorkloadKeys.Zipf) : 0,
        TransactionSize = workload.Get(WorkloadKeys.TransactionSize),
        Arrival = workload.Get(WorkloadKeys.Arrival).Scalar,
        ClientLatency = workload.Get(WorkloadKeys.Client).Get(WorkloadKeys.ClientLatency),
        ClientHost = workload.Get(WorkloadKeys.Client).GetOr(WorkloadKeys.ClientHost, null),
        Protocol = workload.Get(WorkloadKeys.Client).GetOr(WorkloadKeys.Protocol, ClientProtocol.Driver),
        UsesTls = workload.Get(WorkloadKeys.Client).GetOr(WorkloadKeys.ClientTls, false),
        FailsOver = workload.Get(WorkloadKeys.Client).GetOr(WorkloadKeys.Failover, false),
        Resends = workload.Get(WorkloadKeys.Client).GetOr(WorkloadKeys.Resend, false),
        SubmitTo = workload.Get(WorkloadKeys.SubmitTo).Role,
        ToLeader = workload.Get(WorkloadKeys.SubmitTo).ToLeader,
        Accounts = Accounts(workload.Get(WorkloadKeys.Accounts), workload.GetOr(WorkloadKeys.Records, null)),
        Operations = workload.Get(WorkloadKeys.Operations).Group is { } operations ? Operations(operations) : null,
        QueriesPerTransaction = QueriesOf(workload),
        Stages = Stages(workload.Get(WorkloadKeys.Stages), loadTime),
        MeanShare = workload.TryGet(WorkloadKeys.MeanShare, out double meanShare) ? meanShare : null,
    };

    private static Accounts Accounts(KeyValues accounts, KeyValues? records) =>
        new(accounts.Get(WorkloadKeys.AccountCount),
            accounts.Get(WorkloadKeys.Skew).Group is { } skew ? skew.Get(WorkloadKeys.SkewZipf) : 0)
        {
            Existing = accounts.Get(WorkloadKeys.AccountsExisting),
            Records = records?.Get(WorkloadKeys.RecordsExisting) ?? Experiment.Accounts.UsualRecords,
            AddedRecords = records?.GetOr(WorkloadKeys.RecordsAdded, 0) ?? 0,
            RecordRanks = records?.GetOr(WorkloadKeys.RecordRanks, 0) ?? 0,
        };

    /// <summary>Adds an error if clients that send transactions again could pay twice.</summary>
    public static void CheckResending(KeyValues workload, KeyValues storage, ReadContext context)
    {
        if (workload.GetOr(WorkloadKeys.Client, null) is not { } client || !client.GetOr(WorkloadKeys.Resend, false))
            return;
        if (StorageBuilder.NoncesOf(storage) != NonceRule.Ordered)
            Refuse("a transfer that is sent again can be paid twice with `storage.nonces: any`; give a new network ordered nonces");
        else if (workload.GetOr(WorkloadKeys.Retry, null)?.Group is not null)
            Refuse("`workload.retry` makes a new transaction of each one that fails, so the same one cannot be sent again; remove `retry`");

        void Refuse(string why) =>
            context.Errors.Add(client.At(WorkloadKeys.Resend), client.PathOf(WorkloadKeys.Resend), $"{why}, or remove this key");
    }

    /// <summary>Replaces a trace file by its rates, so that a resolved scenario is self-contained.</summary>
    public static void Complete(KeyValues workload, KeyValues root, ReadContext context)
    {
        if (!workload.TryGet(WorkloadKeys.Arrival, out Either<ArrivalProcess>? arrival) || arrival.Group is not { } group)
            return;
        Duration warmup = root.GetOr(ScenarioKeys.Warmup, Duration.Zero);
        Duration loadTime = warmup + root.GetOr(ScenarioKeys.Duration, Duration.Zero);
        if (TraceOf(workload) is [_, ..] listed)
            UnseenPeak.Check(listed, StepOf(group), (warmup, loadTime), later: default, context.Warnings);
        if (!VariantShape.Is(group, WorkloadKeys.TraceForm) || MeasuredFiles.ReadTrace(group, loadTime, context) is not { } load)
            return;
        UnseenPeak.Check(load.Rates, load.Step, (warmup, loadTime), load.LaterPeak, context.Warnings);
        var reference = (ScalarNode)group.At(WorkloadKeys.Trace);
        KeyValues read = new(WorkloadKeys.RatesForm, group.Node, group.Path);
        string path = read.PathOf(WorkloadKeys.Rates);
        read.Set(WorkloadKeys.Rates,
            (IReadOnlyList<ListItem<double>>)[.. load.Rates.Select(r => new ListItem<double>(r, reference, path))], reference);
        if (load.Step != StepOf(null))
            read.Set(WorkloadKeys.Step, load.Step, reference);
        workload.Set(WorkloadKeys.Arrival, new Either<ArrivalProcess>(default, read), workload.At(WorkloadKeys.Arrival));
    }

    /// <summary>The queries for each transaction; 0 if there are none, or if they could not be read.</summary>
    public static double QueriesOf(KeyValues? workload) =>
        workload?.GetOr(WorkloadKeys.Queries, null)?.GetOr(WorkloadKeys.QueriesPerTransaction, 0) ?? 0;

    /// <summary>How long each rate of an arrival process lasts.</summary>
    public static Duration StepOf(KeyValues? arrival) =>
        arrival is not null && arrival.TryGet(WorkloadKeys.Step, out Duration step) ? step : Duration.FromSeconds(1);

    private static Burst? BurstOf(KeyValues workload) =>
        workload.Get(WorkloadKeys.Arrival).Group is { } group && group.TryGet(WorkloadKeys.Burst, out KeyValues? burst)
            ? new Burst(burst.Get(WorkloadKeys.BurstFactor), burst.Get(WorkloadKeys.BurstOn), burst.Get(WorkloadKeys.BurstOff))
            : null;

    private static IReadOnlyList<double>? TraceOf(KeyValues workload) =>
        workload.Get(WorkloadKeys.Arrival).Group is { } group
            && group.TryGet(WorkloadKeys.Rates, out IReadOnlyList<ListItem<double>>? rates)
            ? [.. rates.Select(r => r.Value)]
            : null;

    private static ClosedLoop? ClosedOf(KeyValues workload) =>
        workload.Get(WorkloadKeys.Arrival).Group is { } group && group.TryGet(WorkloadKeys.Closed, out KeyValues? closed)
            ? new ClosedLoop(closed.Get(WorkloadKeys.Clients), closed.Get(WorkloadKeys.Think), closed.Get(WorkloadKeys.ClientTimeout))
            : null;

    private static ClientOperations Operations(KeyValues operations)
    {
        OperationModel model = operations.Get(OperationKeys.Model);
        int keys = model == OperationModel.Register ? 1 : operations.Get(OperationKeys.Keys);
        return new ClientOperations(model, operations.Get(OperationKeys.Clients), keys, operations.Get(OperationKeys.Think),
            operations.Get(OperationKeys.Timeout));
    }

    /// <summary>Builds the stages with their start and end times, cut off at the end of the load.</summary>
    public static IReadOnlyList<LoadStage> Stages(IReadOnlyList<ListItem<KeyValues>> stages, Duration loadTime)
    {
        List<LoadStage> made = [];
        Duration start = Duration.Zero;
        Rate rate = new(0);
        foreach (KeyValues stage in stages.Select(s => s.Value))
        {
            bool steady = VariantShape.Is(stage, WorkloadKeys.Steady);
            Rate to = steady ? stage.Get(WorkloadKeys.StageRate) : stage.Get(WorkloadKeys.RampTo);
            Rate from = steady ? to : rate;
            Duration end = (steady ? stage.Get(WorkloadKeys.For) : stage.Get(WorkloadKeys.Over)) is { } length ? start + length : loadTime;
            if (start < loadTime && end > start)
                made.Add(end <= loadTime ? new LoadStage(start, end, from, to) : Cut(start, end, loadTime, from, to));
            start = end;
            rate = to;
        }
        return made;
    }

    private static LoadStage Cut(Duration start, Duration end, Duration at, Rate from, Rate to)
    {
        double part = (double)(at - start).Nanoseconds / (end - start).Nanoseconds;
        return new LoadStage(start, at, from, from == to ? to : new Rate(from.PerSecond + ((to.PerSecond - from.PerSecond) * part)));
    }
}
