using Aurigraph.Node.Events;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Clients.Queries;

/// <summary>Queries that are due at one node within about a millisecond. They count as evenly spaced, so a group takes the same time and
/// memory at any rate.</summary>
/// <param name="First">When the first is due.</param>
/// <param name="Last">When the last is due.</param>
/// <param name="Count">Their number; at least 1.</param>
public readonly record struct QueryGroup(VirtualTime First, VirtualTime Last, long Count)
{
    /// <summary>Reads what <see cref="Write"/> wrote.</summary>
    public static QueryGroup Read(ref EventReader fields) => new(fields.Time(), fields.Time(), fields.Long());

    /// <summary>When the query at a position from 0 is due.</summary>
    public VirtualTime DueAt(long position) => Count == 1 ? First : First + ((Last - First) * ((double)position / (Count - 1)));

    /// <summary>The queries from a position on; at least one.</summary>
    public QueryGroup Part(long from, long count) => new(DueAt(from), DueAt(from + count - 1), count);

    /// <summary>The same queries, due some time later.</summary>
    public QueryGroup Later(Duration by) => new(First + by, Last + by, Count);

    /// <summary>Writes the group to a journal.</summary>
    public EventWriter Write(EventWriter fields) => fields.Time(First).Time(Last).Long(Count);
}
