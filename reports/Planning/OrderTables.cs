using Aurigraph.Capacity.Orders;
using Aurigraph.Capacity.Planning;
using Aurigraph.Experiment;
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
                .GroupBy(lines => (lines[0].Item, lines is [_, var disks] ? Times(disks.Count, disks.Item) : "", lines[0].Machine.Runs)),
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
    public static IEnumerable<PlanChange> Changes(ExperimentDefinition now, Plan design)
    {
        static string Nodes(ExperimentDefinition e, NodeRole role) => DesignWords.Shape(e.Deployment.Containers.Where(c => c.Role == role));
        static string Disk(ExperimentDefinition e) =>
            $"{NumberFormat.ByteRate(e.Costs.DiskBandwidth.BytesPerSecond)}, sync {e.Costs.DiskSyncLatency}";
        IEnumerable<PlanChange> settings = design.Changes.Where(change => !PlanRules.Covers("costs", change.Path)
            && (!PlanRules.Covers("deployment", change.Path) || PlanRules.Covers("storage", change.Path)));
        return Enum.GetValues<NodeRole>().Select(role => new PlanChange($"{role}", Nodes(now, role), Nodes(design.Experiment, role)))
            .Append(new PlanChange("Disks", Disk(now), Disk(design.Experiment))).Concat(settings).Where(change => change.From != change.To);
    }

    public static ReportTable Of(IEnumerable<PlanChange> changes) => new("changes", "What to change", "",
        [new("What", ColumnKind.Head), new("From"), new("To")],
        [.. changes.Select(change => new[] { change.Path, change.From, change.To })]);

    private static string Times(int count, string item) => count == 1 ? item : $"{count} x {item}";

    private static string Price(IEnumerable<BillLine> lines) =>
        lines.Select(line => line.Price).OfType<double>().ToList() is [_, ..] prices ? NumberFormat.Count(prices.Sum()) : "not priced";

    private static string Where(IEnumerable<BillLine[]> machines)
    {
        IEnumerable<string?> sites = machines.Select(lines => lines[0].Machine).Select(m => m.Organisation ?? m.Region ?? m.Zone);
        return sites.OfType<string>().Distinct().ToList() is [_, ..] names ? $" ({OrderWords.Few(names)})" : "";
    }
}
