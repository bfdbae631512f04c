using System.Runtime.InteropServices;
using Aurigraph.Node.Operations;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Node.Ledger;

/// <summary>The committed entries that wait to be applied, in log order. Has their accounts looked up ahead, in groups: small batches that
/// wait together share one request to the store, and so one wake-up of its threads and of the node.</summary>
/// <param name="lookUp">Begins the lookup for some entries. Returns true if their accounts are at hand; otherwise the group comes back to
/// the ledger as a message.</param>
/// <param name="slowdown">The factor of a scale model.</param>
internal sealed class LedgerBacklog(Func<ReadOnlySpan<BacklogEntry>, LookupGroup, bool> lookUp, double slowdown = 1)
{
    /// <summary>The group that is being applied and two more, which keep the disk busy meanwhile.</summary>
    private const int GroupsMax = 3;

    private readonly Duration _span = CommittedStream.GroupSpan * slowdown;
    private readonly List<BacklogEntry> _entries = [];
    private readonly Queue<LookupGroup> _groups = new();

    // Entries before _first are applied. Those from there up to _ungrouped belong to _groups.
    private int _first;
    private int _ungrouped;

    /// <inheritdoc cref="CommittedStream.GroupTransactionsMax"/>
    public int GroupTransactionsMax { get; init; } = CommittedStream.GroupTransactionsMax;

    /// <summary>Adds the next entry.</summary>
    public void Enqueue(BacklogEntry entry) => _entries.Add(entry);

    /// <summary>Gets the first entry; false if there is none.</summary>
    public bool TryPeek(out BacklogEntry first)
    {
        bool hasAny = _first < _entries.Count;
        first = hasAny ? _entries[_first] : default;
        return hasAny;
    }

    /// <summary>Removes the first entry. There must be one.</summary>
    public BacklogEntry Dequeue()
    {
        BacklogEntry first = _entries[_first];
        _entries[_first++] = default;
        _ungrouped = Math.Max(_ungrouped, _first);
        if (_groups.TryPeek(out LookupGroup? group) && group.Last == first.Entry.Index)
            _groups.Dequeue();
        if (_first * 2 > _entries.Count)
        {
            _entries.RemoveRange(0, _first);
            (_first, _ungrouped) = (0, _ungrouped - _first);
        }
        return first;
    }

    /// <summary>Gives the first entry the body that it lacked.</summary>
    public void Supply(BatchBody body) =>
        _entries[_first] = _entries[_first] with { Entry = BatchPayload.Carrying(_entries[_first].Entry, body) };

    /// <summary>Begins the lookups that are due, and returns whether the accounts of the first entry are at hand. That entry must not lack
    /// its body, and no job may be using the balances.</summary>
    public bool LookAhead()
    {
        while (_groups.Count < GroupsMax && _ungrouped < _entries.Count && !BatchPayload.LacksBody(_entries[_ungrouped].Entry))
            BeginGroup();
        return _groups.Peek().IsDone;
    }

    /// <summary>Forgets all lookups, because a snapshot replaces the accounts.</summary>
    public void ForgetLookups()
    {
        _groups.Clear();
        _ungrouped = _first;
    }

    private static int TransactionsOf(LogEntry entry) => entry.Payload switch
    {
        BatchPayload batch => batch.Reference.Count,
        OperationPayload => 1,
        _ => 0,
    };

    private void BeginGroup()
    {
        ReadOnlySpan<BacklogEntry> waiting = CollectionsMarshal.AsSpan(_entries)[_ungrouped..];
        long transactions = TransactionsOf(waiting[0].Entry);
        int count = 1;
        for (; count < waiting.Length && !BatchPayload.LacksBody(waiting[count].Entry); count++)
        {
            int more = TransactionsOf(waiting[count].Entry);
            if (transactions + more > GroupTransactionsMax || waiting[count].At - waiting[0].At > _span)
                break;
            transactions += more;
        }
        var group = new LookupGroup(waiting[count - 1].Entry.Index, transactions);
        _ungrouped += count;
        _groups.Enqueue(group);
        group.IsDone = lookUp(waiting[..count], group);
    }
}

/// <summary>An entry, and when the node learned that it is committed.</summary>
internal readonly record struct BacklogEntry(LogEntry Entry, VirtualTime At);

/// <summary>Consecutive entries whose accounts are looked up together.</summary>
internal sealed class LookupGroup(LogIndex last, long transactions)
{
    /// <summary>The last of the entries.</summary>
    public LogIndex Last { get; } = last;

    /// <summary>Their transactions; an operation counts as one.</summary>
    public long Transactions { get; } = transactions;

    /// <summary>How many stores have yet to answer: the one of the accounts, the one of the records, or both.</summary>
    public int Awaited { get; set; }

    /// <summary>Whether the accounts and records are at hand.</summary>
    public bool IsDone { get; set; }
}
