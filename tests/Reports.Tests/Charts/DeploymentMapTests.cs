using System.Xml.Linq;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports.Charts;
using Aurigraph.Reports.Maps;
using Aurigraph.Units;

namespace Aurigraph.Reports.Tests.Charts;

public sealed class DeploymentMapTests
{
    private static readonly Host Server = new() { Id = "a", Cores = 16, Memory = new ByteCount(32_000_000_000), Machine = "m7i.4xlarge" };

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Equal_containers_are_drawn_once_with_their_number_and_their_nodes_share_a_disk(bool narrow)
    {
        string[] labels = Labels(DeploymentMap.Of(SampleResult.Experiment, SampleResult.Result, "map"), narrow);

        Assert.Single(labels, "4 × validator container");
        Assert.Single(labels, "5 validators on one disk");
    }

    [Fact]
    public void A_full_resource_is_marked_in_words_and_its_owner_is_named()
    {
        Chart map = DeploymentMap.Of(SampleResult.Experiment, Idle(c => c with { DiskUtilisation = 0.97 }), "map");

        Assert.Equal("full, 97 %", Assert.Single(Labels(map), label => label.StartsWith("full", StringComparison.Ordinal)));
        Assert.StartsWith("Full: the disk of validator-container-2. ", Assert.Single(map.Notes), StringComparison.Ordinal);
    }

    [Fact]
    public void Memory_that_does_not_suffice_for_a_start_is_full()
    {
        RunResult run = Idle(c => c) with { MemoryShortages = [new("validator-container-2", 600, 100)] };

        Assert.Contains("full, 600 %", Labels(DeploymentMap.Of(SampleResult.Experiment, run, "map")));
    }

    [Theory]
    [InlineData(0, "Nothing on the map is full.")]
    [InlineData(1, "Full: the memory of validator-container-2.")]
    public void Memory_near_its_limit_is_full_only_if_it_ran_out(int kills, string note)
    {
        RunResult run = Idle(c => c with { MemoryPeak = c.MemoryLimit - 1, MemoryKills = kills });

        Assert.StartsWith(note, DeploymentMap.Of(SampleResult.Experiment, run, "map").Notes[0], StringComparison.Ordinal);
    }

    [Fact]
    public void A_disk_without_room_is_full_although_it_is_idle()
    {
        NodeId node = SampleResult.Experiment.Deployment.Containers[0].Nodes[0];
        RunResult run = Idle(c => c) with { FullDisks = [new("validator-container-1", 1_000, node, 3)] };

        Assert.StartsWith("Full: the disk of validator-container-1.", DeploymentMap.Of(SampleResult.Experiment, run, "map").Notes[0],
            StringComparison.Ordinal);
    }

    [Fact]
    public void Without_a_run_there_are_sizes_and_no_use()
    {
        Chart map = DeploymentMap.Of(Design(Validators(2), []), null, "map");

        Assert.Contains("4 cores", Labels(map));
        Assert.DoesNotContain(Labels(map), label => label.Contains('%', StringComparison.Ordinal));
        Assert.Empty(map.Notes);
    }

    [Fact]
    public void Containers_on_a_host_take_its_disk_and_its_NIC()
    {
        string[] labels = Labels(DeploymentMap.Of(Design(Validators(2).Select(c => c with { Host = "a" }), [Server]), null, "map"), true);

        Assert.Contains("m7i.4xlarge: a", labels);
        Assert.Contains("10 validators; 10 nodes on one disk", labels);
        Assert.Equal(2, labels.Count(label => label == "the host’s"));
    }

    [Fact]
    public void A_thousand_nodes_on_equal_hosts_in_equal_zones_take_three_boxes()
    {
        Host[] hosts = [.. Enumerable.Range(0, 100).Select(i => Server with { Id = $"h{i}", Zone = $"zone-{i % 4}" })];
        Chart map = DeploymentMap.Of(Design(Validators(200).Select((c, i) => c with { Host = $"h{i / 2}" }), hosts), null, "map");

        Assert.Contains("In each of 4 sites: zone-0, zone-1, zone-2, zone-3", Labels(map));
        Assert.Contains(Labels(map), label => label.StartsWith("25 × m7i.4xlarge", StringComparison.Ordinal));
        Assert.Contains("2 × validator container", Labels(map));
        Assert.InRange(map.Draw(true).Height, 1, 300);
    }

    [Fact]
    public void Of_many_kinds_the_busiest_are_drawn_and_the_others_are_counted()
    {
        ExperimentDefinition design = Design(Validators(200).Select((c, i) => c with { Cores = i + 1 }), []);
        ContainerFigures last = SampleResult.Result.Containers[0] with { Id = "validator-container-200", CpuUtilisation = 0.95 };

        Chart map = DeploymentMap.Of(design, SampleResult.Result with { Containers = [last] }, "map");

        Assert.Contains("200 cores", Labels(map));
        Assert.Contains("Not drawn: 188 other kinds of container or host, with no higher use.", map.Notes);
        Assert.InRange(map.Draw(false).Height, 1, 900);
    }

    [Fact]
    public void Names_from_a_scenario_stay_text()
    {
        const string Name = "<script>\"&</script>";
        Host host = Server with { Id = Name, Machine = Name, Zone = Name };

        Chart map = DeploymentMap.Of(Design(Validators(1).Select(c => c with { Host = Name }), [host]), null, "map");

        Assert.Contains($"{Name}: {Name}", Labels(map));
        Assert.DoesNotContain("<script", map.Draw(false).ToString(), StringComparison.Ordinal);
    }

    private static IEnumerable<Container> Validators(int containers) =>
        SampleResult.Containers(NodeRole.Validator, [.. Enumerable.Repeat(5, containers)], cores: 4, megabytes: 512);

    private static ExperimentDefinition Design(IEnumerable<Container> containers, Host[] hosts) => SampleResult.Experiment with
    {
        Deployment = SampleResult.Experiment.Deployment with { Containers = [.. containers], Hosts = hosts },
    };

    /// <summary>A run in which nothing is used, with a change to the second container.</summary>
    private static RunResult Idle(Func<ContainerFigures, ContainerFigures> change) => SampleResult.Result with
    {
        Containers =
        [
            .. SampleResult.Result.Containers
                .Select(c => c with { CpuUtilisation = 0, DiskUtilisation = 0, EgressUtilisation = 0, IngressUtilisation = 0 })
                .Select(c => c with { MemoryPeak = 0 })
                .Select((c, index) => index == 1 ? change(c) : c),
        ],
    };

    private static string[] Labels(Chart map, bool narrow = false) =>
        [.. XElement.Parse(map.Draw(narrow).ToString()).Descendants("text").Select(text => text.Value)];
}
