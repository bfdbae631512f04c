using System.Runtime.InteropServices;
using Aurigraph.Node.Ledger;

namespace Aurigraph.Storage.States;

/// <summary>Collects numbers of <see cref="AccountSettings.Words"/> into pages, and writes them without a sync. The numbers must arrive in
/// their order. A page is left out if all its numbers have their initial values.</summary>
/// <param name="database">The database. The last pages stay staged until its next commit.</param>
/// <param name="accounts">The accounts of the network.</param>
internal sealed class PageWriter(IKeyValueDatabase database, AccountSettings accounts)
{
    private const int PagesPerCommit = 20;

    private readonly AccountPages _pages = new(accounts);
    private readonly long[] _words = new long[AccountPages.Size];
    private readonly byte[] _key = new byte[PageKey.Size];
    private int _page = -1;
    private int _staged;

    /// <summary>Takes a number.</summary>
    public void Add(long word, long value)
    {
        int page = _pages.Containing(word);
        if (value == _pages.InitialOf(page))
            return;
        if (page != _page)
        {
            Complete();
            _page = page;
            Array.Fill(_words, _pages.InitialOf(page));
        }
        _words[word - _pages.StartOf(page)] = value;
    }

    /// <summary>Stages the current page. Call it after the last number.</summary>
    public void Complete()
    {
        if (_page < 0)
            return;
        PageKey.Write(_key, _page);
        database.Put(_key, MemoryMarshal.AsBytes(_words.AsSpan(0, _pages.LengthOf(_page))));
        if (++_staged % PagesPerCommit == 0)
            database.Commit(isSynced: false);
    }
}
