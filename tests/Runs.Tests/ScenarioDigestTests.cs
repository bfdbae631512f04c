using Aurigraph.Live.Network.Agreement;
using Aurigraph.Scenarios;
using Aurigraph.Testbed.Sessions;

namespace Aurigraph.Runs.Tests;

public sealed class ScenarioDigestTests
{
    /// <summary>If this fails, the release refuses the nodes of the one before it. Do not change the value.</summary>
    [Fact]
    public void The_digest_is_the_same_in_every_release() =>
        Assert.Equal("5b6968e30171730508a5d97c140b84a37347d57b6cce76f62b508f156b860000",
            Convert.ToHexStringLower(Of("option-b", "storage.nonces=any").Span));

    [Fact]
    public void Deployment_timers_load_and_costs_may_differ() =>
        Assert.Equal(Of("option-b").ToArray(), Of("option-c", "costs=free", "workload.transactionSize=0.25KB").ToArray());

    [Theory]
    [InlineData("consensus.quorum=supermajority", "`consensus.protocol` or `consensus.quorum`")]
    [InlineData("consensus.dissemination=leader", "`consensus.dissemination`")]
    [InlineData("consensus.leaseReads=true", "`consensus.leaseReads` or the times of leases")]
    [InlineData("crypto.verify=every-validator", "`crypto.scheme` or `crypto.verify`")]
    [InlineData("seed=7", "`seed` or `live.accountSecret`")]
    [InlineData("workload.transactionSize=300B", "the size of transactions")]
    [InlineData("workload.accounts.count=2M", "`workload.accounts.count` or `workload.records`")]
    [InlineData("storage.state=memory", "`storage.state`, `storage.engine` or whole checkpoints")]
    [InlineData("live.slowdown=2", "the slowdown")]
    public void A_setting_that_must_be_equal_is_named(string change, string name) => Assert.Contains(
        $"which differs in {name}: ", NetworkTerms.Difference(Of("option-b"), Of("option-b", change)), StringComparison.Ordinal);

    private static ReadOnlyMemory<byte> Of(string scenario, params string[] overrides) =>
        ScenarioDigest.Of(ScenarioReader.Read(scenario, overrides).ResolvedYaml);
}
