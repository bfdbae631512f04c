using Aurigraph.Units;

namespace Aurigraph.Reports.Maps;

/// <summary>What a box of a map stands for.</summary>
internal enum MapLevel
{
    Site,
    Host,
    Container,
}

/// <summary>A box of a map: a site, a host or a container, or several equal ones.</summary>
/// <param name="Level">What it stands for.</param>
/// <param name="Kind">What equal parts have in common, such as the type of a machine.</param>
/// <param name="Names">The names of all that it stands for, in the whole deployment.</param>
internal sealed record MapPart(MapLevel Level, string Kind, IReadOnlyList<string> Names)
{
    /// <summary>How many there are in each of the parts around it; at least 1.</summary>
    public int Count { get; private init; } = 1;

    /// <summary>What each of them runs, in words; empty for a site.</summary>
    public string Runs { get; init; } = "";

    /// <summary>The role of a container and the number of its nodes; null for other parts.</summary>
    public (NodeRole Role, int Count)? Nodes { get; init; }

    /// <summary>Its own resources. A container lacks those that it takes from its host.</summary>
    public IReadOnlyList<MapMeter> Meters { get; init; } = [];

    /// <summary>The parts in each of them.</summary>
    public IReadOnlyList<MapPart> Inside { get; init; } = [];

    /// <summary>The highest share of its own resources; 0 without a measurement.</summary>
    public double Use => Meters.Max(meter => meter.Share) ?? 0;

    /// <summary>It and all parts in it, the outer ones first.</summary>
    public IEnumerable<MapPart> WithInner() => Inside.SelectMany(part => part.WithInner()).Prepend(this);

    /// <summary>Joins the parts that differ only in their names and their use.</summary>
    public static IReadOnlyList<MapPart> Grouped(IEnumerable<MapPart> parts) =>
    [
        .. parts.GroupBy(part => part.Shape(), StringComparer.Ordinal)
            .Select(equal => Merged([.. equal]) with { Count = equal.Sum(part => part.Count) }),
    ];

    private static MapPart Merged(MapPart[] equal) => equal[0] with
    {
        Names = [.. equal.SelectMany(part => part.Names)],
        Meters = [.. equal.SelectMany(part => part.Meters).GroupBy(meter => meter.Resource).Select(same => MapMeter.Merged([.. same]))],
        Inside =
        [
            .. equal.SelectMany(part => part.Inside).GroupBy(inner => inner.Shape(), StringComparer.Ordinal)
                .Select(same => Merged([.. same])),
        ],
    };

    private string Shape()
    {
        IEnumerable<string> sizes = Meters.Select(meter => $"{meter.Resource} {meter.Size}");
        IEnumerable<string> inside = Inside.Select(part => $"{part.Count} {part.Shape()}").Order(StringComparer.Ordinal);
        return $"{Level} {Kind} {Runs} ({string.Join(", ", sizes)}) [{string.Join(", ", inside)}]";
    }
}
