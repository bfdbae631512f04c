using Aurigraph.Capacity.Hardware;

namespace Aurigraph.Studies.Tests.Planning;

public sealed class MachineCellTests
{
    private static readonly Dictionary<string, string> Usual = new()
    {
        ["cpu"] = "8", ["memory"] = "32 GB", ["disk"] = "500 GB SSD", ["network"] = "1 Gbit/s", ["price"] = "70 EUR/month",
    };

    [Theory]
    [InlineData("25 Gbit/s burst (800 Mbit/s guaranteed)", 800e6, false)]
    [InlineData("Baseline 750 Mbps, up to 12.5 Gbps", 750e6, false)]
    [InlineData("40/5 Gbps", 5e9, false)]
    [InlineData("1 to 5 Gbps", 1e9, false)]
    [InlineData("2 gb/s", 2e9, false)]
    [InlineData("250 MB/s", 2e9, false)]
    [InlineData("2 x 25GbE SFP28", 25e9, false)]
    [InlineData("Dual port 10GBASE-T", 10e9, false)]
    [InlineData("1 GBit/s-Port, 20 TB traffic", 1e9, false)]
    [InlineData("Up to 25 Gigabit", 3.12e9, true)]
    [InlineData("10 Gbps burst", 3.12e9, true)]
    [InlineData("5.00 TB", 1e9, true)]
    public void A_network_has_the_speed_that_it_sustains(string cell, double bits, bool isGuess)
    {
        Rated nic = Machine("network", cell).Nic;

        Assert.Equal((bits, isGuess), (Math.Round(8 * nic.Value), nic.IsGuess));
    }

    [Theory]
    [InlineData("4 x 6 TB SATA / 2 x 256 GB NVMe", 512e9, false)]
    [InlineData("2 x 480GB SATA boot, 4 x 3.84TB U.2 NVMe RAID 10", 7.68e12, false)]
    [InlineData("2 x 512 GB NVMe SSD (Gen4, Software-RAID 1)", 512e9, false)]
    [InlineData("2x SSD NVMe 960GB Soft RAID", 1.92e12, false)]
    [InlineData("480 GB x 3", 1.44e12, false)]
    [InlineData("3800 GB (2 * 1900 GB NVMe SSD)", 3.8e12, false)]
    [InlineData("2 x 1,900 GB", 3.8e12, false)]
    [InlineData("1.920 GB", 1.92e12, false)]
    [InlineData("2 x 300 NVMe SSD", 600e9, false)]
    [InlineData("2 x 480 GB SATA", 960e9, false)]
    [InlineData("2 x 12 TB SATA", 24e12, true)]
    [InlineData("2 x 14 TB SATA 6 Gb/s 7200 rpm", 28e12, true)]
    [InlineData("5 x 1.2TB 10K SAS RAID 5", 4.8e12, true)]
    [InlineData("350 GB HDD + 900MB swap", 350e9, true)]
    public void Disks_have_their_usable_size_and_their_medium(string cell, double bytes, bool spins)
    {
        DiskOffer disk = Machine("disk", cell).Local!;

        Assert.Equal((bytes, spins, spins ? 10e-3 : 200e-6), (Math.Round(disk.Bytes), disk.IsSpinning, disk.Speed.SyncSeconds.Value));
    }

    [Theory]
    [InlineData("8 GB x 6", 48e9)]
    [InlineData("256GB (8x32GB) RDIMM", 256e9)]
    [InlineData("32GB DDR4 ECC 3200MHz", 32e9)]
    [InlineData("16 Go", 16e9)]
    public void Memory_is_the_sum_of_its_modules(string cell, double bytes) => Assert.Equal(bytes, Machine("memory", cell).MemoryBytes);

    [Theory]
    [InlineData("AMD EPYC 9454P, 48C/96T, 2.75 GHz", 96, true)]
    [InlineData("Intel Xeon-E 2386G - 6c/12t - 3.5 GHz/4.7 GHz", 12, true)]
    [InlineData("2 x Intel Xeon Silver 4314 (16 cores each)", 32, false)]
    [InlineData("AMD Ryzen 7 PRO 8700GE Octa-Core", 8, false)]
    [InlineData("Intel Core i7-8700T, 6 cores / 12 threads", 12, true)]
    [InlineData("4x2.5GHz", 4, true)]
    [InlineData("6 vCPU Cores", 6, true)]
    [InlineData("4 dedicated vCPUs", 4, true)]
    public void Threads_are_told_from_the_model_of_a_processor(string cell, int threads, bool hasSiblings)
    {
        MachineType type = Machine("cpu", cell);

        Assert.Equal((threads, hasSiblings), (type.Threads, type.HasSiblings));
    }

    [Theory]
    [InlineData("7200 EUR per 3 years", 200)]
    [InlineData("$0.10 / 1 hour", 73)]
    [InlineData("$1,152/mo", 1_152)]
    [InlineData("€0.08/h (€49.90/mo)", 49.9)]
    [InlineData("from €49/mo + €39 setup", 49)]
    [InlineData("€199.00/month excl. 19% VAT", 199)]
    [InlineData("$60 monthly", 60)]
    public void A_price_is_that_of_a_month(string cell, double price) => Assert.Equal(price, Machine("price", cell).Price, 6);

    [Theory]
    [InlineData("network", "10 Gbit/s optional")]
    [InlineData("network", "-1 Gbit/s")]
    [InlineData("memory", "64 GB, upgradable to 128 GB")]
    [InlineData("memory", "32-128 GB")]
    [InlineData("memory", "64 GB (4 x 8 GB)")]
    [InlineData("disk", "up to 4 x 2 TB")]
    [InlineData("disk", "2 x 960 GB RAID 50")]
    [InlineData("disk", "ask us")]
    [InlineData("cpu", "8 or 16")]
    [InlineData("cpu", "Xeon E-2336")]
    [InlineData("cpu", "16 cores / 8 threads")]
    [InlineData("price", "70 EUR/month per core")]
    [InlineData("price", "70 EUR/month + 0.01 EUR/hour")]
    [InlineData("price", "70-90 EUR/month")]
    [InlineData("price", "70 EUR/month, setup 39 EUR")]
    [InlineData("price", "on request")]
    public void A_row_with_a_cell_that_is_not_understood_whole_is_left_out_with_its_place(string column, string cell)
    {
        MachineList list = ListText.Read(Text(column, cell) + "good,2,4 GB,40 GB,1 Gbit/s,900 EUR/month\n");

        Assert.Equal("good", Assert.Single(list.Types).Name);
        Assert.Contains(list.Remarks, remark => remark.Contains($"left out: line 2, {column}: `{cell}`", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("network", "25 Gbit/s burst (800 Mbit/s guaranteed)")]
    [InlineData("network", "5.00 TB")]
    [InlineData("disk", "4 x 6 TB HDD + 2 x 256 GB NVMe")]
    [InlineData("price", "€49/mo + €39 setup")]
    public void A_figure_that_is_read_but_not_used_is_noted(string column, string cell) => Assert.Contains(
        ListText.Read(Text(column, cell)).Remarks, remark => remark.EndsWith($"line 2, {column}: `{cell}`", StringComparison.Ordinal));

    private static string Text(string column, string cell) =>
        $"name,{string.Join(',', Usual.Keys)}\none,{string.Join(',', Usual.Select(c => $"\"{(c.Key == column ? cell : c.Value)}\""))}\n";

    private static MachineType Machine(string column, string cell) => Assert.Single(ListText.Read(Text(column, cell)).Types);
}
