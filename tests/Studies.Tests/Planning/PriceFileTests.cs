using Aurigraph.Capacity.Planning;
using Aurigraph.Runs.Tests;
using Aurigraph.Studies.Planning;

namespace Aurigraph.Studies.Tests.Planning;

public sealed class PriceFileTests
{
    private const string Whole = "item,size,price,currency\ncore,,5,EUR\nmemory,1GB,1.5,EUR\nnic,10Gbps,20,EUR\ndisk,2GB/s,30,EUR\n";

    [Theory]
    [InlineData(Whole)]
    [InlineData("\uFEFFsep=;\r\n# our offer\r\nItem;Size;Price;Currency\r\nCore;;5;eur\r\n\r\nmemory;1GB;1,5;€\r\nnic;10Gbps;20;EUR\r\n"
        + "disk;2GB/s;30;EUR\r\n;;;\r\n")]
    [InlineData("Our offer\n\nPrice\tItem\tSize\tCurrency\n5,00 €\tcore\t\tEUR\n1,50 €\tmemory\t1 GB\tEUR\n20\tnic\t10 Gbit/s\tEUR\n"
        + "1.250,00\tnic\t1 Gbit/s\tEUR\n30\tdisk\t2,5 GB/s\tEUR\n")]
    [InlineData(Whole + "nic,1Gbps,25,EUR\n")]
    public void A_file_replaces_all_guesses(string text)
    {
        PriceTable prices = Read(text, out IReadOnlyList<string> errors)!;
        Assert.Empty(errors);
        Assert.Equal((5, 1.5, 20, 30), (prices.Core, prices.Gigabyte, Assert.Single(prices.Nics).Price, Assert.Single(prices.Disks).Price));
    }

    [Theory]
    [InlineData("core,,5,EUR", "core,,5,USD", "prices.csv:2: currency: `USD` is not supported; convert")]
    [InlineData("core,,5,EUR", "core,,,EUR", "prices.csv:2: price: it is missing")]
    [InlineData("core,,5,EUR", "core,,1.500,EUR", "prices.csv:2: price: `1.500` may have a thousands separator")]
    [InlineData("core,,5,EUR", "core,,5,5,EUR", "prices.csv:2: the row has more cells")]
    [InlineData("core,,5,EUR\n", "", "no row gives the price of `core`; add one")]
    [InlineData("10Gbps", "fast", "prices.csv:4: size:")]
    [InlineData("core,,5,EUR", "core,,5,EUR\ncore,,6,EUR", "prices.csv:3: line 2 prices the same")]
    [InlineData(",currency", "", "prices.csv:1: every row has more cells than the header")]
    [InlineData(",currency", ",money", "the header has no column `currency`")]
    public void A_gap_or_another_currency_is_refused_with_its_place(string right, string wrong, string error)
    {
        Assert.Null(Read(Whole.Replace(right, wrong, StringComparison.Ordinal), out IReadOnlyList<string> errors));
        Assert.Contains(error, Assert.Single(errors), StringComparison.Ordinal);
    }

    [Fact]
    public void A_wider_and_cheaper_disk_does_not_hide_one_with_shorter_syncs() => Assert.Equal([0.02, 0.02, 0.001],
        Read("item,size,price,currency,sync\ncore,,5,EUR\nmemory,1GB,1,EUR\nnic,1Gbps,0,EUR\n"
            + "disk,250MB/s,80,EUR,1ms\ndisk,500MB/s,45,EUR,20ms\ndisk,250MB/s,30,EUR,20ms\n", out _)!.Disks.Select(d => d.Speed.SyncSeconds.Value));

    [Fact]
    public void Periods_IOPS_and_a_unit_in_the_header_are_read_and_other_columns_are_named()
    {
        PriceTable prices = Read("item,size,price,currency,sync (ms),per,iops,colour\ncore,,0.01,EUR,,hour\nmemory,1GB,1,EUR\n"
            + "nic,1Gbps,0,EUR\ndisk,125MB/s,8,EUR,5,month,3000,red\nstorage,1GB,0.04,EUR\n", out _)!;

        Assert.Equal(7.3, prices.Core, 6);
        Assert.Equal((0.005, 3_000), (prices.Disks[0].Speed.SyncSeconds.Value, prices.Disks[0].Speed.Reads.Value));
        Assert.Equal((0.04, null), (prices.Storage, prices.Traffic));
        Assert.EndsWith("columns not used: colour", Assert.Single(prices.Remarks), StringComparison.Ordinal);
    }

    private static PriceTable? Read(string text, out IReadOnlyList<string> errors)
    {
        using var folder = ScenarioFolder.With("prices.csv", text);
        return PriceFile.Read(folder["prices.csv"], out errors);
    }
}
