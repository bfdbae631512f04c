using Aurigraph.Applications.Mixes;
using Aurigraph.Capacity.Ceilings;
using Aurigraph.Experiment;

namespace Aurigraph.Scenarios.Tests;

public sealed class MixTests
{
    [Fact]
    public void A_mix_has_its_defaults_and_survives_being_resolved()
    {
        ScenarioReading reading = Read(
            "{name: a, share: 33.3%, size: 550B, cpu: 20us}, {name: b, share: 33.3%}, {name: c, share: 33.3%, reads: 1}",
            "machine.coreSpeed=2");

        TransactionMix mix = reading.Experiment!.Workload.Mix!;
        Assert.Equal((1, 10_000, 350), (mix.TransferKind, mix.Kinds[0].CpuNs, reading.Experiment.Workload.MeanSize.Bytes));
        Assert.Equal(mix.Kinds, ScenarioReader.ReadText(reading.ResolvedYaml, "again.yaml").Experiment!.Workload.Mix!.Kinds);
    }

    [Theory]
    [InlineData("{name: a, share: 70%}, {name: b, share: 29%}", "seed=1", "", "add up to 99 %")]
    [InlineData("{name: a, share: 0%}", "seed=1", "", "add up to 0 %")]
    [InlineData("{name: a, share: 100}", "seed=1", "[0].share", "did you mean `100%`?")]
    [InlineData("{name: a, share: 50%}, {name: a, share: 50%}", "seed=1", "[1].name", "its own name")]
    [InlineData("{name: a, share: 100%, size: 12KB}", "batching.maxBytes=10KB", "[0].size", "`batching.maxBytes` is 10KB")]
    [InlineData("{name: a, share: 100%, size: 60KB}", "workload.client.protocol=http", "[0].size", "a request of `http`")]
    [InlineData("{name: a, share: 100%, reads: 100}", "seed=1", "[0].size", "from 472B")]
    [InlineData("{name: a, share: 100%, reads: 9}", "workload.accounts.count=10", "[0].reads", "raise `workload.accounts.count`")]
    [InlineData("{name: a, share: 100%, hot: {accounts: 11, share: 1%}}", "workload.accounts.count=10", "[0].hot", "only 10")]
    [InlineData("{name: a, share: 100%, writes: 0, hot: {accounts: 1, share: 1%}}", "seed=1", "[0].hot", "raise `writes`")]
    public void A_wrong_mix_is_named_with_its_remedy(string kinds, string setting, string path, string words)
    {
        ScenarioError error = Assert.Single(Read(kinds, setting).Errors);

        Assert.Equal($"workload.mix{path}", error.Path);
        Assert.Contains(words, error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("none", "applying", 39_000)]
    [InlineData("{accounts: 1, share: 50%}", "hot account", 10_000)]
    public void The_ceiling_of_contracts_knows_threads_and_the_hottest_account(string hot, string law, double tps)
    {
        ExperimentDefinition experiment = Read($"{{name: a, share: 100%, cpu: 200us, hot: {hot}}}",
            "node.applyParallelism=8", "deployment.containers[*].cores=16").Experiment!;

        Ceiling ceiling = CeilingLadder.Of(experiment).Single(c => c.Resource == Resources.Apply);

        Assert.Equal(law, ceiling.Law);
        Assert.InRange(ceiling.Tps, 0.95 * tps, 1.02 * tps);
    }

    private static ScenarioReading Read(string kinds, params string[] settings) =>
        ScenarioReader.Read("quickstart", [$"workload.mix=[{kinds}]", .. settings]);
}
