using Aurigraph.Capacity.Hardware;
using Aurigraph.Runs.Tests;
using Aurigraph.Scenarios.Machines;

namespace Aurigraph.Studies.Tests.Planning;

public sealed class MachineFilesTests
{
    private const string Own = "name,cores,memory,disk,network,price\nbig,16,64 GB,2 x 960 GB NVMe,10 Gbit/s,146 EUR/month\n";

    [Theory]
    [InlineData(Own, "EUR")]
    [InlineData("name,cores,RAM,Disk (MB/s),Disk (GB),NIC,Price per GB (£/month),£/month\nbig,2 x 8,4 x 16 GB,500,1920,10 GbE,0.05,146\n", "GBP")]
    [InlineData("Offer\n\nServer;Cores;RAM (GB);Disk (TB);Uplink (Mbit/s);Price per month\r\nbig;16;64;1,92;10000;146,00 €\r\n", "EUR")]
    [InlineData("type\tcores\tmemory_gb\tdisk_gb\tnic_gbps\tchf_per_hour\nbig\t16\t64\t1920\t10\t0.2\n", "CHF")]
    [InlineData("name,cores,ram,ssd,nic,price,currency,per\nbig,16,64GB,1920GB,10Gb/s,$0.20,CAD,hour\n", "CAD")]
    public void A_list_is_read_as_spreadsheets_save_it(string text, string currency)
    {
        MachineList list = Read(text, out IReadOnlyList<string> errors)!;

        Assert.Empty(errors);
        MachineType type = Assert.Single(list.Types);
        Assert.Equal((currency, 16, false, 64e9, 1.25e9), (list.Currency, type.Threads, type.HasSiblings, type.MemoryBytes, type.Nic.Value));
        Assert.Equal((146, 1.92e12), (Math.Round(type.Price, 6), Math.Round(type.Local!.Bytes)));
        Assert.True(type.Local.Speed.SyncSeconds.IsGuess);
    }

    [Fact]
    public void The_bursts_of_a_price_site_are_not_counted_on()
    {
        MachineList list = Read("""
            Name,API Name,Instance Memory,vCPUs,Instance Storage,Network Performance,On Demand,Linux Reserved cost
            Large,x1.large,8 GiB,2 vCPUs,EBS only,Up to 12.5 Gigabit,$0.1008 hourly,unavailable
            Small,t1.small,8 GiB,2 vCPUs for a 4h 48m burst,EBS only,Low,$0.0208 hourly,unavailable
            Rare,x1.rare,512 GiB,96 vCPUs,3800 GB (2 * 1900 GB NVMe SSD),8x 100 Gigabit,unavailable,unavailable
            """, out _)!;

        MachineType type = Assert.Single(list.Types);
        Assert.Equal(("x1.large", true, true), (type.Name, type.HasSiblings, type.Nic.IsGuess));
        Assert.InRange(8 * type.Nic.Value, 0.5e9, 1e9);
        Assert.Contains(list.Remarks, remark => remark.EndsWith("not used: Name, Linux Reserved cost", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("month\n", "month\nother,8,8 GB,,,$50/month\n", "list.csv:3: price: `$50/month` is in USD, but the list is in EUR")]
    [InlineData("64 GB", "64 GX", "list.csv:2: memory: `64 GX` has an unknown unit")]
    [InlineData("NVMe", "NVMe (RAID 1)", "write the usable size")]
    [InlineData("146", "0", "no row is a machine with a price")]
    [InlineData("64 GB", "64", "has no unit")]
    [InlineData("/month", "", "needs one period")]
    [InlineData("/month", "/fortnight", "is no price")]
    [InlineData(" EUR", "", "has no currency")]
    [InlineData("memory", "brain", "no column such as `memory (GiB)`")]
    public void A_doubt_is_refused_with_its_place(string right, string wrong, string error)
    {
        Assert.Null(Read(Own.Replace(right, wrong, StringComparison.Ordinal), out IReadOnlyList<string> errors));
        Assert.Contains(error, Assert.Single(errors), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("gp3", 100, 125, 3_000, 1, 8)]
    [InlineData("gp3", 100, 500, 10_000, 1, 8 + 15 + 35)]
    [InlineData("io2", 100, 125, 70_000, 1, 12.5 + 2_080 + 1_472 + 192)]
    [InlineData("st1", 100, 80, 0, 1, 2_048 * 0.045)]
    [InlineData("st1", 40_002, 80, 0, 3, 40_002 * 0.045)]
    public void Volumes_keep_their_caps_and_cost_what_the_list_says(string name, double gib, double mibs, double iops, int count, double price)
    {
        MachineList aws = MachineFiles.Read(["aws"], out _)!;

        DiskOffer disk = aws.Volumes.Single(v => v.Name == name).Providing(gib * (1 << 30), mibs * (1 << 20), iops)!;

        Assert.Empty(aws.Remarks);
        Assert.Equal(count, disk.Count);
        Assert.Equal(price, disk.Price, 6);
    }

    private static MachineList? Read(string text, out IReadOnlyList<string> errors)
    {
        using var folder = ScenarioFolder.With("list.csv", text);
        return MachineFiles.Read([folder["list.csv"]], out errors);
    }
}
