using Aurigraph.Storage.States;

namespace Aurigraph.Contracts.Tests.Storage;

/// <summary>The rows that accounts have from the start, in databases that may share their files.</summary>
public sealed class InitialRowsTests : IDisposable
{
    // More than one table file.
    private static readonly InitialRows Rows = new(2_500, 77, 4_000);
    private static readonly StateStoreSettings Settings = new() { WriteBuffer = new(1_000_000) };

    private readonly string _folder = Directory.CreateTempSubdirectory("initial-rows-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void Rows_bypass_the_write_buffer_and_survive_a_restart()
    {
        using (RocksDatabase database = Loaded("a", Rows))
            Assert.Equal(0, database.Property("rocksdb.num-entries-active-mem-table"));

        using var again = RocksDatabase.Open(Path.Combine(_folder, "a"), Settings);
        AssertHas(again, Rows);
    }

    [Fact]
    public void A_database_keeps_shared_rows_when_the_one_that_built_them_is_wiped()
    {
        using RocksDatabase first = Loaded("a", Rows);
        using RocksDatabase second = Loaded("b", Rows);
        // Each file that RocksDB writes has a random identity in it.
        Assert.Equal(File.ReadAllBytes(Tables("a")[0]), File.ReadAllBytes(Tables("b")[0]));

        first.Dispose();
        Directory.Delete(Path.Combine(_folder, "a"), recursive: true);

        AssertHas(second, Rows);
    }

    [Fact]
    public void Changes_of_one_database_reach_no_other_even_after_a_compaction()
    {
        using RocksDatabase first = Loaded("a", Rows);
        first.Put(AccountKey.Of(0, 5), new byte[8]);
        first.Commit(isSynced: false);
        first.Merge();

        using RocksDatabase second = Loaded("b", Rows);

        AssertHas(second, Rows);
    }

    [Fact]
    public void Other_rows_are_not_shared()
    {
        InitialRows few = Rows with { Count = 10 };
        using RocksDatabase first = Loaded("a", few);
        using RocksDatabase second = Loaded("b", few with { Balance = 78 });

        AssertHas(second, few with { Balance = 78 });
    }

    [Fact]
    public void A_start_after_a_crash_replaces_rows_and_unfinished_files()
    {
        Loaded("a", Rows).Dispose();
        string unfinished = Directory.CreateDirectory(Path.Combine(_folder, "a", "unfinished")).FullName;
        File.WriteAllText(Path.Combine(unfinished, "0"), "torn");
        using var database = RocksDatabase.Open(Path.Combine(_folder, "a"), Settings);

        BalanceLayout.Rows(database, _folder, new(100, 5), rowSize: 20, rowsAtStart: 30);

        AssertHas(database, new InitialRows(30, 5, 20));
        Assert.False(Directory.Exists(unfinished));
    }

    private static void AssertHas(RocksDatabase database, InitialRows rows)
    {
        long next = 0;
        byte[] expected = new byte[rows.RowSize];
        database.Visit(AccountKey.First, AccountKey.End, (key, row) =>
        {
            AccountRow.Write(expected, next, rows.Balance);
            Assert.True(key.SequenceEqual(AccountKey.Of(0, next)) && row.SequenceEqual(expected), $"Row {next} differs.");
            next++;
            return true;
        });
        Assert.Equal(rows.Count, next);
    }

    private string[] Tables(string name) => [.. Directory.GetFiles(Path.Combine(_folder, name), "*.sst").Order(StringComparer.Ordinal)];

    private RocksDatabase Loaded(string name, InitialRows rows)
    {
        var database = RocksDatabase.Open(Path.Combine(_folder, name), Settings);
        database.Load(rows);
        return database;
    }
}
