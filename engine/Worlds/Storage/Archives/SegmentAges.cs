namespace Aurigraph.Storage.Archives;

/// <summary>How long the full segments of an archive have been kept. Only the time for which the node ran counts, so no setting of the
/// machine's clock makes a segment older. Pure and immutable.</summary>
/// <param name="Marks">Each says that a segment and all before it have at least an age. Segments rise, and ages fall.</param>
internal sealed record SegmentAges(IReadOnlyList<(long Segment, TimeSpan Age)> Marks)
{
    /// <summary>Marks are dropped while no age becomes too low by more than one part in so many. About 2,000 remain after a year.</summary>
    private const int Precision = 100;

    /// <summary>The ages of an archive without a full segment.</summary>
    public static SegmentAges None { get; } = new([]);

    /// <summary>Takes ages from times that the operator has confirmed. A segment is as old as it was at the last write.</summary>
    /// <param name="written">Some segments, oldest first, with the times of their files.</param>
    /// <param name="lastWrite">The time of the last write, or the present if that is earlier.</param>
    public static SegmentAges Estimated(IEnumerable<(long Segment, DateTime At)> written, DateTime lastWrite)
    {
        List<(long Segment, TimeSpan Age)> marks = [];
        long ticks = long.MaxValue;
        foreach ((long segment, DateTime at) in written)
        {
            ticks = Math.Clamp((lastWrite - at).Ticks, 0, ticks);
            marks.Add((segment, new TimeSpan(ticks)));
        }
        return new SegmentAges(marks);
    }

    /// <summary>The last segment that has at least an age; 0 if there is none.</summary>
    public long LastOf(TimeSpan age) => Marks.LastOrDefault(mark => mark.Age >= age).Segment;

    /// <summary>The ages after some more time.</summary>
    /// <param name="passed">The time; not negative.</param>
    /// <param name="first">The oldest segment that still exists.</param>
    /// <param name="lastFull">The last segment that takes no more records.</param>
    public SegmentAges After(TimeSpan passed, long first, long lastFull)
    {
        List<(long Segment, TimeSpan Age)> marks = [];
        foreach ((long segment, TimeSpan before) in Marks.Where(mark => mark.Segment >= first))
        {
            TimeSpan age = before + passed;
            if (marks is [.., var older, _] && older.Age - age <= age / Precision)
                marks.RemoveAt(marks.Count - 1);
            marks.Add((segment, age));
        }
        if (lastFull >= first && (marks.Count == 0 || lastFull > marks[^1].Segment))
            marks.Add((lastFull, TimeSpan.Zero));
        return new SegmentAges(marks);
    }
}
