using Aurigraph.Units;

namespace Aurigraph.Node.Ledger;

/// <summary>A request for accounts that are kept on disk. The state store sends it to the ledger when it has read the missing ones.
/// </summary>
internal sealed class AccountFetched
{
    private readonly AccountValue?[] _held;
    private readonly int _width;
    private readonly LogIndex _applied;

    /// <summary>Takes the balances that the ledger holds in memory, because they may be newer than those on disk.</summary>
    /// <param name="request">Who asked.</param>
    /// <param name="source">The balances that ask the store.</param>
    /// <param name="applied">The last applied entry.</param>
    /// <param name="find">Returns an account; null if it is not in memory.</param>
    /// <param name="width">The <see cref="AccountSettings.Width"/>.</param>
    public AccountFetched(ReadAccount request, ILedgerBalances source, LogIndex applied, Func<long, AccountValue?> find, int width)
    {
        (Request, Source, _applied, _width) = (request, source, applied, width);
        _held = [.. request.Accounts.Select(find)];
        Missing = [.. request.Accounts.Where((_, i) => _held[i] is null).Distinct().Order()];
        Balances = new long[width * Missing.Length];
    }

    /// <summary>Who asked.</summary>
    public ReadAccount Request { get; }

    /// <summary>The balances that asked the store.</summary>
    public ILedgerBalances Source { get; }

    /// <summary>The accounts to read from the store, in ascending order and without duplicates.</summary>
    public long[] Missing { get; }

    /// <summary>Receives the numbers of each of them.</summary>
    public long[] Balances { get; }

    /// <summary>The answer, once the store has read the missing accounts.</summary>
    public AccountReading[] Readings() => [.. Request.Accounts.Select((account, i) =>
    {
        AccountValue found = _held[i] ?? AccountValue.Of(Balances.AsSpan(_width * Array.BinarySearch(Missing, account), _width));
        return new AccountReading(found.Balance, found.LastNonce, _applied);
    })];
}
