using Aurigraph.Storage.States;

namespace Aurigraph.Contracts.Tests.Storage;

/// <summary>RocksDB stays within the memory that its settings give it.</summary>
public sealed class StoreMemoryTests : IDisposable
{
    private const int RowSize = 1_000;

    private readonly string _folder = Directory.CreateTempSubdirectory("store-memory-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public void Write_buffers_together_take_at_most_their_size_times_their_number(int buffers)
    {
        const long BufferBytes = 1_000_000;
        using var database = RocksDatabase.Open(_folder, new StateStoreSettings { WriteBuffer = new(BufferBytes), WriteBuffers = buffers });
        long most = 0;

        for (int account = 0; account < 8_000; account++)
        {
            database.Put(AccountKey.Of(0, account), new byte[RowSize]);
            database.Commit(isSynced: false);
            most = Math.Max(most, database.Property("rocksdb.cur-size-all-mem-tables"));
        }

        // RocksDB allocates a buffer in eighths.
        Assert.InRange(most, BufferBytes / 4, buffers * BufferBytes * 9 / 8);
    }

    [Fact]
    public void Each_store_fills_a_cache_of_its_own_up_to_its_size()
    {
        var settings = new StateStoreSettings { Cache = new(400_000) };
        using var first = RocksDatabase.Open(Path.Combine(_folder, "a"), settings);
        using var second = RocksDatabase.Open(Path.Combine(_folder, "b"), settings);

        ReadAll(first, new InitialRows(100, 1, RowSize));
        ReadAll(second, new InitialRows(2_000, 2, RowSize));

        Assert.InRange(first.Memory().CacheBytes, 100 * RowSize, 200 * RowSize);
        Assert.InRange(second.Memory().CacheBytes, 300_000, 400_000);
    }

    private static void ReadAll(RocksDatabase database, InitialRows rows)
    {
        database.Load(rows);
        for (long account = 0; account < rows.Count; account++)
            Assert.Equal(rows.Balance, AccountRow.BalanceOf(database.Get(AccountKey.Of(0, account))));
    }
}
