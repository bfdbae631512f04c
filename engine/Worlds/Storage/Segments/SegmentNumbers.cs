using System.Globalization;

namespace Aurigraph.Storage.Segments;

/// <summary>A set of segment numbers. It is kept as ranges, so it stays small however long a log is. Immutable.</summary>
/// <param name="ranges">The ranges, ascending. They neither overlap nor touch.</param>
internal sealed class SegmentNumbers(IReadOnlyList<(long First, long Last)> ranges)
{
    private static readonly int NameLength = Segment.NameOf(1).Length;

    /// <summary>The empty set.</summary>
    public static SegmentNumbers None { get; } = new([]);

    /// <summary>The ranges, ascending.</summary>
    public IReadOnlyList<(long First, long Last)> Ranges => ranges;

    /// <summary>The lowest number; 0 if there is none.</summary>
    public long First => ranges.Count == 0 ? 0 : ranges[0].First;

    /// <summary>The highest number; 0 if there is none.</summary>
    public long Last => ranges.Count == 0 ? 0 : ranges[^1].Last;

    /// <summary>How many numbers there are.</summary>
    public long Count => ranges.Sum(range => range.Last - range.First + 1);

    /// <summary>Lists the segments in a folder, which may be missing. Reads only their names.</summary>
    public static SegmentNumbers In(StorePath folder)
    {
        List<long> numbers = [.. folder.Names().Select(name => NumberOf(name))];
        numbers.Sort();
        List<(long First, long Last)> found = [];
        foreach (long number in numbers)
        {
            if (number > 0)
                Append(found, number);
        }
        return new SegmentNumbers(found);
    }

    /// <summary>Whether the set has a number.</summary>
    public bool Contains(long number) => ranges.Any(range => range.First <= number && number <= range.Last);

    /// <summary>The numbers from one to another, both included.</summary>
    public SegmentNumbers Within(long first, long last) =>
        new([.. ranges.Select(r => (First: Math.Max(r.First, first), Last: Math.Min(r.Last, last))).Where(r => r.First <= r.Last)]);

    /// <summary>The numbers that another set lacks.</summary>
    public SegmentNumbers Except(SegmentNumbers other)
    {
        List<(long First, long Last)> left = [];
        long from = 0;
        foreach ((long first, long last) in other.Ranges)
        {
            left.AddRange(Within(from, first - 1).Ranges);
            from = last + 1;
        }
        return new SegmentNumbers([.. left, .. Within(from, long.MaxValue).Ranges]);
    }

    /// <summary>Adds a number above <see cref="Last"/>.</summary>
    public SegmentNumbers With(long number)
    {
        List<(long First, long Last)> more = [.. ranges];
        Append(more, number);
        return new SegmentNumbers(more);
    }

    /// <summary>The numbers, lowest first.</summary>
    public IEnumerable<long> Ascending()
    {
        foreach ((long first, long last) in ranges)
        {
            for (long number = first; number <= last; number++)
                yield return number;
        }
    }

    private static void Append(List<(long First, long Last)> to, long number)
    {
        if (to.Count > 0 && to[^1].Last == number - 1)
            to[^1] = (to[^1].First, number);
        else
            to.Add((number, number));
    }

    /// <summary>The number in the name of a segment; 0 for any other name.</summary>
    private static long NumberOf(ReadOnlySpan<char> name) =>
        name.Length == NameLength && name.EndsWith(Segment.Extension, StringComparison.Ordinal)
        && long.TryParse(name[..^Segment.Extension.Length], NumberStyles.None, CultureInfo.InvariantCulture, out long number) ? number : 0;
}
