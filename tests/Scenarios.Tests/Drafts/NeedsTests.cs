using Aurigraph.Experiment;
using Aurigraph.Scenarios.Drafts;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Tests.Drafts;

public sealed class NeedsTests
{
    private static readonly Needs Four = new(new DraftChoices("four")) { Organisations = 4 };

    [Fact]
    public void Containers_are_spread_over_the_regions_of_their_network_with_timeouts_that_fit()
    {
        ExperimentDefinition read = Read(new Needs(new DraftChoices("wan") { Network = "wan-3-regions", Validators = 3, Business = 3 })).Experiment!;

        Assert.Equal([2, 2, 2], read.Deployment.Containers.CountBy(c => c.Region!).Select(region => region.Value));
        Assert.True(read.Consensus.ElectionTimeoutMin > read.Network.Links.Max(link => link.Link.Latency.Mean) * 8L);
    }

    [Theory]
    [InlineData("org-2")]
    [InlineData("zone-2")]
    public void Organisations_and_zones_are_targets_of_faults(string target) => Assert.Equal([NodeId.Validator(2), NodeId.Business(2)],
        Read(Four, $"faults=[{{at: 1s, crash: {target}}}]").Experiment!.Deployment.NodesOf(target));

    [Fact]
    public void A_container_is_in_the_zone_and_organisation_of_its_host() => Assert.All(
        Read(Four with { Organisations = 1, Servers = 1 }, "deployment.hosts[0].zone=east", "deployment.hosts[0].organisation=bank")
            .Experiment!.Deployment.Containers, c => Assert.Equal(("east", "bank"), (c.Zone, c.Organisation)));

    [Theory]
    [InlineData("organisation=leader", "reserved for faults")]
    [InlineData("zone=org-2", "also names other nodes")]
    [InlineData("region=far", "lies in several regions")]
    public void A_name_that_could_mean_two_things_is_refused(string setting, string error) =>
        Assert.Contains(Read(Four, $"deployment.containers[0].{setting}").Errors, e => e.Message.Contains(error, StringComparison.Ordinal));

    [Fact]
    public void A_disk_may_have_hundreds_of_terabytes() => Assert.Empty(Read(Four, "deployment.containers[0].disk.size=814TB").Errors);

    [Theory]
    [InlineData(null, null)]
    [InlineData(null, 256)]
    [InlineData(40_000_000L, null)]
    [InlineData(701_000_000L, null)]
    [InlineData(100_000_000L, 2_000)]
    [InlineData(2L, null)]
    public void A_new_network_has_ordered_nonces_whatever_its_size(long? accounts, int? megabytes)
    {
        Needs needs = new(new DraftChoices("new") { Memory = megabytes is { } size ? new ByteCount(size * 1_000_000L) : null })
        {
            Accounts = accounts,
        };

        ScenarioReading reading = Read(needs);

        Assert.Equal(NonceRule.Ordered, reading.Experiment!.Storage.Nonces);
        Assert.DoesNotContain(reading.Warnings, warning => warning.Code.StartsWith("memory.", StringComparison.Ordinal));
    }

    private static ScenarioReading Read(Needs needs, params string[] overrides) =>
        ScenarioReader.ReadText(needs.Draft().Text(), "needs.yaml", overrides);
}
