namespace Aurigraph.Node.Ledger;

/// <summary>Divides the <see cref="AccountSettings.Words"/> of accounts in memory into the pages that checkpoints write. The pages of
/// balances come first. Nonces begin on a page of their own, so balances have the same pages with and without them.</summary>
/// <param name="accounts">The accounts.</param>
public readonly struct AccountPages(AccountSettings accounts)
{
    /// <summary>How many numbers a page has. The last page of balances and the last page of nonces may have fewer.</summary>
    public const int Size = 512;

    private readonly int _ofBalances = PagesFor(accounts.Count);

    /// <summary>Number of pages.</summary>
    public int Count => _ofBalances + PagesFor(accounts.Words - accounts.Count);

    /// <summary>The page that contains a number.</summary>
    public int Containing(long word) => (int)(word < accounts.Count ? word / Size : _ofBalances + ((word - accounts.Count) / Size));

    /// <summary>The place of a page's first number among all numbers.</summary>
    public long StartOf(int page) => page < _ofBalances ? (long)page * Size : accounts.Count + ((long)(page - _ofBalances) * Size);

    /// <summary>How many numbers a page has; 0 if there is no such page.</summary>
    public int LengthOf(int page) =>
        page < 0 ? 0 : (int)Math.Clamp((page < _ofBalances ? accounts.Count : accounts.Words) - StartOf(page), 0, Size);

    /// <summary>The value that each number of a page has before the first transaction.</summary>
    public long InitialOf(int page) => page < _ofBalances ? accounts.InitialBalance : 0;

    private static int PagesFor(long words) => (int)((words + Size - 1) / Size);
}
