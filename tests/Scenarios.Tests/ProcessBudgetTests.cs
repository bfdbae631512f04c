using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Tests;

public sealed class ProcessBudgetTests
{
    [Theory]
    [InlineData("baseline")]
    [InlineData("option-a")]
    [InlineData("option-b")]
    [InlineData("option-c")]
    public void Each_container_of_a_plan_fits_with_most_of_its_stores_and_room_for_the_runtime(string plan)
    {
        ExperimentDefinition experiment = Read(plan);

        Assert.All(experiment.Deployment.Containers, container =>
        {
            var budget = ProcessBudget.Of(experiment, container.Nodes);
            Assert.Null(ProcessBudget.Shortage(experiment, container));
            Assert.InRange(budget.StoreShare, 2 / 3.0, 1);
            if (container.Role == NodeRole.Validator)
                Assert.InRange(budget.RetainedEntries, 4_000, experiment.Consensus.RetainedEntries);
            Assert.InRange(
                (container.Memory - budget.Heap - budget.Cache).Bytes - (container.WriteBuffer.Bytes * budget.StoreShare), 64e6, 200e6);
        });
    }

    [Fact]
    public void The_window_of_a_lone_validator_holds_its_own_batches_and_so_takes_no_room_from_them()
    {
        Assert.InRange((double)OpenWith("37MB") / OpenWith("1MB"), 1, 2);

        static long OpenWith(string window) => ProcessBudget.Of(
            ScenarioReader.Read("million", ["workload.submitTo=validator", $"network.window={window}",
                "deployment.containers=[{role: validator, cores: 2, memory: 512MB}]"]).Experiment!, [NodeId.Validator(1)]).OpenTransactions;
    }

    [Theory]
    [InlineData(2, "64GB", "800000")]
    [InlineData(48, "1GB", "800000")]
    [InlineData(8, "64GB", "2000000")]
    [InlineData(48, "64GB", "4000000")]
    public void Only_a_container_with_many_cores_and_much_memory_gets_a_larger_young_generation(int cores, string memory, string size)
    {
        string[] changes = [$"deployment.containers[0].cores={cores}", $"deployment.containers[0].memory={memory}"];
        Container container = ScenarioReader.Read("million", changes).Experiment!.Deployment.Containers[0];

        Assert.Equal(size, NodeVariables.Of(container).Single(variable => variable.Key == "DOTNET_GCgen0size").Value);
    }

    [Theory]
    [InlineData("128MiB", "800000")]
    [InlineData("512MiB", "2000000")]
    [InlineData("64GB", "4000000")]
    public void The_young_generation_grows_to_a_sixteenth_of_the_memory_and_at_most_to_64_MiB(string memory, string limit)
    {
        string[] changes = ["deployment.containers[0].cores=2", $"deployment.containers[0].memory={memory}"];
        Container container = ScenarioReader.Read("quickstart", changes).Experiment!.Deployment.Containers[0];

        Assert.Equal(limit, NodeVariables.Of(container).Single(variable => variable.Key == "DOTNET_GCGen0MaxBudget").Value);
    }

    [Fact]
    public void The_limit_of_the_young_generation_follows_a_size_that_is_already_set()
    {
        var added = NodeVariables.MissingFrom(name => name == "DOTNET_GCgen0size" ? "4000000" : null, container: null).ToDictionary();

        Assert.Equal("4000000", added["DOTNET_GCGen0MaxBudget"]);
        Assert.DoesNotContain("DOTNET_GCgen0size", added);
    }

    [Fact]
    public void With_whole_checkpoints_a_larger_write_buffer_takes_no_room_from_the_mempool()
    {
        Assert.Equal(OpenWith("8MB"), OpenWith("128MB"));

        static long OpenWith(string buffer) => ProcessBudget.Of(
            ScenarioReader.Read("million", [$"storage.writeBuffer={buffer}"]).Experiment!, [NodeId.Business(1)]).OpenTransactions;
    }

    [Fact]
    public void A_validator_that_admits_transactions_gives_them_the_room_that_its_log_cannot_fill()
    {
        (ProcessBudget shortLog, ProcessBudget longLog) = (With(retained: "1K"), With(retained: "1M"));

        Assert.InRange((double)shortLog.OpenTransactions / longLog.OpenTransactions, 1.3, 2);
        Assert.Equal(1_000, shortLog.RetainedEntries);

        static ProcessBudget With(string retained) => ProcessBudget.Of(
            ScenarioReader.Read("live-4-validators", ["workload.submitTo=validator", $"consensus.retainedEntries={retained}"]).Experiment!,
            [NodeId.Validator(1)]);
    }

    [Fact]
    public void A_lower_limit_of_the_system_shrinks_the_stores_until_nothing_fits()
    {
        ExperimentDefinition experiment = Read("option-b");
        IReadOnlyList<NodeId> nodes = experiment.Deployment.Containers[0].Nodes;
        var stated = ProcessBudget.Of(experiment, nodes);

        var tight = ProcessBudget.Of(experiment, nodes, stated.Least + new ByteCount(50_000_000));
        var tooSmall = ProcessBudget.Of(experiment, nodes, stated.Least - new ByteCount(1));

        Assert.InRange(tight.StoreShare, 0.1, 0.5);
        Assert.True(tight.RetainedEntries <= stated.RetainedEntries && tight.Usual <= tight.Limit);
        Assert.True(tooSmall.Least > tooSmall.Limit);
    }

    [Fact]
    public void A_roomy_process_keeps_what_the_scenario_states()
    {
        ExperimentDefinition experiment = Read("live-4-validators");

        var budget = ProcessBudget.Of(experiment, [NodeId.Validator(1)]);

        Assert.Equal(
            (1, experiment.Consensus.RetainedEntries, 100_000), (budget.StoreShare, budget.RetainedEntries, budget.RememberedSubmissions));
    }

    [Fact]
    public void A_simulation_warns_with_the_words_of_the_refusal_of_a_live_run()
    {
        ScenarioReading reading = ScenarioReader.Read("live-4-validators",
        [
            "runtime.base=10MB", "storage.cache=1MB", "storage.writeBuffer=1MB", "deployment.containers[2].memory=50MB",
        ]);

        string? refusal = ProcessBudget.Shortage(reading.Experiment!, reading.Experiment!.Deployment.Containers[^1]);

        Assert.Matches(@"^slim-container-1 needs at least \d+MB to run live, but its limit is 50MB; give it more `memory`", refusal);
        Assert.StartsWith(refusal, reading.Warnings.Single(w => w.Code == "memory.too-little-for-live").Text, StringComparison.Ordinal);
    }

    [Fact]
    public void The_size_that_a_refusal_names_is_enough()
    {
        ExperimentDefinition small = ScenarioReader.Read("option-b", ["deployment.containers[0].memory=100MB"]).Experiment!;
        string size = ProcessBudget.Shortage(small, small.Deployment.Containers[0])!.Split(' ')[4];

        ExperimentDefinition raised = ScenarioReader.Read("option-b", [$"deployment.containers[0].memory={size}"]).Experiment!;

        Assert.Null(ProcessBudget.Shortage(raised, raised.Deployment.Containers[0]));
    }

    private static ExperimentDefinition Read(string name) => ScenarioReader.Read(name, []).Experiment!;
}
