using Aurigraph.Capacity.Hardware;
using Aurigraph.Capacity.Orders;
using Aurigraph.Capacity.Planning;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports.Text;
using Aurigraph.Units;

namespace Aurigraph.Reports.Planning;

/// <summary>Puts a recommendation into words. Clauses have no full stop, and are empty if there is nothing to say.</summary>
public static class OrderWords
{
    /// <summary>What a bill buys, with its total.</summary>
    public static string Purchase(Bill bill)
    {
        BilledMachine[] bought = [.. bill.Lines.Where(l => l is { Kind: BillKind.Machine, Price: not null }).Select(l => l.Machine)];
        double disks = bill.Lines.Where(l => l.Kind == BillKind.Storage && bought.Contains(l.Machine)).Sum(l => l.Bytes);
        return bought.Length == 0 ? "your own servers" + (bill.Total > 0 ? $", with traffic for {Total(bill)}" : "")
            : $"{Counted.Of(bought.Length, "machine")} with {NumberFormat.DiskSize(disks)} of disks, for {Total(bill)}";
    }

    internal static string Total(Bill bill) => $"{NumberFormat.Count(bill.Total)} {bill.Currency} a month";

    /// <summary>Why no machine of a list can be ordered, with what would help.</summary>
    /// <param name="source">The list, for readers.</param>
    /// <param name="misfit">What the nearest layout needs.</param>
    /// <param name="highest">The design for the highest rate that can be ordered; null if there is none.</param>
    public static string Misfit(string source, PlanObstacle misfit, Plan? highest) =>
        $"nothing on the list fits ({source}): a machine for {misfit.Formula}. " + (highest is null
            ? "No lower rate fits either, so add a larger machine or volume to the list"
            : $"{Highest(highest)} Pass --target {Target(highest.Target)}, or add a larger machine or volume to the list")
        + ". Nothing was written";

    /// <summary>A target as the value of <c>--target</c>, in quotes.</summary>
    public static string Target(PlanTarget target)
    {
        string rate = FormattableString.Invariant($"{target.Tps:0.####}/s");
        return $"'{string.Join(", ", target.Conditions.Select(c => c.Expression).Prepend(rate))}'";
    }

    internal static string Highest(Plan highest) => highest.Bill.PriceOf(BillKind.Machine) > 0
        ? $"The highest rate that can be ordered is {NumberFormat.Count(highest.Target.Tps)} TPS, for {Total(highest.Bill)} (calculated)."
        : $"The highest rate for which your servers qualify is {NumberFormat.Count(highest.Target.Tps)} TPS (calculated).";

    internal static string Headline(Order order, PlanRules rules)
    {
        (Bill bill, string rate) = (order.Design.Bill, $"{NumberFormat.Count(order.Design.Target.Tps)} TPS");
        if (!order.Qualifies)
            return $"No design qualifies for {rate}. The nearest takes {Purchase(bill)}, but {order.Shortfall}.";
        string need = rules.Survive is not { } unit ? rate
            : $"{rate} that survive the loss of {(unit == LossUnit.Organisation ? "an" : "a")} {Tolerance.Word(unit)}";
        BillLine[] bought = [.. bill.Lines.Where(line => line is { Kind: BillKind.Machine, Price: not null })];
        if (bought.Length == 0)
            return $"For {need}, order nothing, and use {Purchase(bill)}.";
        IEnumerable<string> machines = bought.Where(line => line.Machine.Containers.Count > 0).CountBy(line => line.Type?.Name ?? "")
            .Select(type => type.Key.Length == 0 ? Counted.Of(type.Value, "machine") : $"{type.Value} {type.Key}");
        int gateways = bought.Count(line => line.Machine.Containers.Count == 0);
        string[] items = gateways > 0 ? [.. machines, Counted.Of(gateways, "gateway")] : [.. machines];
        return $"For {need}, order {Listed(items, "and")}: {Total(bill)}.";
    }

    /// <summary>Names the item that is over half of a bill, and what would lower it; empty if that is the machines, or none is.</summary>
    internal static string Dominant(Plan design, PlanRules rules)
    {
        Bill bill = design.Bill;
        string Share(double price) => NumberFormat.Percent(price / bill.Total);
        double traffic = bill.PriceOf(BillKind.Traffic);
        if (traffic > bill.Total / 2)
        {
            string border = bill.Lines.Where(line => line.Kind == BillKind.Traffic).MaxBy(line => line.Price)!.Item;
            return $"{Share(traffic)} of the bill is traffic {border}. Smaller transactions or fewer sites would lower it.";
        }
        string archives = $"{Share(bill.ArchivePrice)} of the bill is the disks of the archives";
        string[] sentences =
        [
            design.Experiment.Workload.MeanShare is < 1 ? $"{archives}. A shorter storage.retention would lower it."
                : $"{archives}, which fill at the target day and night. If the target is only your peak, set workload.meanShare. "
                    + "A shorter storage.retention would also lower the bill.",
            ArchiveWords.WhyNotSpinning(bill, rules), ArchiveWords.FirstMonth(design),
        ];
        return bill.ArchivePrice <= bill.Total / 2 ? "" : string.Join(' ', sentences.Where(sentence => sentence.Length > 0));
    }

    /// <summary>The types of machines that a bill buys from a list.</summary>
    internal static IEnumerable<MachineType> Machines(Bill bill) =>
        bill.Lines.Select(line => line.Type).OfType<MachineType>().DistinctBy(type => type.Name);

    /// <summary>How clients reach the network, in whole sentences.</summary>
    internal static string Clients(Plan design)
    {
        ExperimentDefinition e = design.Experiment;
        string[] gateways = [.. e.Deployment.Gateways.Select(gateway => gateway.Host)];
        string? finding = gateways.Length < 2 ? null
            : $"Give them one DNS name with the addresses of {Listed(gateways, "and")}; they must try the next address if one fails.";
        string? protocol = e.Costs is { Node.IsStated: true, Software: null } ? ClientWords.Of(e.Workload) : null;
        return string.Join(' ', new[] { protocol, finding, ClientStreams.Advice(e, design.Target.Tps) }.OfType<string>());
    }

    /// <summary>The bytes that a container uses. A simulation ends long before a large cache is full, so the horizon counts too.</summary>
    internal static double MemoryUsed(DesignTrial trial, ContainerFigures container) =>
        Math.Max(container.MemoryPeak, trial.Horizon?.Memory.FirstOrDefault(outlook => outlook.Container == container.Id)?.Bytes ?? 0);

    /// <summary>How much memory the fullest container of each role uses.</summary>
    internal static string Memory(Plan design) => design.Trial is not { } trial ? "" : string.Join("; ",
        from container in trial.Experiment.Deployment.Containers
        join figures in trial.Result.Containers on container.Id equals figures.Id
        group (Used: MemoryUsed(trial, figures), Limit: figures.MemoryLimit) by container.Role into role
        let fullest = role.MaxBy(memory => memory.Used)
        select $"{role.Key.ToString().ToLowerInvariant()} containers use {NumberFormat.Bytes(fullest.Used)} of "
            + NumberFormat.Bytes(fullest.Limit));

    /// <summary>Up to four names, joined by "or".</summary>
    internal static string AnyOf(IReadOnlyList<string> names) =>
        names.Count <= 4 ? Listed(names, "or") : $"{string.Join(", ", names.Take(3))} or one of {names.Count - 3} more";

    internal static string Split(Plan design)
    {
        Bill bill = design.Bill;
        string traffic = bill.Lines.Any(line => line is { Kind: BillKind.Traffic, Price: not null })
            ? $", traffic {NumberFormat.Count(bill.PriceOf(BillKind.Traffic))}" : "";
        return $"machines {NumberFormat.Count(bill.PriceOf(BillKind.Machine))}, disks "
            + $"{NumberFormat.Count(bill.PriceOf(BillKind.Storage))} ({ArchiveWords.Room(design)}){traffic}";
    }

    internal static string Margin(Order order)
    {
        Assurance sure = order.Assurance;
        string safe = double.IsFinite(sure.SafeTps)
            ? $"; in {sure.Needed} of them, its limit is at least {DesignWords.Rate(sure.SafeTps)}" : "";
        string drawn = order.Design.HighestTps is null ? "the uncertain inputs" : "uncertain costs and the model's error";
        return $"the design meets the target in {sure.Held} of {sure.Rates.Count} random samples of {drawn}{safe}";
    }

    internal static string Limit(Order order) => order.Obstacle is { } limit ? ObstacleWords.Cause(limit) : "";

    /// <summary>The percentile of finality to report: p95, unless the target limits only another one.</summary>
    internal static string Percentile(PlanTarget target)
    {
        string[] limited =
            [.. target.Conditions.Select(c => c.LimitedFinality).OfType<string>().Where(name => Distribution.PercentileOf(name) < 100)];
        return limited.Length == 0 || limited.Contains("p95") ? "p95" : limited[0];
    }

    internal static string Simulation(Order order)
    {
        if (order.Design.Trial is not { } trial)
            return $"no resource is more than {NumberFormat.Percent(order.Assurance.Utilisation)} busy; a simulation may raise the price";
        string gap = trial.WorstLoss is { GapMs: > 0 } worst ? $"; a loss stops commits for {NumberFormat.Elapsed(worst.GapMs)}" : "";
        string percentile = Percentile(order.Design.Target), finality = NumberFormat.Milliseconds(trial.Result.Finality.Of(percentile));
        return $"{NumberFormat.Count(trial.Result.Throughput.CommittedTps)} TPS, {percentile} {finality}"
            + $"; busiest: {trial.Busiest.Name} of {trial.Busiest.Where}, {NumberFormat.Percent(trial.Busiest.Utilisation)}{gap}";
    }

    /// <summary>The choices of the user for which it was planned.</summary>
    internal static string Assumed(Plan design)
    {
        ExperimentDefinition e = design.Experiment;
        string checker = e.Crypto.Verify == VerifyAt.Ingress ? "checked once" : "checked by validators";
        string archives = (e.Deployment.Containers.Any(DiskFootprint.Archives), e.Storage.Retention) switch
        {
            (false, _) => "no archive",
            (_, { } kept) when kept <= design.Bill.Horizon => $"archives keep {NumberFormat.Span(kept.Seconds)}",
            _ => $"archives outgrow the plan after {NumberFormat.Span(design.Bill.Horizon.Seconds)} (see storage.retention)",
        };
        string age = e.Workload.Accounts.AddedRecords > 0 ? $" after {NumberFormat.Span(design.Bill.Horizon.Seconds)}" : "";
        string records = RecordLoad.Of(e) is { } load
            ? $"{NumberFormat.Short(load.Count)} records ({NumberFormat.DiskSize(load.StoredBytes)}){age}, " : "";
        string latency = e.Network.Links.Count > 0 ? ""
            : $"; messages between machines take {NumberFormat.Milliseconds(e.Network.Default.Latency.Mean.Seconds * 1_000)}";
        return $"{NumberFormat.Short(e.Workload.Accounts.Count)} accounts, {records}transactions of {e.Workload.MeanSize}, "
            + $"{WorkloadWords.Contracts(e.Workload)}, {WorkloadWords.Queries(e.Workload)}, "
            + $"{(e.Crypto.Scheme == SignatureScheme.None ? "no signatures" : $"{Scheme(e.Crypto.Scheme)} {checker}")}; {archives}{latency}"
            + string.Concat(CoreWords.Of(e).Select(cores => $"; every type of machine has {cores}"));
    }

    /// <summary>The figures of what a design buys that nobody has stated, by item.</summary>
    internal static string Guessed(Plan design) => string.Join("; ", design.Ranges.Where(range => range.IsGuess)
        .GroupBy(range => range.Item, range => range.Figure).Select(item => $"the {Listed([.. item.Distinct()], "and")} of {item.Key}"));

    /// <summary>Who or what can stop the network alone.</summary>
    internal static string Stoppers(ExperimentDefinition design)
    {
        LossUnit[] units = [.. Tolerance.Stated(design).Where(unit => unit >= LossUnit.Host).OrderDescending()];
        string[] names = [.. Tolerance.Indispensable(design)];
        return names.Length > 0 ? $"{Few(names)} can stop the network alone"
            : $"no single {string.Join(" or ", units.Select(Tolerance.Word))} can stop the network";
    }

    internal static string Losses(Plan design) => Stoppers(design.Experiment)
        + (DesignWords.Losses(design.Trial) is { Length: > 0 } simulated ? $"; {simulated}" : "");

    internal static string Price(Alternative other, Bill bill) => other.Total is { } total
        ? FormattableString.Invariant($"{total - bill.Total:+#,0;-#,0;+0}") : "no design";

    /// <summary>Up to four names, and the number of the others.</summary>
    internal static string Few(IReadOnlyList<string> names) =>
        names.Count <= 4 ? string.Join(", ", names) : $"{string.Join(", ", names.Take(3))} and {names.Count - 3} more";

    internal static string Scheme(SignatureScheme scheme) => scheme switch
    {
        SignatureScheme.Ed25519 => "Ed25519",
        SignatureScheme.EcdsaP256 => "ECDSA",
        _ => $"ML-DSA-{scheme.ToString()[^2..]}",
    };

    private static string Listed(IReadOnlyList<string> items, string last) =>
        items.Count < 2 ? string.Concat(items) : $"{string.Join(", ", items.SkipLast(1))} {last} {items[^1]}";
}
