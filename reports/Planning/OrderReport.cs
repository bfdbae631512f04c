using Aurigraph.Capacity.Orders;
using Aurigraph.Capacity.Planning;
using Aurigraph.Measurement;
using Aurigraph.Reports.Charts;
using Aurigraph.Reports.Maps;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Tables;
using Aurigraph.Units;

namespace Aurigraph.Reports.Planning;

/// <summary>The recommendation on the first screen of a terminal, and on the page.</summary>
internal static class OrderReport
{
    private const int BillRowsMax = 6;
    private const int RisksShown = 3;

    /// <summary>The bill, what confirms it, and its foremost risks.</summary>
    public static IEnumerable<Block> InTerminal(PlanAnswer answer, Order order)
    {
        (Plan design, Bill bill) = (order.Design, order.Design.Bill);
        ReportTable table = OrderTables.Bill(bill, BillRowsMax);
        yield return table with { Columns = [.. table.Columns.Select(column => column with { Name = "" })] };
        yield return Facts.OfSummary(Said(
        [
            new("total", $"{OrderWords.Total(bill)}: {OrderWords.Split(design)}; {bill.Source}"),
            new("not priced", string.Join(", ", bill.Unpriced)),
            .. OrderWords.Machines(bill).Select(machine => new Fact("as listed", $"{machine.Name}: {machine.Figures}")),
            new("limit", OrderWords.Limit(order)),
            new("gives up", order.Qualifies ? "" : string.Join("; ", design.GivesUp)),
            new(design.Trial is null ? "calculated" : "simulated", OrderWords.Simulation(order)),
            new("memory", OrderWords.Memory(design)),
            new("clients", OrderWords.Clients(design)),
            new("snapshot", SnapshotWords.IsLong(design) ? SnapshotWords.Time(design) : ""),
            .. OrderRisks.Foremost(design, answer.Rules).Select(risk => new Fact("risk", risk)),
        ]));
    }

    /// <summary>What a terminal adds with the details.</summary>
    public static IEnumerable<Block> Details(PlanAnswer answer, Order order) =>
    [
        Facts.OfSummary(OrderRisks.Of(order.Design, answer.Rules).Except(OrderRisks.Foremost(order.Design, answer.Rules))
            .Select(risk => new Fact("risk", risk))),
        Facts.OfSummary(
            Said([.. Conditions(order), new("snapshot", SnapshotWords.IsLong(order.Design) ? "" : SnapshotWords.Time(order.Design))])),
        .. Tables(answer, order).Prepend(OrderTables.Predictions(order)).Select(table => new Section(table)),
    ];

    public static IEnumerable<Block> OnPage(PlanAnswer answer, Order order)
    {
        (Plan design, Bill bill) = (order.Design, order.Design.Bill);
        ReportTable table = OrderTables.Bill(bill);
        table = table with
        {
            Finding = "The bill",
            Drawn = $"{bill.Source}; the target day and night",
            Rows = [.. table.Rows, ["Total", "", OrderWords.Split(design), NumberFormat.Count(bill.Total)]],
            Note = $"Not priced: {string.Join(", ", bill.Unpriced)}.",
        };
        string[] risks = [.. OrderRisks.Of(design, answer.Rules)];
        Fact[] use = Said(
        [
            new("Memory", OrderWords.Memory(design)), new("Clients", OrderWords.Clients(design)),
            new("Snapshot", SnapshotWords.Time(design)),
        ]);
        Box[] besideMap =
        [
            new(table), new(OrderTables.Predictions(order), new Facts(use)),
            new(new Heading("What could go wrong"), new Bullets(risks.Take(RisksShown))),
        ];
        yield return Columns(new Box(besideMap) { Css = "stack" }, Figure.Of(Map(design)));
        Block[] prices = order.OtherLoads.Count > 0 ? [Figure.Of(PriceDrawing.Of(order))] : [];
        yield return Columns([.. prices, .. Tables(answer, order).Select(more => new Box(more))]);
        yield return new Section(new Fold("Further risks, and what the design assumes",
            new Bullets(risks.Skip(RisksShown)), new Facts(Conditions(order))));
    }

    private static Chart Map(Plan design)
    {
        IEnumerable<(BilledMachine, string?)> machines =
            design.Bill.Lines.Where(line => line.Kind == BillKind.Machine).Select(line => (line.Machine, (string?)OrderTables.Named(line)));
        Chart map = DeploymentMap.Of(design.Experiment, design.Trial is { } trial ? AtHorizon(trial) : null, "Where it runs", machines);
        return !OrderWords.Machines(design.Bill).Any() ? map
            : map with { Notes = [.. map.Notes, "The memory of a machine is shown without the part that its system needs."] };
    }

    /// <summary>The run with the memory that the rest of the page states.</summary>
    private static RunResult AtHorizon(DesignTrial trial)
    {
        RunResult run = trial.Result;
        ContainerFigures[] grown = [.. run.Containers.Select(c => c with { MemoryPeak = (long)OrderWords.MemoryUsed(trial, c) })];
        static long Sum(IEnumerable<ContainerFigures> all, HostFigures host) => all.Where(c => c.Host == host.Id).Sum(c => c.MemoryPeak);
        HostFigures Grown(HostFigures host) => host with { MemoryPeak = host.MemoryPeak + Sum(grown, host) - Sum(run.Containers, host) };
        return run with { Containers = grown, Hosts = [.. run.Hosts.Select(Grown)] };
    }

    /// <summary>The tables beside the bill; none is empty.</summary>
    private static IEnumerable<ReportTable> Tables(PlanAnswer answer, Order order)
    {
        ReportTable[] tables =
        [
            OrderTables.Alternatives(order), OrderTables.Of(OrderTables.Changes(answer, order.Design)),
            OrderTables.Organisations(order.Design), Listed(order.Design.Bill), Guesses(order.Design),
        ];
        return tables.Where(table => table.Rows.Count > 0);
    }

    private static ReportTable Listed(Bill bill) => new("listed", "What was read from the list", bill.Source,
        [new("About", ColumnKind.Head), new("As read")],
        [.. OrderWords.Machines(bill).Select(type => new[] { type.Name, type.Figures }),
         .. bill.Notes.Select(note => new[] { "note", note })]);

    private static ReportTable Guesses(Plan design) => new("guesses", "What the list does not say", "The random samples cover these ranges",
        [new("Figure", ColumnKind.Head), new("Guess", ColumnKind.Number), new("Range", ColumnKind.Number)],
        [.. design.Ranges.Where(range => range.IsGuess).DistinctBy(range => (range.Subject, range.Value))
            .Select(range => new[] { range.Subject, range.Value, NumberFormat.Range(range.Low, range.High) })]);

    private static Section Columns(params IEnumerable<Block> blocks) => new(blocks) { Css = "columns order" };

    private static Fact[] Said(Fact[] facts) => [.. facts.Where(fact => fact.Text.Length > 0)];

    private static Fact[] Conditions(Order order) => Said(
    [
        new("margin", OrderWords.Margin(order)), new("losses", OrderWords.Losses(order.Design)),
        new("only for", OrderWords.Assumed(order.Design)), new("gives up", string.Join("; ", order.Design.GivesUp)),
    ]);
}
