using Aurigraph.Capacity.Hardware;
using Aurigraph.Scenarios.Machines;

namespace Aurigraph.Studies.Tests.Planning;

public sealed class MachineFilesTests
{
    private const string Own = "name,cores,memory,disk,network,price\nbig,16,64 GB,2 x 960 GB NVMe,10 Gbit/s,146 EUR/month\n";

    [Theory]
    [InlineData(Own, "EUR")]
    [InlineData("name,cores,RAM,Disk (MB/s),Disk (GB),NIC,Price per GB (£/month),£/month\n"
        + "big,2 x 8,4 x 16 GB,500,1920,10 GbE,0.05,146\n", "GBP")]
    [InlineData("Offer\n\nServer;Cores;RAM (GB);Disk (TB);Uplink (Mbit/s);Price per month\r\nbig;16;64;1,92;10000;146,00 €\r\n", "EUR")]
    [InlineData("type\tcores\tmemory_gb\tdisk_gb\tnic_gbps\tchf_per_hour\nbig\t16\t64\t1920\t10\t0.2\n", "CHF")]
    [InlineData("name,cores,ram,ssd,nic,price,currency,per\nbig,16,64GB,1920GB,10Gb/s,$0.20,CAD,hour\n", "CAD")]
    public void A_list_is_read_as_spreadsheets_save_it(string text, string currency)
    {
        MachineList list = ListText.Read(text);

        MachineType type = Assert.Single(list.Types);
        Assert.Equal((currency, 16, false, 64e9, 1.25e9),
            (list.Currency, type.Threads, type.HasSiblings, type.MemoryBytes, type.Nic.Value));
        Assert.Equal((146, 1.92e12), (Math.Round(type.Price, 6), Math.Round(type.Local!.Bytes)));
        Assert.True(type.Local.Speed.SyncSeconds.IsGuess);
    }

    [Fact]
    public void The_bursts_of_a_price_site_are_not_counted_on()
    {
        MachineList list = ListText.Read("""
            Name,API Name,Instance Memory,vCPUs,Instance Storage,Network Performance,On Demand,Linux Reserved cost
            Large,x1.large,8 GiB,2 vCPUs,EBS only,Up to 12.5 Gigabit,$0.1008 hourly,unavailable
            Small,t1.small,8 GiB,2 vCPUs for a 4h 48m burst,EBS only,Low,$0.0208 hourly,unavailable
            Rare,x1.rare,512 GiB,96 vCPUs,3800 GB (2 * 1900 GB NVMe SSD),8x 100 Gigabit,unavailable,unavailable
            """);

        MachineType type = Assert.Single(list.Types);
        Assert.Equal(("x1.large", true, true), (type.Name, type.HasSiblings, type.Nic.IsGuess));
        Assert.InRange(8 * type.Nic.Value, 0.5e9, 1e9);
        Assert.Contains(list.Remarks, remark => remark.EndsWith("not used: Name, Linux Reserved cost", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("month\n", "month\nother,8,8 GB,,,$50/month\n", "list.csv:3: price: `$50/month` is in USD, but the list is in EUR")]
    [InlineData("64 GB", "64 GX", "list.csv:2: memory: `64 GX` has an unknown unit")]
    [InlineData("NVMe", "NVMe (optional)", "has an unknown unit or word, `optional`")]
    [InlineData("146", "0", "no row is a machine with a price")]
    [InlineData("64 GB", "64", "has no unit")]
    [InlineData("/month", "", "has no period")]
    [InlineData("price", "price per hour", "needs one period")]
    [InlineData("/month", "/fortnight", "is no price")]
    [InlineData(" EUR", "", "has no currency")]
    [InlineData("memory", "brain", "no column such as `memory (GiB)`")]
    public void A_doubt_is_refused_with_its_place(string right, string wrong, string error) => Assert.Contains(
        error, Assert.Single(ListText.Errors(Own.Replace(right, wrong, StringComparison.Ordinal))), StringComparison.Ordinal);

    [Theory]
    [InlineData("gp3", 100, 125, 3_000, 1, 8)]
    [InlineData("gp3", 100, 500, 10_000, 1, 8 + 15 + 35)]
    [InlineData("io2", 100, 125, 70_000, 1, 12.5 + 2_080 + 1_472 + 192)]
    [InlineData("st1", 100, 80, 0, 1, 2_048 * 0.045)]
    [InlineData("st1", 40_002, 80, 0, 3, 40_002 * 0.045)]
    public void Volumes_keep_their_caps_and_cost_what_the_list_says(
        string name, double gib, double mibs, double iops, int count, double price)
    {
        MachineList aws = MachineFiles.Read(["aws"], out _)!;

        DiskOffer disk = aws.Volumes.Single(v => v.Name == name).Providing(gib * (1 << 30), mibs * (1 << 20), iops)!;

        Assert.Contains("--allow erased-disks", Assert.Single(aws.Remarks), StringComparison.Ordinal);
        Assert.Equal(count, disk.Count);
        Assert.Equal(price, disk.Price, 6);
    }

    [Theory]
    [InlineData("Name,vCPU,RAM,Price/hour,Price/month\na,8,32 GB,€0.09,€55.50\n", 55.5)]
    [InlineData("Model,Year,vCPUs,memory,price per month,currency\na,2024,8,32 GB,75,EUR\n", 75)]
    [InlineData("name,vCPUs,memory,price,currency,per\na,8,32 GB,4800,EUR,2 year\n", 200)]
    [InlineData("#,Model,Cores,RAM,Price per month\n#1,a,8,32 GB,€ 210\n", 210)]
    [InlineData("# name,vCPUs,memoryGiB,pricePerMonthUSD\na,8,32,80\n", 80)]
    [InlineData("name,vCPUs,RAM (GB),price per month\n,-,GB,€\na,8,32,40\n", 40)]
    [InlineData("name,vCPUs,RAM,price\n,,GB,EUR/month\na,8,32,40\n", 40)]
    [InlineData("name,vCPUs,RAM,price\nb,8,32,768 GB,9 EUR/month\na,8,32 GB,40 EUR/month\n", 40)]
    public void The_name_and_the_monthly_price_are_found(string text, double price)
    {
        MachineType type = Assert.Single(ListText.Read(text).Types);

        Assert.Equal(("a", price), (type.Name, type.Price));
    }

    [Fact]
    public void The_figures_of_a_machine_are_shown_as_they_were_read() => Assert.Equal(
        "16 vCPUs (16 cores), 64 GB, 2 x 960 GB NVMe (speed guessed), 10 Gbit/s, 146 EUR a month", ListText.Read(Own).Types[0].Figures);

    [Fact]
    public void Borrowed_volumes_are_named_as_a_source() => Assert.StartsWith("prices of list.csv; volumes and traffic: AWS",
        ListText.Read("name,vCPUs,memory,price\na,4,16 GB,$0.2/hour\n").Source, StringComparison.Ordinal);

    [Fact]
    public void Many_bad_rows_make_one_short_note_that_shows_each_cause()
    {
        string bad = string.Concat(Enumerable.Range(1, 500).Select(i => $"m{i},8,{i} GX,1 TB,,9 EUR/month\n"));

        string note = Assert.Single(ListText.Read(Own + bad + "last,8,8 GB,some,,9 EUR/month\n").Remarks.Except(ListText.Read(Own).Remarks));

        Assert.Contains("line 503, disk: `some`", note, StringComparison.Ordinal);
        Assert.EndsWith("and 497 more", note, StringComparison.Ordinal);
    }

    [Fact]
    public void Cheaper_hard_disks_do_not_displace_flash() => Assert.Equal(2, ListText.Read("""
        name,vCPUs,memory,disk,disk bandwidth,iops,sync,price
        slow,8,32 GB,8 TB HDD,500 MB/s,5000,1 ms,40 EUR/month
        fast,8,32 GB,1 TB SSD,500 MB/s,5000,1 ms,50 EUR/month
        worse,8,32 GB,1 TB SSD,500 MB/s,5000,1 ms,60 EUR/month
        """).Types.Count);

    [Theory]
    [InlineData(1_024, 0, 1_024, 40, 0.025)]
    [InlineData(256, 0, 256, 10, 0.1)]
    [InlineData(256, 79, 2_048, 80, 0.0125)]
    [InlineData(10_240, 0, 10_240, 400, 0.01)]
    public void A_request_to_a_volume_of_hard_disks_costs_a_mebibyte(double gib, double reads, double bought, double iops, double sync)
    {
        DiskOffer disk = MachineFiles.OfCatalog().Volumes.Single(v => v.Name == "st1").Providing(gib * (1 << 30), 1 << 20, reads)!;

        Assert.True(disk.IsSpinning);
        Assert.Equal((bought, iops, sync), (disk.Bytes / (1 << 30), disk.Speed.Reads.Value, disk.Speed.SyncSeconds.Value));
    }
}
