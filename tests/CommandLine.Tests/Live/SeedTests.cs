using Aurigraph.Experiment;
using Aurigraph.Live.Membership;
using Aurigraph.Scenarios;

namespace Aurigraph.CommandLine.Tests.Live;

public sealed class SeedTests
{
    [Fact]
    public void The_seeds_of_the_cluster_are_in_different_containers_of_all_roles()
    {
        Deployment deployment = ScenarioReader.Read("option-b", []).Experiment!.Deployment;

        Assert.Equal(
            ["validator-1", "business-1", "slim-1", "validator-6", "business-5", "slim-4"],
            ClusterConfiguration.Seeds(deployment).Select(seed => seed.ToString()));
    }
}
