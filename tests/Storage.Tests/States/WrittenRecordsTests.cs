using Aurigraph.Node.Records;
using Aurigraph.Storage.States.Keyed;
using Aurigraph.Units;

namespace Aurigraph.Storage.Tests.States;

public sealed class WrittenRecordsTests
{
    [Theory]
    [InlineData(0, 10)]
    [InlineData(300, 10)]
    [InlineData(5_000, 0)]
    [InlineData(5_000, 600)]
    [InlineData(60_000, 300)]
    public void A_record_is_either_missing_or_has_its_latest_value(long cacheBytes, int valueBytesMax)
    {
        var cache = new WrittenRecords(new ByteCount(cacheBytes));
        var draws = new SeededGenerator(1);
        Dictionary<string, byte[]?> latest = [];
        string DrawKey() => $"ключ/{draws.NextInt64(200)}";
        for (int step = 0; step < 20_000; step++)
        {
            (string written, string read) = (DrawKey(), DrawKey());
            long length = draws.NextInt64(2) == 0 ? valueBytesMax / 2 : draws.NextInt64(valueBytesMax + 1);
            latest[written] = draws.NextInt64(10) == 0 ? null : [.. Enumerable.Repeat((byte)step, (int)length)];
            cache.Apply(new RecordChanges([written], [latest[written]]));

            if (Find(cache, read) is { } found)
                Assert.Equal(latest[read], found);
        }
    }

    [Fact]
    public void Records_that_fit_stay_however_often_they_change()
    {
        var cache = new WrittenRecords(new ByteCount(200_000));
        string[] keys = [.. Enumerable.Range(0, 120).Select(number => $"{number}")];
        for (int round = 0; round < 5; round++)
            cache.Apply(new RecordChanges(keys, [.. keys.Select(_ => new byte[1_000])]));

        Assert.All(keys, key => Assert.NotNull(Find(cache, key)));
    }

    [Fact]
    public void A_record_that_is_written_often_outlasts_those_that_are_written_once()
    {
        var cache = new WrittenRecords(new ByteCount(200_000));
        for (int number = 0; number < 2_000; number++)
        {
            cache.Apply(new RecordChanges([number % 10 == 0 ? "hot" : $"{number}"], [new byte[1_000]]));
            Assert.True(number < 300 || Find(cache, "hot") is not null, $"It is gone after {number} records.");
        }

        Assert.Null(Find(cache, "1"));
    }

    private static byte[]? Find(WrittenRecords cache, string key)
    {
        byte[]?[] values = new byte[]?[1];
        cache.Find([key], values);
        return values[0];
    }
}
