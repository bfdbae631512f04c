using System.Runtime.InteropServices;
using Aurigraph.Node.Ledger;

namespace Aurigraph.Storage.States;

/// <summary>Reads the <see cref="AccountPages"/> in a database. A page that is not stored has its initial values.</summary>
internal static class StoredPages
{
    /// <summary>Reads consecutive numbers of <see cref="AccountSettings.Words"/>.</summary>
    public static void Read(IKeyValueReader database, AccountSettings accounts, long first, Span<long> words)
    {
        var pages = new AccountPages(accounts);
        Span<byte> key = stackalloc byte[PageKey.Size];
        while (!words.IsEmpty)
        {
            int page = pages.Containing(first), skipped = (int)(first - pages.StartOf(page));
            int count = Math.Min(pages.LengthOf(page) - skipped, words.Length);
            PageKey.Write(key, page);
            if (database.Get(key) is { } stored)
                MemoryMarshal.Cast<byte, long>(stored.AsSpan()).Slice(skipped, count).CopyTo(words);
            else
                words[..count].Fill(pages.InitialOf(page));
            first += count;
            words = words[count..];
        }
    }

    /// <summary>Passes on each stored page in order, with the place of its first number.</summary>
    /// <returns>False if a page does not fit the accounts. The visit ends there.</returns>
    public static bool TryVisit(IKeyValueReader database, AccountSettings accounts, Action<long, ReadOnlySpan<long>> visit)
    {
        var pages = new AccountPages(accounts);
        bool fits = true;
        database.Visit(PageKey.First, PageKey.End, (key, value) =>
        {
            int page = PageKey.PageOf(key);
            fits = !value.IsEmpty && value.Length == pages.LengthOf(page) * sizeof(long);
            if (fits)
                visit(pages.StartOf(page), MemoryMarshal.Cast<byte, long>(value));
            return fits;
        });
        return fits;
    }
}
