using Aurigraph.Consensus.Log;
using Aurigraph.Ordering.Batches;
using Aurigraph.Storage.Archives;
using static Aurigraph.Simulation.Exercises.BrokenContractException;

namespace Aurigraph.Simulation.Exercises;

/// <summary>Which entries of a history an archive holds. It shares no code with the archive.</summary>
/// <param name="history">The history.</param>
internal sealed class PlainArchive(DrawnHistory history)
{
    private readonly SortedSet<long> _held = [];
    private readonly HashSet<long> _withoutLink = [];

    /// <summary>The indexes of the entries, in their order.</summary>
    public IReadOnlyCollection<long> Held => _held;

    /// <summary>The last index that the retention has deleted; 0 if there is none.</summary>
    public long Expired { get; private set; }

    /// <summary>Whether it has ever had an entry without a link.</summary>
    public bool LacksLinks => _withoutLink.Count > 0;

    /// <summary>Adds entries, with or without their links.</summary>
    public void Add(IEnumerable<long> indexes, bool haveLinks)
    {
        foreach (long index in indexes.Where(index => index > Expired))
        {
            _held.Add(index);
            if (!haveLinks)
                _withoutLink.Add(index);
        }
    }

    /// <summary>Loses all other entries.</summary>
    public void Keep(IEnumerable<long> indexes) => _held.IntersectWith(indexes);

    /// <summary>Gives up the entries up to an index, with the gaps among them.</summary>
    /// <param name="deleted">The highest index in the segments that were deleted.</param>
    /// <param name="claimed">Where the archive says that it begins. That may be later, if it would keep nothing in between.</param>
    public void Expire(long deleted, long claimed)
    {
        long least = Math.Max(Expired, deleted);
        Require(claimed >= least && !history.Archived(least + 1, claimed).Any(),
            $"the archive has deleted the entries up to {least}, but begins after {claimed}");
        Expired = claimed;
        _held.RemoveWhere(index => index <= claimed);
    }

    /// <summary>The ranges between its entries that lack an entry.</summary>
    /// <param name="reached">The node has a state after this index, so that what is missing up to there is a gap too.</param>
    public List<(long First, long Last)> Gaps(long reached)
    {
        List<(long, long)> gaps = [];
        long before = Expired;
        foreach (long next in _held.Append(reached + 1))
        {
            if (history.Archived(before + 1, next - 1).Any())
                gaps.Add((before + 1, next - 1));
            before = next;
        }
        return gaps;
    }

    /// <summary>Requires that a reader gives exactly the entries from an index on.</summary>
    public void RequireRead(ArchiveReader reader, long first)
    {
        foreach (long index in _held.Where(index => index >= first))
        {
            ArchivedEntry? read = reader.Next();
            Require(read?.Index == index, $"the archive gives entry {read?.Index} in place of entry {index}");
            (LogEntry whole, LogEntry right) = (reader.ReadWhole(), history.Entry(index));
            bool isSame = whole.Checksum == right.Checksum && ContentOf(whole).Span.SequenceEqual(ContentOf(right).Span)
                && (read!.Link is { } link ? link == history.LinkOf(index) : _withoutLink.Contains(index));
            Require(isSame, $"the archive has changed entry {index}");
        }
        Require(reader.Next() is null, "the archive gives an entry that it should not have");
    }

    private static ReadOnlyMemory<byte> ContentOf(LogEntry entry) => (entry.Payload as BatchPayload)?.Body?.Payload.Content ?? default;
}
