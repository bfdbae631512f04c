using Aurigraph.Experiment;
using Aurigraph.Measurement;

namespace Aurigraph.Simulation.Tests.World;

/// <summary>Limits set by contracts and their conflicts, see tests/Laws/README.md.</summary>
public sealed class ExecutionLawTests
{
    private const double OneThreadTps = 1 / 200e-6;

    [Theory]
    [InlineData(1, "none", 0.95, 1.0)]
    [InlineData(8, "none", 6.0, 8.0)]
    [InlineData(8, "{ accounts: 1, share: 50% }", 1.8, 2.0)]
    [InlineData(8, "{ accounts: 1, share: 100% }", 0.95, 1.0)]
    public void Threads_share_the_contracts_that_do_not_conflict(int threads, string hot, double least, double most)
    {
        string scenario = Scenario(threads, 1.2 * most * OneThreadTps, $"mix: [ {{ name: c, share: 100%, cpu: 200us, hot: {hot} }} ]");

        RunResult result = Given.Result(scenario);

        Assert.InRange(result.Throughput.CommittedTps / OneThreadTps, least, most);
        Assert.Equal("apply", result.Bottleneck.Resource);
        Given.Within(0.03, 1e9 / ExecutionModel.Of(Given.Experiment(scenario)).NsOn(threads), result.Throughput.CommittedTps);
    }

    [Theory]
    [InlineData(1, "50%", false)]
    [InlineData(2, "50%", true)]
    [InlineData(1, "100%", true)]
    public void A_hot_account_is_blamed_only_when_more_threads_would_not_help(int threads, string share, bool isBlamed)
    {
        string mix = $"mix: [ {{ name: c, share: 100%, cpu: 200us, hot: {{ accounts: 1, share: {share} }} }} ]";

        Assert.Equal(isBlamed, ExecutionModel.Of(Given.Experiment(Scenario(threads, 1_000, mix))).IsHotOn(threads));
    }

    /// <summary>A quarter of the transfers go from each account to itself, and only those can overlap.</summary>
    [Fact]
    public void Transfers_between_two_accounts_hardly_gain_from_threads() => Assert.InRange(
        Given.Result(Scenario(8, 6_000, "accounts: { count: 2 }") + "\ncosts: { applyPerTransaction: 1ms }").Throughput.CommittedTps,
        950, 1_300);

    [Fact]
    public void Contracts_that_are_too_short_stay_on_one_thread()
    {
        const string Mix = "mix: [ { name: c, share: 100%, cpu: 1us } ]";

        Assert.Equal(Given.Result(Scenario(1, 2_000, Mix, 1)).TraceHash, Given.Result(Scenario(8, 2_000, Mix, 1)).TraceHash);
    }

    private static string Scenario(int threads, double tps, string workload, int seconds = 20) => $$"""
        warmup: 3s
        duration: {{seconds}}s
        drain: 1s
        deployment: { containers: [ { role: validator, cores: 16, memory: 8GB }, { role: business, cores: 16, memory: 8GB } ] }
        crypto: { scheme: none }
        storage: { state: memory, checkpointInterval: 5s }
        batching: { maxTransactions: 500, maxDelay: 200ms }
        node: { applyParallelism: {{threads}} }
        workload: { {{workload}}, stages: [ { rate: {{tps:0}}/s, for: rest } ] }
        """;
}
