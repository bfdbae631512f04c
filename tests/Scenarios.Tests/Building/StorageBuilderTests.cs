using Aurigraph.Experiment;

namespace Aurigraph.Scenarios.Tests.Building;

/// <summary>The size of the state is set in one place.</summary>
public sealed class StorageBuilderTests
{
    [Theory]
    [InlineData("", 125, 125_000_000, 250)]
    [InlineData("storage: { accountSize: 500B }", 500, 500_000_000, 1_000)]
    [InlineData("storage: { dataSize: 2GB }", 2_000, 2_000_000_000, 4_000)]
    [InlineData("storage: { dataSize: 2GB }\ncosts: { stateBytesPerTransaction: 100B }", 2_000, 2_000_000_000, 100)]
    public void State_size_and_writes_per_transaction_follow_from_the_accounts(string keys, double account, long state, long written)
    {
        ExperimentDefinition experiment = Read(keys).Experiment!;
        Assert.Equal((account, state, written),
            (experiment.Storage.AccountSize, experiment.Storage.DataSize.Bytes, experiment.Costs.StateBytesPerTransaction.Bytes));
    }

    [Fact]
    public void Two_sizes_for_the_same_state_are_rejected()
    {
        ScenarioError error = Assert.Single(Read("storage: { dataSize: 2GB, accountSize: 100B }").Errors);
        Assert.Contains("storage.accountSize: `dataSize` and `accountSize` exclude each other", error.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void A_resolved_scenario_with_a_size_of_the_state_reads_back_the_same()
    {
        ScenarioReading reading = Read("storage: { dataSize: 2GB }");
        ScenarioReading again = ScenarioReader.ReadText(reading.ResolvedYaml, "again.yaml");
        Assert.Empty(again.Errors);
        Assert.Equal(reading.Experiment!.Storage, again.Experiment!.Storage);
    }

    [Theory]
    [InlineData("state: disk, cache: 64MB", 64_000_000)]
    [InlineData("state: memory, cache: 64MB", 24_000_000)]
    [InlineData("state: memory, cache: 64MB, nonces: any", 8_000_000)]
    [InlineData("state: memory, engine: memory, cache: 64MB", 64_000_000)]
    public void Accounts_in_memory_replace_the_cache(string storage, long bytes) =>
        Assert.Equal(bytes, Read($"storage: {{ {storage} }}").Experiment!.Deployment.Containers[0].StateCache.Bytes);

    [Fact]
    public void A_disk_with_one_bandwidth_reads_as_fast_as_it_writes()
    {
        Assert.Equal(ReferenceCost.Of("diskReadBandwidth"), DiskModel.Of(Read("").Experiment!.Costs).Reads.BytesPerSecond);
        Assert.Equal(50e6, DiskModel.Of(Read("costs: { diskBandwidth: 50MB/s }").Experiment!.Costs).Reads.BytesPerSecond);
        Assert.Equal(80e6,
            DiskModel.Of(Read("costs: { diskBandwidth: 50MB/s, diskReadBandwidth: 80MB/s }").Experiment!.Costs).Reads.BytesPerSecond);
    }

    private static ScenarioReading Read(string keys) => ScenarioReader.ReadText($$"""
        schema: aurigraph.sim/1
        name: sizes
        deployment: { containers: [ { role: validator, count: 3, cores: 2, memory: 1GB } ] }
        workload: { submitTo: validator, stages: [ { rate: 1K/s, for: rest } ] }
        {{keys}}
        """, "sizes.yaml");
}
