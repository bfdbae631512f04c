using Aurigraph.Capacity.Hardware;
using Aurigraph.Scenarios.Machines;

namespace Aurigraph.Studies.Tests.Planning;

public sealed class MachineChoiceTests
{
    private const string Catalogue = """
        InstanceType,vCPUs,MemoryGiB,Price,SpotPrice,Region,AvailabilityZone
        k7.large,2.0,8.0,0.1,0.03,north-1,north-1a
        k7.large,2.0,8.0,0.1,0.04,north-1,north-1b
        k7i.xlarge,4.0,16.0,0.2,0.05,north-1,north-1a
        k7.large,2.0,8.0,0.12,0.03,south-2,south-2a
        q2-standard-8,8.0,32.0,0.4,0.1,north-1,north-1a
        """;

    private static readonly ListChoices InDollars = new() { Columns = new Dictionary<string, string> { ["price"] = "Price (USD/hour)" } };

    [Theory]
    [InlineData("t1.micro,2,", MachineTrait.Bursting)]
    [InlineData("t3a.xlarge,4,", MachineTrait.Bursting)]
    [InlineData("Standard_B4ms,4,", MachineTrait.Bursting)]
    [InlineData("e2-medium,2,", MachineTrait.Bursting)]
    [InlineData("own,2 vCPUs for a 4h 48m burst,", MachineTrait.Bursting)]
    [InlineData("own,2,Burstable", MachineTrait.Bursting)]
    [InlineData("c7gn.xlarge,4,", MachineTrait.Arm)]
    [InlineData("t2a-standard-4,4,", MachineTrait.Arm)]
    [InlineData("Standard_D4pds_v5,4,", MachineTrait.Arm)]
    [InlineData("CAX21,4,", MachineTrait.Arm)]
    [InlineData("own,4,Ampere Altra", MachineTrait.Arm)]
    public void Bursting_cores_and_Arm_are_used_only_on_request(string start, MachineTrait trait)
    {
        string text = $"name,vCPUs,type,memory,price\n{start},8 GB,$20/month\n", option = $"--allow {ListChoices.Word(trait)}";

        MachineList usual = ListText.Read(text + "g4dn.xlarge,4,,8 GB,$90/month\n");

        Assert.Equal("g4dn.xlarge", Assert.Single(usual.Types).Name);
        Assert.Contains(usual.Remarks, remark => remark.Contains($"{option}: `{start.Split(',')[0]}`", StringComparison.Ordinal));
        Assert.EndsWith($"add {option}", Assert.Single(ListText.Errors(text)), StringComparison.Ordinal);
        Assert.Single(ListText.Read(text, new ListChoices { Allowed = [trait] }).Types);
    }

    [Theory]
    [InlineData("Standard_E8-2s_v5", 2)]
    [InlineData("E8-4ads v5", 4)]
    [InlineData("Standard_DS13-2_v2", 2)]
    [InlineData("Standard_E8s_v5", 8)]
    [InlineData("d2-4", 8)]
    public void A_constrained_size_has_the_vCPUs_after_its_hyphen(string name, int threads) =>
        Assert.Equal(threads, Assert.Single(ListText.Read($"name,vCPUs,memory,price\n{name},8,64 GB,$90/month\n").Types).Threads);

    [Fact]
    public void Cores_without_threads_are_noted_with_the_option_that_makes_them_vCPUs() => Assert.Contains(
        ListText.Read("NAME,CORES,MEMORY,PRICE\nown,4,16 GB,$25/month\n").Remarks,
        remark => remark.EndsWith("add --column vcpus=CORES", StringComparison.Ordinal));

    [Fact]
    public void An_optional_column_that_spoils_every_row_can_be_left_out()
    {
        const string Text = "name,vcpus,memory,price,network\ncpx31,4,8 GB,$15/month,shared / x86\ncax21,4,8 GB,$7/month,shared / arm\n";

        Assert.EndsWith("--column network=", ListText.Errors(Text)[^1], StringComparison.Ordinal);
        Assert.Single(ListText.Read(Text, new ListChoices { Columns = new Dictionary<string, string> { ["network"] = "" } }).Types);
    }

    [Fact]
    public void A_machine_with_shared_vCPUs_is_ordered_by_its_name_and_noted()
    {
        MachineList list = ListText.Read("Type,Server,vCPU,RAM,Disk,Price\nshared,V7,4,8 GB,80 GB,9 EUR/month\n");

        Assert.Equal("V7", Assert.Single(list.Types).Name);
        Assert.Contains(list.Remarks, remark => remark.Contains("shared vCPUs", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("Instance Storage (GB)", "own", "2 x 300 NVMe SSD", true)]
    [InlineData("Temp storage (GB)", "own", "600", true)]
    [InlineData("Local SSD", "own", "600 GB", true)]
    [InlineData("Disk", "own", "600 GB ephemeral", true)]
    [InlineData("Disk", "m5ad.4xlarge", "600 GB", true)]
    [InlineData("Disk", "own", "2 x 300 GB NVMe", false)]
    public void Disks_that_a_stop_erases_are_used_only_on_request(string header, string name, string cell, bool isErased)
    {
        string text = $"name,vCPUs,memory,{header},price\n{name},16,64 GB,{cell},$0.8/hour\n";

        MachineType usual = Assert.Single(ListText.Read(text).Types);
        DiskOffer asked = Assert.Single(ListText.Read(text, new ListChoices { Allowed = [MachineTrait.ErasedDisks] }).Types).Local!;

        Assert.Equal(isErased, usual.Local is null);
        Assert.Equal(isErased, usual.Figures.Contains("erased by a stop, not used", StringComparison.Ordinal));
        Assert.Equal((600e9, isErased), (asked.Bytes, asked.IsErasedByStop));
    }

    [Fact]
    public void The_example_list_offers_no_instance_store_by_default() =>
        Assert.All(MachineFiles.OfCatalog().Types, type => Assert.Null(type.Local));

    [Fact]
    public void A_catalogue_is_told_at_once_all_that_it_needs()
    {
        IReadOnlyList<string> errors = ListText.Errors(Catalogue);

        Assert.Equal(2, errors.Count);
        Assert.Contains("`Price` has no currency and no period", errors[0], StringComparison.Ordinal);
        Assert.EndsWith("--column 'price=Price (USD/hour)'", errors[0], StringComparison.Ordinal);
        Assert.EndsWith("(`north-1`, `south-2`); choose, as in --only region=north-1", errors[1], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("k7.large", 87.6, "region=South-2")]
    [InlineData("k7.large k7i.xlarge q2-standard-8", 73, "region=north-*")]
    [InlineData("k7i.xlarge q2-standard-8", 146, "family!=k7")]
    [InlineData("k7.large q2-standard-8", 73, "region!=south-2", "family=k7", "family=q2")]
    [InlineData("k7.large", 73, "availability zone=north-1b")]
    public void Filters_choose_rows_and_equal_rows_merge(string names, double firstPrice, params string[] filters)
    {
        MachineList list = ListText.Read(Catalogue, InDollars with { Filters = [.. filters.Select(filter => RowFilter.Read(filter)!)] });

        Assert.Equal((names, firstPrice), (string.Join(' ', list.Types.Select(type => type.Name)), Math.Round(list.Types[0].Price, 6)));
    }

    [Theory]
    [InlineData("region=west", "--only region=west leaves no row; the list has `north-1`, `south-2`")]
    [InlineData("colour=red", "--only colour: the list has no such column")]
    public void A_filter_that_does_not_suit_the_list_is_refused(string filter, string error) => Assert.Contains(
        error, ListText.Errors(Catalogue, InDollars with { Filters = [RowFilter.Read(filter)!] })[0], StringComparison.Ordinal);

    [Fact]
    public void Columns_with_other_names_can_be_mapped()
    {
        const string Text = "Naam,Kernen,Geheugen,Prijs,Opslag\nklein,4,16384,30,200 GB\n";
        Dictionary<string, string> columns = new()
        {
            ["name"] = "naam", ["vcpus"] = "Kernen", ["memory"] = "Geheugen (MiB)", ["price"] = "Prijs (EUR/month)", ["disk"] = "Opslag",
        };

        MachineType type = Assert.Single(ListText.Read(Text, new ListChoices { Columns = columns }).Types);

        Assert.Equal(("klein", 4, 16L << 30, 30, 200e9), (type.Name, type.Threads, (long)type.MemoryBytes, type.Price, type.Local!.Bytes));
        Assert.EndsWith("--column name=HEADER --column vcpus=HEADER --column memory=HEADER --column price=HEADER",
            Assert.Single(ListText.Errors(Text)), StringComparison.Ordinal);
    }

    [Fact]
    public void A_list_with_too_many_rows_is_refused_unless_a_filter_cuts_it_down()
    {
        string text = "name,vCPUs,memory (GB),EUR/month\n" + string.Concat(Enumerable.Range(1, 3_001).Select(i => $"m{i},2,{i},{i}\n"));

        Assert.Contains("3,001 different rows; at most 3,000", Assert.Single(ListText.Errors(text)), StringComparison.Ordinal);
        Assert.Equal(1_111, ListText.Read(text, new ListChoices { Filters = [RowFilter.Read("name=m1*")!] }).Types.Count);
    }
}
