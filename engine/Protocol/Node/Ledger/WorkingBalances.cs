using System.Buffers;
using Aurigraph.Node.Calls;
using Aurigraph.Node.Transactions;
using CachedBalance = Aurigraph.Node.Ledger.WorkingSet<long, Aurigraph.Node.Ledger.AccountValue>.Held;

namespace Aurigraph.Node.Ledger;

/// <summary>Applies transfers to the <see cref="WorkingSet{TKey, TValue}"/> of a ledger whose accounts are on disk, and keeps the hash of
/// all balances up to date. Not thread-safe.</summary>
internal sealed class WorkingBalances(AccountSettings settings, ulong hash) : IBalanceAccess, INonceBook
{
    private readonly WorkingSet<long, AccountValue> _balances = new();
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
        get => _balances.At(account).Value.Balance;
        set => Set(ref _balances.At(account), account, value);
    }

    /// <inheritdoc cref="WorkingSet{TKey, TValue}.Holds"/>
    public bool Holds(long account) => _balances.Holds(account);

    /// <summary>An account in memory; null if the store has its latest state.</summary>
    public AccountValue? Find(long account) => _balances.TryFind(account, out CachedBalance held) ? held.Value : null;

    /// <inheritdoc cref="WorkingSet{TKey, TValue}.Take"/>
    public void Take(BalanceLookup lookup)
    {
        AccountValue[] found = ArrayPool<AccountValue>.Shared.Rent(lookup.Accounts.Length);
        ReadOnlySpan<long> numbers = lookup.Balances.Span;
        for (int i = 0; i < lookup.Accounts.Length; i++)
            found[i] = AccountValue.Of(numbers.Slice(i * settings.Width, settings.Width));
        _balances.Take(lookup.Accounts, found);
        ArrayPool<AccountValue>.Shared.Return(found);
    }

    /// <inheritdoc/>
    public void UseNonces(ReadOnlySpan<Transfer> transfers, Span<NonceStatus> statuses)
    {
        for (int i = 0; i < transfers.Length; i++)
            statuses[i] = (ulong)transfers[i].From < (ulong)settings.Count ? Use(transfers[i].From, transfers[i].Nonce) : NonceStatus.New;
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

    /// <summary>The batches of a look-up have been applied.</summary>
    public void Release(BalanceLookup lookup) => _balances.Release(lookup.Serial);

    /// <summary>Returns the balances that changed since the last call.</summary>
    public BalanceChanges TakeChanges()
    {
        (List<long> accounts, AccountValue[] states) = _balances.TakeChanges();
        long[] numbers = new long[states.Length * settings.Width];
        for (int i = 0; i < states.Length; i++)
            states[i].WriteTo(numbers.AsSpan(i * settings.Width, settings.Width));
        return new BalanceChanges(accounts, numbers, Hash);
    }

    /// <summary>The checkpoint with these changes is durable. See <see cref="WorkingSet{TKey, TValue}.OnCheckpointDurable"/>.</summary>
    public void OnCheckpointDurable(BalanceChanges changes, long begun, long used) =>
        _balances.OnCheckpointDurable(changes.Accounts, begun, used);

    private NonceStatus Use(long payer, ulong nonce)
    {
        ref CachedBalance held = ref _balances.At(payer);
        NonceStatus status = held.Value.Nonces.StatusOf(nonce);
        if (status == NonceStatus.New)
            _balances.Set(ref held, payer, held.Value with { Nonces = held.Value.Nonces.With(nonce) });
        return status;
    }

    private bool Apply(in Transfer transfer)
    {
        if (!transfer.IsWithin(settings))
            return false;
        ref CachedBalance payer = ref _balances.At(transfer.From);
        ref CachedBalance payee = ref _balances.At(transfer.To);
        if (!transfer.IsCovered(payer.Value.Balance, payee.Value.Balance))
            return false;
        if (transfer.From == transfer.To || transfer.Amount == 0)
            return true;
        Set(ref payer, transfer.From, payer.Value.Balance - transfer.Amount);
        Set(ref payee, transfer.To, payee.Value.Balance + transfer.Amount);
        return true;
    }

    private void Set(ref CachedBalance held, long account, long balance)
    {
        Hash = Hash - BalanceHash.Of(settings, account, held.Value.Balance) + BalanceHash.Of(settings, account, balance);
        _sumChange += (Int128)balance - held.Value.Balance;
        _balances.Set(ref held, account, held.Value with { Balance = balance });
    }
}
