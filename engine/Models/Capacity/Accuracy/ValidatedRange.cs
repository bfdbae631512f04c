using Aurigraph.Units;

namespace Aurigraph.Capacity.Accuracy;

/// <summary>The sizes of the designs whose projections were compared with live runs.</summary>
/// <param name="Least">The lowest value of each figure.</param>
/// <param name="Most">The highest value of each figure.</param>
public sealed record ValidatedRange(DesignSize Least, DesignSize Most)
{
    /// <summary>A figure is far outside if it is beyond an end of the range by more than this factor.</summary>
    private const double Far = 2;

    /// <summary>The range of designs; null if there is none.</summary>
    public static ValidatedRange? Of(IReadOnlyList<DesignSize> sizes) => sizes.Count == 0 ? null : new ValidatedRange(
        new DesignSize(sizes.Min(s => s.Nodes), sizes.Min(s => s.Tps), sizes.Min(s => s.BatchTransactions)),
        new DesignSize(sizes.Max(s => s.Nodes), sizes.Max(s => s.Tps), sizes.Max(s => s.BatchTransactions)));

    /// <summary>Whether so many nodes are far above the range.</summary>
    public bool IsFarAbove(double nodes) => nodes > Most.Nodes * Far;

    /// <summary>Names what is far outside, such as "51 nodes (validated: 2 nodes to 12 nodes)"; null if nothing is.</summary>
    /// <param name="size">The size of a design.</param>
    /// <param name="scaleModelNodes">The most nodes of a scale model that was validated; 0 if none was.</param>
    public string? Outside(DesignSize size, double scaleModelNodes = 0)
    {
        IEnumerable<string> Check(Func<DesignSize, double> figure, Func<double, string> format) =>
            figure(size) > figure(Most) * Far || figure(size) < figure(Least) / Far
                ? [$"{format(figure(size))} (validated: {NumberFormat.Range(format(figure(Least)), format(figure(Most)))})"] : [];
        bool isScaled = IsFarAbove(size.Nodes) && size.Nodes <= scaleModelNodes;
        string[] far =
        [
            .. isScaled ? [] : Check(s => s.Nodes, nodes => Counted.Of((long)nodes, "node")),
            .. Check(s => s.Tps, tps => $"{NumberFormat.Short(tps)} TPS"),
            .. Check(s => s.BatchTransactions, count => $"{NumberFormat.Count(count)} per batch"),
        ];
        return far.Length == 0 ? null : string.Join(", ", far);
    }
}
