using Aurigraph.Capacity.Orders;
using Aurigraph.Capacity.Planning;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports.Tables;
using Aurigraph.Units;

namespace Aurigraph.Reports.Planning;

/// <summary>The tables of a recommendation.</summary>
internal static class OrderTables
{
    private const string NoOwner = "shared";

    /// <summary>Equal machines with their disks in one row each, then the traffic.</summary>
    /// <param name="bill">The bill.</param>
    /// <param name="rowsMax">The most rows; at least 3. The last machines share one if there are too many.</param>
    public static ReportTable Bill(Bill bill, int rowsMax = int.MaxValue)
    {
        string[][] traffic =
        [
            .. bill.Lines.Where(line => line.Kind == BillKind.Traffic).GroupBy(line => line.Item).Select(lines => new[]
            {
                $"traffic {lines.Key}", $"{NumberFormat.DiskSize(lines.Sum(line => line.Bytes))} a month", "", Price(lines),
            }),
        ];
        IGrouping<(string Type, string Disks, string Runs), BillLine[]>[] kinds =
        [
            .. bill.Lines.Where(line => line.Kind != BillKind.Traffic).GroupBy(line => line.Machine.Id, (_, lines) => lines.ToArray())
                .GroupBy(lines => (Named(lines[0]), string.Join(" + ", lines[1..].Select(Disks)), lines[0].Machine.Runs)),
        ];
        int shown = kinds.Length + traffic.Length <= rowsMax ? kinds.Length : rowsMax - traffic.Length - 1;
        List<string[]> rows = [.. kinds.Take(shown).Select(kind => new[]
        {
            $"{kind.Count()} x {kind.Key.Type}", kind.Key.Disks, kind.Key.Runs + Where(kind), Price(kind.SelectMany(lines => lines)),
        })];
        if (kinds.Skip(shown).SelectMany(kind => kind).ToList() is [_, ..] others)
            rows.Add([$"{others.Count} more machines", "", $"see {BillDocument.FileName}", Price(others.SelectMany(lines => lines))]);
        TableColumn[] columns =
            [new("Order", ColumnKind.Head), new("With"), new("For"), new($"{bill.Currency} a month", ColumnKind.Number)];
        return new ReportTable("bill", "", "", columns, [.. rows, .. traffic]);
    }

    /// <summary>The sum of each organisation; empty if none is stated.</summary>
    public static IEnumerable<(string Name, double Price)> Payers(Bill bill) =>
        bill.Lines.All(line => line.Machine.Organisation is null) ? []
        : bill.Lines.GroupBy(line => line.Machine.Organisation ?? NoOwner, (name, lines) => (name, lines.Sum(line => line.Price ?? 0)));

    public static ReportTable Organisations(Plan design)
    {
        HashSet<string> stoppers = [.. Tolerance.Indispensable(design.Experiment, LossUnit.Organisation)];
        int Validators(string name) => design.Experiment.Deployment.Containers
            .Where(c => (c.Organisation ?? NoOwner) == name && c.Role == NodeRole.Validator).Sum(c => c.Nodes.Count);
        return new ReportTable("payers", "Who pays", "traffic counts for its sender, and shifts with the leader",
            [new("Organisation", ColumnKind.Head), new("Validators", ColumnKind.Number), new("Can stop it alone", ColumnKind.Number),
             new($"{design.Bill.Currency} a month", ColumnKind.Number)],
            [.. Payers(design.Bill).Select(payer => new[]
            {
                payer.Name, $"{Validators(payer.Name)}", stoppers.Contains(payer.Name) ? "yes" : "no", NumberFormat.Count(payer.Price),
            })]);
    }

    public static ReportTable Alternatives(Order order) => new("alternatives", "If you decide otherwise",
        "with the same margin; calculated, and not simulated",
        [new("Choice", ColumnKind.Head), new("Option", ColumnKind.Code), new($"{order.Design.Bill.Currency} a month", ColumnKind.Number)],
        [.. order.Releases.Concat(order.Choices).Select(o => new[] { o.Change, o.Option, OrderWords.Price(o, order.Design.Bill) })]);

    /// <summary>The changes of a design, with one for the containers of each role and one for a disk.</summary>
    public static IEnumerable<PlanChange> Changes(PlanAnswer answer, Plan design)
    {
        ExperimentDefinition now = answer.Scenario;
        static string Nodes(ExperimentDefinition e, NodeRole role) => DesignWords.Shape(e.Deployment.Containers.Where(c => c.Role == role));
        static string Disk(ExperimentDefinition e) =>
            $"{NumberFormat.ByteRate(e.Costs.DiskBandwidth.BytesPerSecond)}, sync {e.Costs.DiskSyncLatency}";
        IEnumerable<PlanChange> settings = design.Changes.Where(change => !PlanRules.Covers("costs", change.Path)
            && (!PlanRules.Covers("deployment", change.Path) || PlanRules.Covers("storage", change.Path)));
        return Enum.GetValues<NodeRole>().Select(role => new PlanChange($"{role}", Nodes(now, role), Nodes(design.Experiment, role)))
            .Append(new PlanChange("Disks", Disk(now), Disk(design.Experiment))).Concat(PlanChange.Joined([.. answer.Assumed, .. settings]))
            .Where(change => change.From != change.To);
    }

    public static ReportTable Of(IEnumerable<PlanChange> changes) => new("changes", "What to change", "",
        [new("What", ColumnKind.Head), new("From"), new("To")],
        [.. changes.Select(change => new[] { change.Path, change.From, change.To })]);

    /// <summary>Throughput, finality and memory against their limits, normally and after the worst loss.</summary>
    public static ReportTable Predictions(Order order)
    {
        Plan design = order.Design;
        RunResult? whole = design.Trial?.Result;
        RunResult[] losses = [.. (design.Trial?.Losses ?? []).Select(loss => loss.Result)];
        string target = $"at least {NumberFormat.Count(design.Target.Tps)}";
        string limit = string.Join(", ", design.Target.Conditions.Where(c => c.LimitedFinality is not null).Select(c => c.Expression));
        string[] Row(string name, string bound, Func<RunResult, double> of, Func<double, string> text, double worse) =>
            [name, text(of(whole!)), losses.Length == 0 ? NumberFormat.Nothing : text(of(losses.MaxBy(run => worse * of(run))!)), bound];
        string Tps(double? tps) => tps is { } finite && double.IsFinite(finite) ? NumberFormat.Count(finite) : NumberFormat.Nothing;
        string percentile = OrderWords.Percentile(design.Target);
        double floorMs = 1_000 * design.Floor.Finality(Distribution.PercentileOf(percentile)!.Value / 100);
        string[][] rows = whole is null ?
        [
            ["Highest TPS", Tps(design.Limit?.Tps), Tps(design.AfterLoss?.Tps), target],
            [$"Finality, {percentile} without queues", NumberFormat.Milliseconds(floorMs), NumberFormat.Nothing, limit],
        ] :
        [
            Row("Committed TPS", $"{NumberFormat.Count(design.Target.Tps)} offered", run => run.Throughput.CommittedTps,
                tps => Tps(tps), -1),
            Row($"Finality, {percentile}", limit, run => run.Finality.Of(percentile) ?? 0, ms => NumberFormat.Milliseconds(ms), 1),
            Row("Memory of the fullest container", "100 %",
                run => run.Containers.Max(c => OrderWords.MemoryUsed(design.Trial!, c) / c.MemoryLimit),
                share => NumberFormat.Percent(share), 1),
        ];
        return new ReportTable("predictions", "What to expect", whole is null ? "calculated, and not simulated" : "simulated",
            [new("", ColumnKind.Head), new("Normally", ColumnKind.Number), new("After the loss", ColumnKind.Number), new("Limit")], rows);
    }

    /// <summary>The type of the machine in a line of a bill, with its cores and memory.</summary>
    public static string Named(BillLine machine) => machine.Type is not { } type ? machine.Item
        : $"{type.Name} ({type.Threads} vCPUs, {AsSold(type.MemoryBytes)})";

    private static string AsSold(double bytes) =>
        bytes % (1 << 28) == 0 ? $"{NumberFormat.Number(bytes / (1 << 30))} GiB" : $"{NumberFormat.Number(bytes / 1e9)} GB";

    private static string Disks(BillLine disks) => (disks.Count == 1 ? disks.Item : $"{disks.Count} x {disks.Item}")
        + (disks.Users is [{ Volume: not null }] ? " for the archive" : "");

    private static string Price(IEnumerable<BillLine> lines) =>
        lines.Select(line => line.Price).OfType<double>().ToList() is [_, ..] prices ? NumberFormat.Count(prices.Sum()) : "not priced";

    private static string Where(IEnumerable<BillLine[]> machines)
    {
        IEnumerable<string?> sites = machines.Select(lines => lines[0].Machine).Select(m => m.Organisation ?? m.Region ?? m.Zone);
        return sites.OfType<string>().Distinct().ToList() is [_, ..] names ? $" ({OrderWords.Few(names)})" : "";
    }
}
