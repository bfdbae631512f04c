using Aurigraph.Capacity.Ceilings;
using Aurigraph.Measurement;
using static Aurigraph.Runs.Tests.SmallNetwork;

namespace Aurigraph.Runs.Tests;

public sealed class CompressionTests
{
    [Theory]
    [InlineData("ml-dsa-87", "parallel", 0.98)]
    [InlineData("ml-dsa-65", "leader", 0.97)]
    [InlineData("ed25519", "parallel", 0.68)]
    [InlineData("none", "parallel", 0.6)]
    public void Only_the_bytes_beside_signatures_shrink_in_runs_and_in_ceilings(string scheme, string dissemination, double ratio)
    {
        string[] plain =
            [$"crypto.scheme={scheme}", $"consensus.dissemination={dissemination}", "batching.maxDelay=100ms", "network.nic=1Gbps"];
        string[] packed = [.. plain, "network.compression.codec=snappy"];
        // A batch has a twentieth of all bytes, so the measurement must not begin or end while one is being sent.
        const string Stages = "workload.stages=[{ rate: 0/s, for: 500ms }, { rate: 2K/s, for: 1500ms }, { rate: 0/s, for: rest }]";
        static double Sent(string[] changes) => Run([.. changes, Stages]).Nodes.Sum(node => node.EgressBytes);
        static double Ceiling(string[] changes) => CeilingLadder.Below(Read(changes).Experiment, 1e9, Resources.OriginEgress)[0].Tps;

        Assert.Equal(ratio, Sent(packed) / Sent(plain), 0.02);
        Assert.Equal(ratio, Ceiling(plain) / Ceiling(packed), 0.02);
    }

    [Fact]
    public void A_ratio_that_signatures_rule_out_gets_a_warning_with_the_best_one()
    {
        RunResult result = Run("crypto.scheme=ml-dsa-87", "network.compression={ codec: snappy, ratio: 0.5 }");

        Assert.Contains("is 0.95.", WarningOf(result, "network.compression-out-of-reach"), StringComparison.Ordinal);
    }
}
