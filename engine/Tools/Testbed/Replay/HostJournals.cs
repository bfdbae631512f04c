using Aurigraph.Live.Journal;
using Aurigraph.Testbed.Hosts;
using Aurigraph.Units;
using Aurigraph.Worlds.Journal;

namespace Aurigraph.Testbed.Replay;

/// <summary>What was recorded on one host. Its times are from one clock, so their order is exact.</summary>
/// <param name="Folders">The folders of its journals.</param>
/// <param name="Turns">When its nodes died and when they were started again, in order.</param>
/// <param name="Clock">Its clock.</param>
internal sealed record HostJournals(
    IReadOnlyList<string> Folders, IReadOnlyList<(NodeId Node, VirtualTime At, bool Died)> Turns, HostClock Clock)
{
    /// <summary>When the host was lost, by its clock; null if its journals are complete.</summary>
    public VirtualTime? LostAt { get; init; }

    /// <summary>Whether it has validators. Only their steps cause those of other hosts that are checked.</summary>
    public bool HasValidators { get; init; }

    /// <summary>Returns the records of all journals in order. Those after the loss of the host may lack earlier ones, and are left
    /// out.</summary>
    /// <exception cref="InvalidDataException">A file is damaged.</exception>
    public IEnumerable<JournalRecord> Records()
    {
        var heads = new PriorityQueue<IEnumerator<JournalRecord>, (long At, int Order)>();
        void Advance(IEnumerator<JournalRecord> head, int order)
        {
            if (head.MoveNext() && head.Current.At <= (LostAt ?? VirtualTime.Never))
                heads.Enqueue(head, (head.Current.At.Nanoseconds, order));
            else
                head.Dispose();
        }

        foreach ((int order, string folder) in Folders.Index())
            Advance(MappedJournal.Read(folder).GetEnumerator(), order);
        while (heads.TryDequeue(out IEnumerator<JournalRecord>? head, out (long At, int Order) key))
        {
            yield return head.Current;
            Advance(head, key.Order);
        }
    }
}
