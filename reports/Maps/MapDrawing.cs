using Aurigraph.Reports.Page;
using Aurigraph.Reports.Text;
using Aurigraph.Units;

namespace Aurigraph.Reports.Maps;

/// <summary>Draws the parts of a map as boxes in boxes. The meters of all boxes stand in four columns: beside the words on a wide page,
/// and below them on a narrow one.</summary>
internal sealed class MapDrawing
{
    private const int Padding = 7;
    private const int Gap = 5;
    private const int LineHeight = 15;
    private const int HeaderHeight = 20;
    private const int MeterHeight = 37;
    private const int MetersApart = 8;
    private const int LinesMax = 4;
    private const int NamesMax = 6;
    private const int DotsMax = 12;
    private const int DotsApart = 9;

    private static readonly MapResource[] Columns = Enum.GetValues<MapResource>();

    private readonly bool _isNarrow;
    private readonly int _width;
    private readonly double _columnWidth;

    private MapDrawing(bool isNarrow) => (_isNarrow, _width, _columnWidth) = isNarrow ? (true, 368, 83) : (false, 584, 90);

    /// <summary>The columns end inside the innermost of three boxes.</summary>
    private double ColumnsLeft => _width - (3 * Padding) + MetersApart - (Columns.Length * _columnWidth);

    /// <summary>Returns the drawing of some sites.</summary>
    public static SvgCanvas Draw(IReadOnlyList<MapPart> sites, bool narrow)
    {
        MapDrawing drawing = new(narrow);
        Box[] boxes = [.. sites.Select(site => drawing.Layout(site, left: 0))];
        SvgCanvas canvas = new(narrow ? "narrow map" : "wide map", drawing._width, HeaderHeight + boxes.Sum(box => box.Height + Gap),
            string.Join(". ", sites.SelectMany(site => site.WithInner()).Select(Spoken)) + ".");
        foreach (MapResource column in Columns)
            canvas.Text("small", drawing.LeftOf(column), 13, NounOf(column));
        drawing.Draw(canvas, boxes, HeaderHeight);
        return canvas;
    }

    /// <summary>What a map calls a resource.</summary>
    public static string NounOf(MapResource resource) => resource == MapResource.Nic ? "NIC" : resource.ToString().ToLowerInvariant();

    /// <summary>A part for those who cannot see the drawing.</summary>
    private static string Spoken(MapPart part)
    {
        IEnumerable<string> meters = part.Meters.Select(meter => $"{NounOf(meter.Resource)}: {meter.Size} {Reading(meter)}".TrimEnd());
        return string.Join("; ", meters.Prepend(part.Runs).Prepend(Title(part)).Where(words => words.Length > 0));
    }

    private static string Title(MapPart part)
    {
        string counted = part.Count == 1 ? part.Kind : $"{NumberFormat.Count(part.Count)} × {part.Kind}";
        string names = part.Names.Count <= NamesMax ? string.Join(", ", part.Names)
            : $"{string.Join(", ", part.Names.Take(NamesMax - 1))} and {NumberFormat.Count(part.Names.Count - NamesMax + 1)} more";
        return part switch
        {
            { Level: MapLevel.Container } or { Names: [] } => counted,
            { Level: MapLevel.Site, Count: 1 } => names,
            { Level: MapLevel.Site } => $"In each of {Counted.Of(part.Count, "site")}: {names}",
            _ => $"{counted}: {names}",
        };
    }

    private static string Reading(MapMeter meter) =>
        meter.Share is not { } share ? "" : (meter.FullIn.Count > 0 ? "full, " : "") + NumberFormat.Percent(share);

    /// <summary>Breaks a text into lines of a width in pixels, and cuts what still does not fit.</summary>
    private static string[] Lines(string text, double width)
    {
        int fitting = (int)(width / SvgCanvas.TextWidth("x"));
        IReadOnlyList<string> lines = Paragraph.Wrap(text, fitting);
        IEnumerable<string> kept = lines.Count <= LinesMax ? lines
            : lines.Take(LinesMax - 1).Append(string.Join(' ', lines.Skip(LinesMax - 1)));
        return [.. kept.Select(line => line.Length <= fitting ? line : $"{line[..(fitting - 1)]}…")];
    }

    private double LeftOf(MapResource column) => ColumnsLeft + ((int)column * _columnWidth);

    private Box Layout(MapPart part, double left)
    {
        double whole = _width - (2 * (left + Padding)), beside = ColumnsLeft - left - Padding;
        bool isBeside = !_isNarrow && part.Meters.Count > 0;
        string[] title = Lines(Title(part), whole), runs = Lines(part.Runs, isBeside ? beside : whole);
        int titleEnd = Gap + (title.Length * LineHeight), runsEnd = titleEnd + (runs.Length * LineHeight);
        int metersTop = !isBeside ? runsEnd + 2 : SvgCanvas.TextWidth(Title(part)) <= beside ? Gap : titleEnd + 2;
        int wordsEnd = runsEnd + (isBeside && part.Nodes is not null ? DotsApart + 2 : 0);
        int metersHeight = part.Meters.Any(meter => meter.Share is not null) ? MeterHeight : LineHeight;
        int ownHeight = Gap + (part.Meters.Count == 0 ? wordsEnd : Math.Max(wordsEnd, metersTop + metersHeight));
        return new Box(part, left, title, runs, metersTop, ownHeight, [.. part.Inside.Select(inner => Layout(inner, left + Padding))]);
    }

    private void Draw(SvgCanvas canvas, Box[] boxes, double top)
    {
        foreach (Box box in boxes)
        {
            canvas.Rectangle($"{box.Part.Level.ToString().ToLowerInvariant()}-box", box.Left, top, _width - (2 * box.Left), box.Height);
            DrawWords(canvas, box, top);
            if (box.Part.Meters.Count > 0)
                DrawMeters(canvas, box.Part, top + box.MetersTop);
            Draw(canvas, box.Inside, top + box.OwnHeight);
            top += box.Height + Gap;
        }
    }

    private void DrawWords(SvgCanvas canvas, Box box, double top)
    {
        double left = box.Left + Padding, baseline = top + Gap + 11;
        foreach ((int index, string line) in box.Title.Concat(box.Runs).Index())
            canvas.Text(index < box.Title.Length ? "strong" : "", left, baseline + (index * LineHeight), line);
        if (box.Part.Nodes is not (NodeRole role, int nodes))
            return;
        int dots = Math.Min(nodes, DotsMax);
        (double x, double y) = _isNarrow ? (_width - left - ((dots + 1) * DotsApart), baseline - 4)
            : (left, baseline + ((box.Title.Length + box.Runs.Length) * LineHeight) - 5);
        for (int dot = 0; dot < dots; dot++)
            canvas.Circle($"{role.ToString().ToLowerInvariant()}-node", x + 3.5 + (dot * DotsApart), y, 3.5);
        if (nodes > dots)
            canvas.Text("small", x + (dots * DotsApart), y + 3, "…");
    }

    private void DrawMeters(SvgCanvas canvas, MapPart part, double top)
    {
        foreach (MapResource column in Columns)
        {
            double left = LeftOf(column);
            MapMeter? meter = part.Meters.FirstOrDefault(own => own.Resource == column);
            canvas.Text(meter is null ? "small" : "size", left, top + 11, meter?.Size ?? "the host’s");
            if (meter is { Share: { } share })
                DrawUse(canvas, meter, share, left, top + LineHeight);
        }
    }

    /// <summary>A full resource has a sign and a word besides its colour.</summary>
    private void DrawUse(SvgCanvas canvas, MapMeter meter, double share, double left, double top)
    {
        bool isFull = meter.FullIn.Count > 0;
        double width = _columnWidth - MetersApart, baseline = top + 19;
        canvas.Rectangle("track", left, top, width, 6);
        canvas.Rectangle(isFull ? "full" : "f1", left, top, width * Math.Min(1, share), 6);
        if (isFull)
            canvas.Polygon("full", [(left, baseline), (left + 9, baseline), (left + 4.5, baseline - 9)]);
        canvas.Text(isFull ? "size full" : "size", isFull ? left + 12 : left, baseline, Reading(meter));
    }

    /// <summary>A part with its lines and its measures, in pixels from the left of the drawing and from its own top.</summary>
    private sealed record Box(MapPart Part, double Left, string[] Title, string[] Runs, int MetersTop, int OwnHeight, Box[] Inside)
    {
        public int Height => OwnHeight + Inside.Sum(box => box.Height + Gap) + (Inside.Length > 0 ? Padding - Gap : 0);
    }
}
