using Aurigraph.Applications;
using Aurigraph.Node.Transactions;

namespace Aurigraph.Live.Export;

/// <summary>The content of a call, as the columns of <c>aurigraph_calls</c>.</summary>
internal static class ExportedCall
{
    /// <summary>SQL has no simple way to read little-endian numbers, so the first few get a column.</summary>
    private const int NumbersMax = 8;

    /// <summary>More than a valid key can have, and few enough for an entry of an index, which takes about 2,700 bytes.</summary>
    private const int KeyCharactersMax = 512;

    /// <summary>The columns from <c>kind</c> to <c>numbers</c>; null if the transaction is no call of the application.</summary>
    public static object[]? ColumnsOf(ReadOnlySpan<byte> transaction, IReadOnlyList<string> kinds)
    {
        if (!Call.IsMarked(transaction) || !Call.TryRead(transaction, int.MaxValue, out Transaction call) || call.Kind >= kinds.Count)
            return null;
        long[] numbers = new long[Math.Min(NumbersMax, call.Data.Length / sizeof(long))];
        for (int i = 0; i < numbers.Length; i++)
            numbers[i] = call.Number(i);
        return
        [
            kinds[call.Kind], call.Writes.ToArray(), call.Reads.ToArray(), Storable(call.WriteKeys), Storable(call.ReadKeys),
            call.Data.ToArray(), numbers,
        ];
    }

    /// <summary>PostgreSQL cannot store NUL in a text, or a very long key in an index that a user has added. Such a key has made its call
    /// invalid, but the call still needs a row.</summary>
    private static string[] Storable(ReadOnlySpan<string> keys) => [.. keys.ToArray().Select(key => Cut(key).Replace('\0', '\uFFFD'))];

    /// <summary>Half of a surrogate pair could not be sent as UTF-8.</summary>
    private static string Cut(string key) =>
        key.Length <= KeyCharactersMax ? key : string.Concat(key.EnumerateRunes().Take(KeyCharactersMax));
}
