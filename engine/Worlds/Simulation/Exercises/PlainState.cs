using System.Buffers.Binary;
using System.Collections.Immutable;
using System.Text;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Records;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Exercises;

/// <summary>The balances and records after a made-up entry. Immutable.</summary>
/// <param name="Accounts">The accounts.</param>
/// <param name="Applied">The entry; 0 if nothing is stored.</param>
/// <param name="Balances">All balances.</param>
/// <param name="Records">All records.</param>
internal sealed record PlainState(
    AccountSettings Accounts, long Applied, long[] Balances, ImmutableSortedDictionary<string, byte[]> Records)
{
    /// <summary>The keys that records may have.</summary>
    public static string[] Keys { get; } = ["a", "b", "bb", "key/1", "key/2", "z"];

    /// <summary>The two numbers of each account's window; empty unless nonces are ordered.</summary>
    public long[] Nonces { get; init; } = new long[Accounts.Words - Accounts.Count];

    /// <summary>The hash of the balances.</summary>
    public ulong Hash => Balances.Index().Aggregate(0UL, (sum, one) => sum + BalanceHash.Of(Accounts, one.Index, one.Item));

    /// <summary>The state that a checkpoint stores beside the balances and the records.</summary>
    public LedgerState Ledger => new(new LogIndex(Applied), (ulong)Applied, [])
    {
        Records = Records.Aggregate(default(RecordTotals), (sum, record) => sum.Plus(RecordTotals.Of(record.Key, record.Value))),
    };

    /// <summary>The state before the first entry.</summary>
    public static PlainState First(AccountSettings accounts) => new(accounts, 0,
        [.. Enumerable.Repeat(accounts.InitialBalance, (int)accounts.Count)],
        ImmutableSortedDictionary.Create<string, byte[]>(StringComparer.Ordinal));

    /// <summary>Draws the state after one more entry.</summary>
    public PlainState Next(SeededGenerator draws, bool hasRecords)
    {
        long[] balances = [.. Balances];
        int Account() => draws.OneOf(0, balances.Length - 1, draws.Between(0, balances.Length - 1));
        for (int left = draws.Between(0, 4); left > 0; left--)
        {
            balances[Account()]--;
            balances[Account()]++;
        }
        long[] nonces = [.. Nonces];
        // A transfer uses a nonce even if it changes no balance.
        for (int left = Accounts.HasNonces ? draws.Between(0, 3) : 0; left > 0; left--)
        {
            int payer = Account();
            (nonces[2 * payer], nonces[(2 * payer) + 1]) = (draws.Between(0, 1_000), 1 + (2 * draws.Between(0, 1_000)));
        }
        ImmutableSortedDictionary<string, byte[]> records = draws.Chance(0.15) ? Records.Clear() : Records;
        for (int left = hasRecords ? draws.Between(0, 3) : 0; left > 0; left--)
        {
            string key = draws.OneOf(Keys);
            records = draws.Chance(0.25) ? records.Remove(key) : records.SetItem(key, draws.Bytes(draws.OneOf(0, 1, 30, 300)));
        }
        return new PlainState(Accounts, Applied + 1, balances, records) { Nonces = nonces };
    }

    /// <summary>The accounts that have a different balance or different nonces in another state.</summary>
    public long[] ChangedSince(PlainState earlier) =>
        [.. Enumerable.Range(0, Balances.Length).Select(one => (long)one).Where(one => !Of(one).SequenceEqual(earlier.Of(one)))];

    /// <summary>The numbers of an account.</summary>
    public long[] Of(long account) =>
        Accounts.HasNonces ? [Balances[account], Nonces[2 * account], Nonces[(2 * account) + 1]] : [Balances[account]];

    /// <summary>The numbers of all accounts, in the order that a layout has.</summary>
    public long[] Words(AccountLayout layout) =>
        layout == AccountLayout.Rows ? [.. Enumerable.Range(0, Balances.Length).SelectMany(one => Of(one))] : [.. Balances, .. Nonces];

    /// <summary>The balances in a book.</summary>
    public AccountBook ToBook()
    {
        var book = new AccountBook(Accounts);
        book.Load(0, Words(AccountLayout.Pages));
        return book;
    }

    /// <summary>The accounts as the snapshot of a layout has them.</summary>
    public byte[] BalanceBytes(AccountLayout layout)
    {
        byte[] bytes = new byte[Accounts.Words * sizeof(long)];
        foreach ((int place, long word) in Words(layout).Index())
            BinaryPrimitives.WriteInt64LittleEndian(bytes.AsSpan(place * sizeof(long)), word);
        return bytes;
    }

    /// <summary>The records as a snapshot has them: the lengths of the key and of the value, and then both.</summary>
    public byte[] RecordBytes() => [.. Records.SelectMany(record =>
    {
        byte[] bytes = [.. new byte[RecordTotals.HeadBytes], .. Encoding.ASCII.GetBytes(record.Key), .. record.Value];
        BinaryPrimitives.WriteUInt16LittleEndian(bytes, (ushort)record.Key.Length);
        BinaryPrimitives.WriteInt32LittleEndian(bytes.AsSpan(sizeof(ushort)), record.Value.Length);
        return bytes;
    })];
}
