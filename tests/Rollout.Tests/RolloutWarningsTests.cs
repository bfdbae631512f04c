using Aurigraph.Experiment;
using Aurigraph.Rollout.Tests.Running;
using Aurigraph.Scenarios;

namespace Aurigraph.Rollout.Tests;

public sealed class RolloutWarningsTests
{
    [Theory]
    [InlineData("address: 127.0.0.2", "address: 127.0.0.2, disk: { size: 9GB }", "No dataPath is set for host a, so data goes under")]
    [InlineData("follow: headers", "follow: headers, disk: { size: 9GB }", "disk.size is not enforced: the nodes of slim-container-1")]
    [InlineData("grpcPort: 9100", "redis: { at: 'r.example.org:6379' }", "live.redis.at is replaced")]
    [InlineData("400MB", "50MB", "PostgreSQL will probably be killed")]
    public void What_the_rollout_does_not_give_is_named_in_a_warning_and_in_the_guide(string old, string changed, string warning)
    {
        var rollout = SampleRollout.Read(WithServers.With(old, changed));

        Assert.StartsWith(warning, Assert.Single(RolloutWarnings.Of(rollout.Experiment)), StringComparison.Ordinal);
        Assert.Contains($"\n- {warning}", rollout.Files["README.md"], StringComparison.Ordinal);
    }

    [Fact]
    public void Limits_for_which_a_node_would_refuse_to_start_are_named()
    {
        ExperimentDefinition tooLarge = ScenarioReader
            .Read("quickstart", ["workload.accounts.count=150M", "deployment.containers[2].memory=40MB"]).Experiment!;

        string[] refusals = [.. RolloutWarnings.Of(tooLarge).Where(w => w.StartsWith("`node` refuses", StringComparison.Ordinal))];

        Assert.Contains(refusals, refusal => refusal.Contains("at most 100000000", StringComparison.Ordinal));
        Assert.Contains(refusals, refusal => refusal.Contains("slim-container-1", StringComparison.Ordinal));
    }

    [Fact]
    public void An_own_server_on_loopback_is_out_of_reach_of_containers() => Assert.StartsWith("live.jaeger.at is a loopback address",
        Assert.Single(RolloutWarnings.Of(SampleRollout.Read(WithServers.Own("jaeger: { at: '127.0.0.1:4318' }")).Experiment)),
        StringComparison.Ordinal);
}
