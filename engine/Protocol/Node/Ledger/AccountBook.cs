using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Aurigraph.Node.Calls;
using Aurigraph.Node.Transactions;
using Aurigraph.Units;

namespace Aurigraph.Node.Ledger;

/// <summary>The balances of all accounts in memory, for runs with materialised transactions. Transfers conserve the sum of balances; a
/// transfer that its payer cannot afford, or that refers to an unknown account, has no effect. Keeps a hash over all balances up to date,
/// and tracks changes since the last checkpoint by page. Also holds the nonces of payers, if they are ordered. Not
/// thread-safe, except for <see cref="Freeze"/>.</summary>
public sealed class AccountBook : IBalanceAccess, INonceBook
{
    private const int FetchedAtOnce = 128;

    private readonly FreezableWords _words;
    private readonly BatchHeads _heads = new();
    private readonly bool[] _changed;

    [KeptAtRest]
    private readonly List<int> _changedPages = [];

    // Keeps the compiler from dropping reads that only fill the cache.
    private long _fetched;

    /// <summary>Creates accounts with the same initial balance.</summary>
    /// <param name="settings">Number of accounts and initial balance.</param>
    public AccountBook(AccountSettings settings)
    {
        Settings = settings;
        _words = new FreezableWords(new long[settings.Words]);
        Balances.Fill(settings.InitialBalance);
        Pages = new AccountPages(settings);
        _changed = new bool[Pages.Count];
    }

    /// <summary>Number of accounts and initial balance.</summary>
    public AccountSettings Settings { get; private set; }

    /// <summary>The numbers that have changed since the last checkpoint; null if only pages are tracked.</summary>
    internal ChangedWords? Changed { get; init; }

    /// <summary>How balances and nonces are divided into pages.</summary>
    public AccountPages Pages { get; }

    /// <summary>The <see cref="BalanceHash"/> of all balances. 0 if every account has its initial balance.</summary>
    public ulong Hash { get; private set; }

    /// <summary>The sum of all balances, computed at each call.</summary>
    public Int128 Total
    {
        get
        {
            Int128 sum = 0;
            foreach (long balance in Balances)
                sum += balance;
            return sum;
        }
    }

    /// <summary>Whether the sum of all balances is the initial one, or need not be.</summary>
    public bool IsConserved => Settings.ExpectedTotal is not { } expected || Total == expected;

    private Span<long> Balances => _words.Current[..(int)Settings.Count];

    /// <inheritdoc/>
    long IBalanceAccess.this[int account]
    {
        get => _words[account];
        set => Set(account, value);
    }

    /// <summary>Returns the balance of an account.</summary>
    /// <param name="account">The account number, from 0.</param>
    public long Balance(long account) => Balances[checked((int)account)];

    /// <summary>Returns an account, also while the book is frozen.</summary>
    public AccountValue Read(long account) =>
        new(_words[account], Settings.HasNonces ? WindowAt(Settings.Count + (2 * account)) : default);

    /// <summary>Checks the nonce of a transfer that is about to be executed, and marks it as used if it is new. Only with
    /// <see cref="AccountSettings.HasNonces"/>. The nonce of an unknown payer is always new: such a transfer has no effect.</summary>
    public NonceStatus UseNonce(in Transfer transfer)
    {
        if ((ulong)transfer.From >= (ulong)Settings.Count)
            return NonceStatus.New;
        long at = Settings.Count + (2 * transfer.From);
        NonceWindow window = WindowAt(at);
        NonceStatus status = window.StatusOf(transfer.Nonce);
        if (status != NonceStatus.New)
            return status;
        window = window.With(transfer.Nonce);
        (_words[at], _words[at + 1]) = ((long)window.Highest, (long)window.Marks);
        NoteChange(at);
        Changed?.Add(at + 1);
        return status;
    }

    /// <summary>Tells the book its <see cref="AccountSettings.SetUpGain"/>, so that it can check its total.</summary>
    public void Expect(Int128? setUpGain) => Settings = Settings with { SetUpGain = setUpGain };

    /// <summary>Takes the memory that <see cref="Freeze"/> needs: as much again, and two bits for each number.</summary>
    public void ReserveForFreezing() => _words.Reserve();

    /// <summary>Returns all accounts as they are now, without copying them. Another thread may read them while this book changes.</summary>
    /// <exception cref="InvalidOperationException">The last result has not been read to its end.</exception>
    public FrozenAccounts Freeze()
    {
        _words.Freeze();
        Changed?.Clear();
        return new FrozenAccounts(_words, Settings);
    }

    /// <summary>Returns the numbers that have changed since the last call or <see cref="Freeze"/>; null if some are not known.</summary>
    internal AccountAmendment? TakeAmendment()
    {
        if (Changed is not { IsComplete: true })
            return null;
        AccountAmendment amendment = Changed.With(_words.Current);
        Changed.Clear();
        return amendment;
    }

    /// <summary>Replaces balances and nonces with stored ones. Not while the book is frozen.</summary>
    /// <param name="first">The place of the first number among the <see cref="AccountSettings.Words"/>, from 0.</param>
    /// <param name="words">The numbers; they must lie within the book.</param>
    public void Load(long first, ReadOnlySpan<long> words)
    {
        Span<long> target = _words.Current.Slice((int)first, words.Length);
        for (int i = 0; i < words.Length && first + i < Settings.Count; i++)
            Hash = Hash - Fingerprint(first + i, target[i]) + Fingerprint(first + i, words[i]);
        words.CopyTo(target);
    }

    /// <summary>Applies concatenated plain transfers.</summary>
    /// <param name="content">The bytes of the transactions.</param>
    /// <param name="size">Size of one transaction in bytes.</param>
    /// <param name="failed">Receives the positions of those that had no effect.</param>
    /// <returns>Number of transactions that had an effect.</returns>
    public int Apply(ReadOnlySpan<byte> content, int size, ICollection<int>? failed = null) =>
        Apply(_heads.Read(content, size).All, failed);

    /// <summary>The same for transfers that are already decoded.</summary>
    internal int Apply(ReadOnlySpan<Transfer> transfers, ICollection<int>? failed)
    {
        int effective = 0;
        for (int i = 0; i < transfers.Length; i++)
        {
            if (i % FetchedAtOnce == 0)
                FetchBalances(BlockAt(transfers, i));
            if (Apply(transfers[i]))
                effective++;
            else
                failed?.Add(i);
        }
        return effective;
    }

    /// <summary>Applies one transfer.</summary>
    /// <returns>Whether it had an effect.</returns>
    public bool Apply(in Transfer transfer)
    {
        if (!transfer.IsWithin(Settings) || !transfer.IsCovered(_words[transfer.From], _words[transfer.To]))
            return false;
        if (transfer.From == transfer.To || transfer.Amount == 0)
            return true;
        Set(transfer.From, _words[transfer.From] - transfer.Amount);
        Set(transfer.To, _words[transfer.To] + transfer.Amount);
        return true;
    }

    /// <summary>Returns copies of the pages that changed since the last call.</summary>
    public AccountChanges TakeChanges()
    {
        var pages = new AccountPage[_changedPages.Count];
        for (int i = 0; i < pages.Length; i++)
        {
            int page = _changedPages[i];
            _changed[page] = false;
            pages[i] = new AccountPage(page, Page(page).ToArray());
        }
        _changedPages.Clear();
        return new AccountChanges(pages);
    }

    /// <summary>Returns the numbers of a page.</summary>
    /// <param name="page">The page number, from 0.</param>
    public ReadOnlySpan<long> Page(int page) => _words.Current.Slice((int)Pages.StartOf(page), Pages.LengthOf(page));

    /// <summary>Replaces the numbers of a page with stored ones.</summary>
    /// <param name="page">The page number, from 0.</param>
    /// <param name="bytes">The numbers, little-endian. The length must match the page.</param>
    /// <exception cref="ArgumentException">The page does not exist or has another length.</exception>
    public void LoadPage(int page, ReadOnlySpan<byte> bytes)
    {
        if (bytes.IsEmpty || bytes.Length != Pages.LengthOf(page) * sizeof(long))
            throw new ArgumentException(
                $"Page {page} with {bytes.Length} bytes does not fit {Settings.Count} accounts in {Pages.Count} pages.", nameof(page));
        Load(Pages.StartOf(page), MemoryMarshal.Cast<byte, long>(bytes));
    }

    /// <inheritdoc/>
    void INonceBook.UseNonces(ReadOnlySpan<Transfer> transfers, Span<NonceStatus> statuses)
    {
        for (int i = 0; i < transfers.Length; i++)
        {
            if (i % FetchedAtOnce == 0)
                FetchNonces(BlockAt(transfers, i));
            statuses[i] = UseNonce(transfers[i]);
        }
    }

    private static ReadOnlySpan<Transfer> BlockAt(ReadOnlySpan<Transfer> transfers, int first) =>
        transfers.Slice(first, Math.Min(FetchedAtOnce, transfers.Length - first));

    /// <summary>Like <see cref="FetchBalances"/>, for the nonces of the payers.</summary>
    private void FetchNonces(ReadOnlySpan<Transfer> transfers)
    {
        ReadOnlySpan<long> nonces = _words.Current[(int)Settings.Count..];
        long sum = 0;
        foreach (ref readonly Transfer transfer in transfers)
            sum += WordOrZero(nonces, 2 * (int)transfer.From);
        _fetched += sum;
    }

    /// <summary>Millions of accounts miss the processor's caches. In a short loop that only reads, it waits for many of them at
    /// once.</summary>
    private void FetchBalances(ReadOnlySpan<Transfer> transfers)
    {
        ReadOnlySpan<long> balances = Balances;
        long sum = 0;
        foreach (ref readonly Transfer transfer in transfers)
            sum += WordOrZero(balances, (int)transfer.From) ^ WordOrZero(balances, (int)transfer.To);
        _fetched += sum;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static long WordOrZero(ReadOnlySpan<long> words, int at) => (uint)at < (uint)words.Length ? words[at] : 0;

    private void Set(long account, long balance)
    {
        Hash = Hash - Fingerprint(account, _words[account]) + Fingerprint(account, balance);
        _words[account] = balance;
        NoteChange(account);
    }

    private NonceWindow WindowAt(long word) => new((ulong)_words[word], (ulong)_words[word + 1]);

    private void NoteChange(long word)
    {
        Changed?.Add(word);
        int page = Pages.Containing(word);
        if (_changed[page])
            return;
        _changed[page] = true;
        _changedPages.Add(page);
    }

    private ulong Fingerprint(long account, long balance) => BalanceHash.Of(Settings, account, balance);
}
