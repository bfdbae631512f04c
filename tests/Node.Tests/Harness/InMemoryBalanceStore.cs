using Akka.Actor;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;

namespace Aurigraph.Node.Tests.Harness;

/// <summary>An in-memory store of balances. The test decides when a look-up is read and answered, and when a checkpoint is written and
/// confirmed.</summary>
internal sealed class InMemoryBalanceStore(AccountSettings accounts) : IBalanceStore
{
    private readonly SortedDictionary<long, long> _rows = [];
    private readonly List<Lookup> _lookups = [];
    private readonly Queue<Write> _writes = new();
    private readonly Queue<Write> _written = new();

    /// <summary>The last state that was written; null when there is none.</summary>
    public LedgerState? State { get; private set; }

    /// <summary>The hash that was written with the state.</summary>
    public ulong Hash { get; private set; }

    /// <summary>Number of accounts that were looked up.</summary>
    public int Looked { get; private set; }

    /// <summary>Number of unanswered look-ups.</summary>
    public int Waiting => _lookups.Count;

    /// <summary>The balance of an account on disk.</summary>
    public long Balance(long account) => _rows.GetValueOrDefault(account, accounts.InitialBalance);

    public void Read(ReadOnlyMemory<long> asked, Memory<long> balances, IActorRef replyTo, object completion, int batches = 1)
    {
        Looked += asked.Length;
        _lookups.Add(new Lookup(asked, balances, replyTo, completion));
    }

    public void Checkpoint(LedgerState state, BalanceChanges changes, long bytes, IActorRef replyTo, object completion) =>
        _writes.Enqueue(new Write(state, changes, replyTo, completion));

    /// <summary>The staged balances, as bytes.</summary>
    public List<byte> Staged { get; } = [];

    public void Stage(long offset, ReadOnlyMemory<byte> balances)
    {
        if (offset == 0)
            Staged.Clear();
        Assert.Equal(Staged.Count, offset);
        Staged.AddRange(balances.Span);
    }

    public void Restore(LedgerState state, IActorRef replyTo, object completion) =>
        throw new NotSupportedException("Snapshots are tested with the real stores.");

    public void TakeImage(IActorRef replyTo, Func<IStateImage?, object> completion) => replyTo.Tell(completion(null));

    /// <summary>Reads the balances of a look-up that has not been read yet.</summary>
    public void Perform(int position)
    {
        Lookup[] unread = [.. _lookups.Where(l => !l.IsRead)];
        if (unread.Length > 0)
            Perform(unread[position % unread.Length]);
    }

    /// <summary>Answers a look-up. Reads its balances first if that has not happened yet.</summary>
    public void Answer(int position)
    {
        if (_lookups.Count == 0)
            return;
        Lookup answered = _lookups[position % _lookups.Count];
        if (!answered.IsRead)
            Perform(answered);
        _lookups.Remove(answered);
        answered.ReplyTo.Tell(answered.Completion);
    }

    /// <summary>Writes the next checkpoint.</summary>
    public void Commit()
    {
        if (!_writes.TryDequeue(out Write? write))
            return;
        for (int i = 0; i < write.Changes.Accounts.Count; i++)
            _rows[write.Changes.Accounts[i]] = write.Changes.Balances[i];
        (State, Hash) = (write.State, write.Changes.Hash);
        _written.Enqueue(write);
    }

    /// <summary>Confirms the next written checkpoint.</summary>
    public void Acknowledge()
    {
        if (_written.TryDequeue(out Write? write))
            write.ReplyTo.Tell(write.Completion);
    }

    /// <summary>Simulates a process crash: unwritten checkpoints are lost and nothing is answered.</summary>
    public void Crash()
    {
        _lookups.Clear();
        _writes.Clear();
        _written.Clear();
    }

    private void Perform(Lookup lookup)
    {
        for (int i = 0; i < lookup.Accounts.Length; i++)
            lookup.Balances.Span[i] = Balance(lookup.Accounts.Span[i]);
        lookup.IsRead = true;
    }

    private sealed record Lookup(ReadOnlyMemory<long> Accounts, Memory<long> Balances, IActorRef ReplyTo, object Completion)
    {
        public bool IsRead { get; set; }
    }

    private sealed record Write(LedgerState State, BalanceChanges Changes, IActorRef ReplyTo, object Completion);
}
