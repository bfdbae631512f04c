using System.Runtime.InteropServices;
using Aurigraph.Node.Calls;
using Aurigraph.Node.Transactions;
using Aurigraph.Units;

namespace Aurigraph.Node.Ledger;

/// <summary>
/// The balances that a ledger holds in memory while all accounts are on disk: those that the current batches name, and changed ones that
/// may not be on disk yet. Not thread-safe.
/// <para>A changed balance stays in memory until its checkpoint is durable and all look-ups started before then are used. Such a look-up
/// may have read the store before the checkpoint reached it. Balances in memory take precedence over looked-up ones.</para>
/// </summary>
internal sealed class WorkingBalances(AccountSettings settings, ulong hash) : IBalanceAccess
{
    [KeptAtRest]
    private readonly Dictionary<long, CachedBalance> _balances = [];

    private readonly Queue<DurableCheckpoint> _written = new();

    [KeptAtRest]
    private List<long> _changed = [];

    private long[] _lookedUp = [];
    private long _checkpoint = 1;
    private long _durable;
    private Int128 _sumChange;

    /// <summary>The <see cref="BalanceHash"/> of all balances, including those on disk.</summary>
    public ulong Hash { get; private set; } = hash;

    /// <summary>Number of accounts in memory.</summary>
    public int Count => _balances.Count;

    /// <summary>Change of the sum of all balances. Transfers keep it at 0.</summary>
    public Int128 SumChange => _sumChange;

    /// <inheritdoc/>
    public long this[int account]
    {
        get => _balances[account].Balance;
        set => Set(ref CollectionsMarshal.GetValueRefOrNullRef(_balances, account), account, value);
    }

    /// <summary>Whether an account needs no look-up: it has changed, and stays in memory until any look-up started now is used.</summary>
    public bool Holds(long account) => _balances.TryGetValue(account, out CachedBalance held) && held.ChangedIn > _durable;

    /// <summary>The balance of an account in memory; null if the store has its latest one.</summary>
    public long? Find(long account) => _balances.TryGetValue(account, out CachedBalance held) ? held.Balance : null;

    /// <summary>Adds the looked-up balances of the batches that are applied next.</summary>
    public void Take(BalanceLookup lookup)
    {
        ReadOnlySpan<long> accounts = lookup.Accounts.Span;
        ReadOnlySpan<long> balances = lookup.Balances.Span;
        _lookedUp = accounts.ToArray();
        for (int i = 0; i < accounts.Length; i++)
            _balances.TryAdd(accounts[i], new CachedBalance(balances[i], 0));
    }

    /// <summary>Applies transactions. Their accounts must be in memory.</summary>
    /// <param name="content">Concatenated transactions.</param>
    /// <param name="size">Size of one transaction in bytes.</param>
    /// <param name="failed">Receives the positions of those that had no effect.</param>
    /// <returns>Number of transactions that had an effect.</returns>
    public int Apply(ReadOnlySpan<byte> content, int size, ICollection<int>? failed = null)
    {
        int effective = 0;
        var transfers = new TransferReader(content, size);
        for (int i = 0; transfers.TryRead(out Transfer transfer); i++)
        {
            if (Apply(transfer))
                effective++;
            else
                failed?.Add(i);
        }
        return effective;
    }

    /// <summary>The batches of a look-up have been applied. Drops balances that they did not change, and those that were kept only for
    /// this look-up.</summary>
    public void Release(BalanceLookup lookup)
    {
        foreach (long account in _lookedUp)
        {
            if (_balances.TryGetValue(account, out CachedBalance held) && held.ChangedIn == 0)
                _balances.Remove(account);
        }
        _lookedUp = [];
        Settle(lookup.Serial);
    }

    /// <summary>Returns the balances that changed since the last call.</summary>
    public BalanceChanges TakeChanges()
    {
        long[] balances = new long[_changed.Count];
        for (int i = 0; i < balances.Length; i++)
            balances[i] = _balances[_changed[i]].Balance;
        var changes = new BalanceChanges(_changed, balances, Hash);
        _changed = [];
        _checkpoint++;
        return changes;
    }

    /// <summary>The checkpoint with these changes is durable.</summary>
    /// <param name="changes">The changes, in the order of <see cref="TakeChanges"/>.</param>
    /// <param name="begun">Serial number of the last look-up that was started.</param>
    /// <param name="used">Serial number of the last look-up that was used.</param>
    public void OnCheckpointDurable(BalanceChanges changes, long begun, long used)
    {
        _written.Enqueue(new DurableCheckpoint(changes.Accounts, ++_durable, begun));
        Settle(used);
    }

    private void Settle(long used)
    {
        while (_written.TryPeek(out DurableCheckpoint next) && next.LastLookup <= used)
        {
            _written.Dequeue();
            foreach (long account in next.Accounts)
            {
                if (_balances.TryGetValue(account, out CachedBalance held) && held.ChangedIn <= next.Checkpoint)
                    _balances.Remove(account);
            }
        }
    }

    private bool Apply(in Transfer transfer)
    {
        if (!transfer.IsWithin(settings))
            return false;
        ref CachedBalance payer = ref CollectionsMarshal.GetValueRefOrNullRef(_balances, transfer.From);
        ref CachedBalance payee = ref CollectionsMarshal.GetValueRefOrNullRef(_balances, transfer.To);
        if (!transfer.IsCovered(payer.Balance, payee.Balance))
            return false;
        if (transfer.From == transfer.To || transfer.Amount == 0)
            return true;
        Set(ref payer, transfer.From, payer.Balance - transfer.Amount);
        Set(ref payee, transfer.To, payee.Balance + transfer.Amount);
        return true;
    }

    private void Set(ref CachedBalance held, long account, long balance)
    {
        Hash = Hash - BalanceHash.Of(settings, account, held.Balance) + BalanceHash.Of(settings, account, balance);
        _sumChange += (Int128)balance - held.Balance;
        if (held.ChangedIn != _checkpoint)
            _changed.Add(account);
        held = new CachedBalance(balance, _checkpoint);
    }

    /// <summary>A balance, and the number of the checkpoint that includes its last change, from 1; 0 if it has not changed since it was
    /// read.</summary>
    private readonly record struct CachedBalance(long Balance, long ChangedIn);

    /// <summary>The accounts in a durable checkpoint, and the last look-up that may have read the store before it.</summary>
    private readonly record struct DurableCheckpoint(IReadOnlyList<long> Accounts, long Checkpoint, long LastLookup);
}
