using Aurigraph.Capacity.Orders;
using Aurigraph.Capacity.Planning;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Tables;
using Aurigraph.Units;

namespace Aurigraph.Reports.Planning;

/// <summary>The recommendation on the first screen of a terminal, and on the page.</summary>
internal static class OrderReport
{
    private const int BillRowsMin = 5;

    /// <summary>The bill and its conditions. The bill gets the lines that they leave, and then they give way from the end.</summary>
    public static IEnumerable<Block> InTerminal(PlanAnswer answer, Order order, int linesMax)
    {
        (Plan design, Bill bill) = (order.Design, order.Design.Bill);
        Fact[] facts = Said(
        [
            new("total", $"{OrderWords.Total(bill)}: {OrderWords.Split(bill)}; {bill.Source}"),
            new("not priced", string.Join(", ", bill.Unpriced)),
            new("who pays", string.Join(", ", OrderTables.Payers(bill).Select(p => $"{p.Name} {NumberFormat.Count(p.Price)}"))),
            .. Conditions(order),
            new("otherwise",
                string.Join("; ", order.Releases.Concat(order.Choices).Select(o => $"{o.Change} {OrderWords.Price(o, bill)}"))),
            new("no margin", SmallestChange(answer)),
            new("gives up", string.Join("; ", design.GivesUp)),
        ]);
        ReportTable table = OrderTables.Bill(bill, Math.Max(BillRowsMin, linesMax - facts.Length));
        yield return table with { Columns = [.. table.Columns.Select(column => column with { Name = "" })] };
        yield return Facts.OfSummary(facts.Take(linesMax - table.Rows.Count));
    }

    public static IEnumerable<Block> OnPage(PlanAnswer answer, Order order)
    {
        (Plan design, Bill bill) = (order.Design, order.Design.Bill);
        ReportTable table = OrderTables.Bill(bill);
        table = table with
        {
            Finding = "The bill",
            Drawn = $"{bill.Source}; the target day and night",
            Rows = [.. table.Rows, ["Total", "", OrderWords.Split(bill), NumberFormat.Count(bill.Total)]],
            Note = $"Not priced: {string.Join(", ", bill.Unpriced)}.",
        };
        var risks = new Facts(Said([.. Conditions(order), new("gives up", string.Join("; ", design.GivesUp))]));
        yield return Columns(new Box(table), new Box(new Heading("What could go wrong"), risks));
        yield return Columns(Figure.Of(PlacementDrawing.Of(bill)), Figure.Of(PriceDrawing.Of(order)));
        yield return Columns(Tables(answer, order).Select(more => new Box(more)));
    }

    /// <summary>The tables beside the bill; none is empty.</summary>
    public static IEnumerable<ReportTable> Tables(PlanAnswer answer, Order order)
    {
        ReportTable[] tables =
        [
            OrderTables.Of(OrderTables.Changes(answer.Scenario, order.Design)), OrderTables.Alternatives(order),
            OrderTables.Organisations(order.Design), Guesses(order.Design),
        ];
        return tables.Where(table => table.Rows.Count > 0);
    }

    private static string SmallestChange(PlanAnswer answer)
    {
        if (answer.Designs is not [var first, ..] || !first.Aims.Contains(PlanAim.SmallestChange))
            return "";
        string changed = first.Changes.Count == 0 ? "as it is" : $"after {Counted.Of(first.Changes.Count, "change")}";
        return $"{answer.Scenario.Name} {changed}, for {OrderWords.Total(first.Bill)}; --details has that and other designs";
    }

    private static ReportTable Guesses(Plan design) => new("guesses", "What the list does not say", "The random samples cover these ranges",
        [new("Figure", ColumnKind.Head), new("Guess", ColumnKind.Number), new("Range", ColumnKind.Number)],
        [.. design.Ranges.Where(range => range.IsGuess).DistinctBy(range => (range.Subject, range.Value))
            .Select(range => new[] { range.Subject, range.Value, NumberFormat.Range(range.Low, range.High) })]);

    private static Section Columns(params IEnumerable<Block> blocks) => new(blocks) { Css = "columns order" };

    private static Fact[] Said(Fact[] facts) => [.. facts.Where(fact => fact.Text.Length > 0)];

    private static Fact[] Conditions(Order order) =>
    [
        new("margin", OrderWords.Margin(order)), new("limit", OrderWords.Limit(order)), new("simulation", OrderWords.Simulation(order)),
        new("losses", OrderWords.Losses(order.Design)), new("only for", OrderWords.Assumed(order.Design)),
        new("guessed", OrderWords.Guessed(order.Design)), new("untested", OrderWords.Untested(order.Design)),
    ];
}
