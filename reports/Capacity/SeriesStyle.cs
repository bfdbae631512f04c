using Aurigraph.Reports.Capacity.Wording;

namespace Aurigraph.Reports.Capacity;

/// <summary>How a scenario is drawn. Scenarios differ in colour, dash and marker.</summary>
/// <param name="Css">Class in the style sheet.</param>
/// <param name="Marker">Shape of its markers.</param>
internal sealed record SeriesStyle(string Css, SeriesMarker Marker)
{
    private static readonly SeriesStyle[] All =
    [
        new("b", SeriesMarker.Diamond), new("a", SeriesMarker.Square), new("c", SeriesMarker.Triangle), new("base", SeriesMarker.Circle),
        new("d", SeriesMarker.TriangleDown), new("e", SeriesMarker.Pentagon), new("f", SeriesMarker.Cross),
        new("g", SeriesMarker.Bar),
    ];

    /// <summary>Assigns a style to each name. The baseline and Options A, B and C have the same style in every report. The others get the
    /// remaining styles, which repeat after eight.</summary>
    public static IReadOnlyList<SeriesStyle> Assign(IReadOnlyList<string> names)
    {
        var assigned = new SeriesStyle?[names.Count];
        List<SeriesStyle> free = [.. All];
        for (int i = 0; i < names.Count; i++)
        {
            string family = ScenarioLabel.Family(names[i]);
            string css = family == "baseline" ? "base" : family is "option-a" or "option-b" or "option-c" ? family[^1..] : "";
            assigned[i] = free.Find(s => s.Css == css);
            if (assigned[i] is { } style)
                free.Remove(style);
        }
        for (int i = 0; i < names.Count; i++)
        {
            if (assigned[i] is not null)
                continue;
            if (free.Count == 0)
                free.AddRange(All);
            assigned[i] = free[0];
            free.RemoveAt(0);
        }
        return [.. assigned.Select(s => s!)];
    }
}

/// <summary>Shapes of markers.</summary>
internal enum SeriesMarker
{
    Circle,

    Square,

    /// <summary>A square standing on a corner.</summary>
    Diamond,

    /// <summary>A triangle that points up.</summary>
    Triangle,

    /// <summary>A triangle that points down.</summary>
    TriangleDown,

    Pentagon,

    /// <summary>An upright cross.</summary>
    Cross,

    /// <summary>A vertical bar.</summary>
    Bar,
}
