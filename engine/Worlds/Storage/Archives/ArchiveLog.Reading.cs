using Aurigraph.Storage.Segments;

namespace Aurigraph.Storage.Archives;

/// <content>Finds records in the segments of a span. Each member throws <see cref="CorruptStoreException"/> if what it reads is damaged,
/// and <see cref="IOException"/> if a segment has been deleted since.</content>
internal sealed partial class ArchiveLog
{
    /// <summary>Reads from a segment.</summary>
    public T With<T>(long number, Func<Segment, T> read)
    {
        Segment segment = _log!.Pin(number);
        try
        {
            return read(segment);
        }
        finally
        {
            _log.Unpin(segment);
        }
    }

    /// <summary>Reads the record at an offset of a segment.</summary>
    public ArchiveRecord RecordAt(long number, long offset) => With(number, segment => ArchiveRecord.At(segment, offset));

    /// <summary>Where the records of a segment end that another one follows.</summary>
    public long EndOf(long number) => With(number + 1, next => SegmentFolder.HeaderOf(next.File, next.Path, next.Number)?.PreviousEnd
        ?? throw new CorruptStoreException(next.Path, 0, "the header of the segment is damaged"));

    /// <summary>The last record of a span up to an index, or else its first. Bisects the segments, and then walks through one.</summary>
    public ArchiveRecord Find(ArchiveSpan span, long index)
    {
        if (index <= span.First)
            return RecordAt(span.Segment, span.Offset);
        long low = span.Segment;
        for (long high = span.LastSegment; low < high;)
        {
            long middle = (low + high + 1) / 2;
            (low, high) = RecordAt(middle, SegmentHeader.Size).Index <= index ? (middle, high) : (low, middle - 1);
        }
        long end = low < span.LastSegment ? EndOf(low) : long.MaxValue;
        return With(low, segment =>
        {
            var found = ArchiveRecord.At(segment, low == span.Segment ? span.Offset : SegmentHeader.Size);
            while (found.Index < Math.Min(index, span.Last) && found.End < end && ArchiveRecord.At(segment, found.End) is var next
                && next.Index <= index)
                found = next;
            return found;
        });
    }

    /// <summary>The part of a span that begins with one of its segments.</summary>
    private ArchiveSpan From(ArchiveSpan span, long segment)
    {
        if (segment == span.Segment)
            return span;
        ArchiveRecord first = RecordAt(segment, SegmentHeader.Size);
        return span with { Segment = segment, Offset = SegmentHeader.Size, First = first.Index, Before = first.Link?.Before };
    }

    /// <summary>The part of a span that ends with one of its segments.</summary>
    private ArchiveSpan UpTo(ArchiveSpan span, long segment)
    {
        if (segment == span.LastSegment)
            return span;
        var records = new SpanBuilder(_number);
        SegmentFolder.ReadSegment(_folder, _log!.Numbers, segment, new ArchiveRecords(records), []);
        return span with { LastSegment = segment, Last = records.Reached.Index, After = records.Reached.Hash };
    }
}
