using Aurigraph.Reports.Page;

namespace Aurigraph.Reports.Capacity.Page;

/// <summary>Places labels above the ends of lines, as close to them as possible without overlap, in as few rows (lanes) as
/// possible.</summary>
internal static class EndLabels
{
    /// <summary>A label to place.</summary>
    /// <param name="Middle">Preferred horizontal middle.</param>
    /// <param name="Width">Width including some space.</param>
    public readonly record struct PreferredLabel(double Middle, double Width);

    /// <summary>The label for the name of a series whose line ends at a horizontal coordinate.</summary>
    public static PreferredLabel Of(string name, double end) => new(end, SvgCanvas.TextWidth(name, 12.4) + 10);

    /// <summary>Returns lane (0 is closest to the plot) and middle of each label, in the order of the wishes.</summary>
    public static (int Lane, double Middle)[] Place(IReadOnlyList<PreferredLabel> wishes, double left, double right, int lanesMax)
    {
        double room = Math.Max(1, right - left);
        int lanes = Math.Clamp((int)Math.Ceiling(wishes.Sum(w => w.Width) / room), 1, Math.Max(1, lanesMax));
        (int Lane, double Middle)[] placed = new (int, double)[wishes.Count];
        int[] order = [.. Enumerable.Range(0, wishes.Count).OrderBy(i => wishes[i].Middle)];
        for (int lane = 0; lane < lanes; lane++)
        {
            int[] members = [.. order.Where((_, position) => position % lanes == lane)];
            double[] middles = Spread([.. members.Select(i => wishes[i])], left, right);
            for (int i = 0; i < members.Length; i++)
                placed[members[i]] = (lane, middles[i]);
        }
        return placed;
    }

    // Moves labels to the right until they do not overlap, then back from the right end.
    private static double[] Spread(PreferredLabel[] wishes, double left, double right)
    {
        double[] middles = new double[wishes.Length];
        double free = left;
        for (int i = 0; i < wishes.Length; i++)
        {
            middles[i] = Math.Max(wishes[i].Middle, free + wishes[i].Width / 2);
            free = middles[i] + wishes[i].Width / 2;
        }
        double end = right;
        for (int i = wishes.Length - 1; i >= 0; i--)
        {
            middles[i] = Math.Min(middles[i], end - wishes[i].Width / 2);
            end = middles[i] - wishes[i].Width / 2;
        }
        return middles;
    }
}
