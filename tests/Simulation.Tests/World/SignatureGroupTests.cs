using Aurigraph.Experiment;
using Aurigraph.Measurement;

namespace Aurigraph.Simulation.Tests.World;

/// <summary>A simulated node charges for signatures by the size of their group.</summary>
public sealed class SignatureGroupTests
{
    private const string Network = """
        warmup: 500ms
        duration: 1s
        drain: 5s
        deployment:
          containers:
            - { role: validator, count: 3, cores: 2, memory: 2GB }
            - { role: business, cores: 2, memory: 2GB }
        consensus: { electionTimeout: 100ms, heartbeat: 25ms }
        network: ideal
        mempool: { maxTransactions: 10000 }

        """;

    private const string Groups = "costs: { base: free, verifySignature: 70us, verifyGroupSpeedup: 7 }\n";

    [Theory]
    [InlineData("", 10e-6)]
    [InlineData("crypto: { scheme: ecdsa-p256 }", 70e-6)]
    [InlineData("live: { groupSignatures: false }", 70e-6)]
    public void An_overloaded_node_has_full_groups_where_its_scheme_and_scenario_allow_them(string setting, double secondsEach)
    {
        string scenario = $"{Network}{Groups}{setting}\nworkload: {{ stages: [ {{ rate: 300K/s, for: rest }} ] }}";

        Given.Within(0.05, 2 / secondsEach, Given.Result(scenario).Throughput.CommittedTps);
        Assert.Equal(secondsEach * 1e9, Given.Experiment(scenario).AdmissionCheckNs(), 1e-6);
    }

    [Fact]
    public void A_light_load_waits_for_no_group()
    {
        const string Light = "workload: { stages: [ { rate: 500/s, for: rest } ] }";
        RunResult alone = Given.Result($"{Network}costs: {{ base: free, verifySignature: 70us }}\n{Light}");

        Given.Within(0.02, alone.Finality.P95!.Value, Given.Result(Network + Groups + Light).Finality.P95!.Value);
    }

    [Fact]
    public void A_signature_costs_less_the_larger_its_group_is()
    {
        CostTable costs = Given.Experiment(Network + Groups + "workload: { stages: [ { rate: 1/s, for: rest } ] }").Costs;
        double[] shares = [.. Enumerable.Range(1, 1_024).Select(size => costs.VerifyShareAmong(size))];

        Assert.Equal(1, shares[0], 1e-12);
        Assert.Equal(1.0 / 7, shares[^1], 1e-12);
        Assert.Equal(shares.OrderDescending(), shares);
        Assert.Equal(costs.VerifyShareAmong(600), costs.VerifyShareAmong(1_200));
    }
}
