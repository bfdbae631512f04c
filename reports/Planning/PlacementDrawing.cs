using Aurigraph.Capacity.Orders;
using Aurigraph.Reports.Charts;
using Aurigraph.Reports.Page;
using Aurigraph.Units;

namespace Aurigraph.Reports.Planning;

/// <summary>Draws the machines of a bill, in a column for each organisation and zone.</summary>
internal static class PlacementDrawing
{
    private const int Gap = 8;
    private const int TitleHeight = 38;
    private const int LineHeight = 15;

    public static Chart Of(Bill bill) => new("Where it runs", "machines by organisation and zone", narrow => Draw(bill, narrow));

    private static SvgCanvas Draw(Bill bill, bool narrow)
    {
        Site[] sites =
        [
            .. bill.Lines.Where(line => line.Kind == BillKind.Machine).GroupBy(line => NamesOf(line.Machine))
                .Select(site => new Site(site.Key.Title, site.Key.Detail, [.. site.GroupBy(l => (l.Item, l.Machine.Runs)).Select(BoxOf)])),
        ];
        (int width, int columns) = (narrow ? 368 : 584, Math.Min(sites.Length, narrow ? 2 : 3));
        Site[][] rows = [.. sites.Chunk(columns)];
        var canvas = new SvgCanvas(narrow ? "narrow" : "wide", width, rows.Sum(row => row.Max(site => site.Height) + Gap),
            string.Join("; ", sites.Select(site => $"{site.Title}: {string.Join(", ", site.Boxes.Select(b => b.Runs))}")));
        double step = (double)(width + Gap) / columns, top = 0;
        foreach (Site[] row in rows)
        {
            int height = row.Max(site => site.Height);
            foreach ((int column, Site site) in row.Index())
            {
                canvas.Rectangle("site", column * step, top, step - Gap, height);
                Draw(canvas, site, (column * step) + Gap, top, step - (3 * Gap));
            }
            top += height + Gap;
        }
        return canvas;
    }

    private static void Draw(SvgCanvas canvas, Site site, double left, double top, double width)
    {
        int fitting = (int)((width - Gap) / SvgCanvas.TextWidth("x", 10));
        string Cut(string text) => text.Length <= fitting ? text : $"{text[..(fitting - 1)]}…";
        canvas.Text("strong", left, top + 17, Cut(site.Title));
        canvas.Text("small", left, top + 17 + LineHeight, Cut(site.Detail));
        foreach ((int index, Machines box) in site.Boxes.Index())
        {
            double y = top + TitleHeight + (index * (Machines.Height + (Gap / 2)));
            canvas.Rectangle("machine", left, y, width, Machines.Height);
            canvas.Group(box.Css, () => canvas.Rectangle("fill", left, y, 3, Machines.Height));
            canvas.Text("", left + Gap, y + LineHeight, Cut(box.Runs));
            canvas.Text("small", left + Gap, y + (2 * LineHeight) - 1, Cut(box.Type));
        }
    }

    private static (string Title, string Detail) NamesOf(BilledMachine machine)
    {
        string[] names = [.. new[] { machine.Organisation, machine.Region, machine.Zone }.OfType<string>()];
        return names.Length == 0 ? ("any site", "no zone is stated") : (names[0], string.Join(", ", names.Skip(1)));
    }

    private static Machines BoxOf(IGrouping<(string Item, string Runs), BillLine> alike)
    {
        string css = alike.First().Machine.Containers.Min(c => (NodeRole?)c.Role) switch
        {
            NodeRole.Validator => "b",
            NodeRole.Business => "a",
            NodeRole.Slim => "c",
            _ => "rest",
        };
        return new Machines($"{alike.Count()} x {alike.Key.Item}", alike.Key.Runs, css);
    }

    private sealed record Machines(string Type, string Runs, string Css)
    {
        public const int Height = (2 * LineHeight) + 5;
    }

    private sealed record Site(string Title, string Detail, Machines[] Boxes)
    {
        public int Height => TitleHeight + (Boxes.Length * (Machines.Height + (Gap / 2))) + (Gap / 2);
    }
}
