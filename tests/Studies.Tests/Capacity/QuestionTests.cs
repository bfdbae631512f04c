using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Runs;
using Aurigraph.Runs.Jobs;
using Aurigraph.Scenarios;
using Aurigraph.Studies.Capacity;
using Aurigraph.Studies.Capacity.Questions;

namespace Aurigraph.Studies.Tests.Capacity;

public sealed class QuestionTests
{
    private const string Small = """
        schema: aurigraph.sim/1
        name: small
        duration: 4s
        costs: skylake-2ghz-ssd
        deployment:
          containers:
            - { role: validator, cores: 2, memory: 2GB, volume: { size: 9GB, bandwidth: 50MB/s } }
            - { role: business, cores: 2, memory: 2GB }
        batching: { maxDelay: 30ms }
        storage: { state: memory }
        workload:
          mix: [ { name: contract, share: 100%, cpu: 1ms } ]
          stages: [ { rate: 100/s, for: rest } ]
        """;

    [Theory]
    [InlineData("dsik=nvme", "did you mean `disk`?")]
    [InlineData("clients=http,disk=nvem", "did you mean `nvme`?")]
    [InlineData("storage.cahce=1GB", "did you mean `storage.cache`?")]
    [InlineData("finality=1s", "--slo")]
    [InlineData("disk", "a word and a value were expected")]
    [InlineData("memory=", "a word and a value were expected")]
    public void A_question_without_a_meaning_gets_a_remedy(string text, string remedy) =>
        Assert.Contains(remedy, new Question(text).Error, StringComparison.Ordinal);

    [Theory]
    [InlineData("signatures=dilithium5", "`ml-dsa-87` for level 5")]
    [InlineData("contract=20us", "its own kinds of transactions")]
    public void A_question_that_does_not_suit_the_scenario_says_why(string text, string cause)
    {
        Assert.Null(new Question(text).Of(Load(Small), out string problem));
        Assert.Contains(cause, problem, StringComparison.Ordinal);
    }

    [Fact]
    public void Commas_join_changes_except_within_a_value()
    {
        ExperimentDefinition changed = Asked("batching={maxDelay: 7ms, maxTransactions: 99}, validators=3,memory=4");

        Assert.Equal((7, 99), (changed.Batching.MaxDelay.Milliseconds, changed.Batching.MaxTransactions));
        Assert.Equal([4e9, 4e9, 4e9, 4e9], changed.Deployment.Containers.Select(container => (double)container.Memory.Bytes));
    }

    [Fact]
    public void A_named_disk_also_replaces_a_volume_and_keeps_its_size()
    {
        ExperimentDefinition changed = Asked("disk=nvme");
        HostDisk volume = changed.Deployment.Containers[0].Volume!;

        Assert.Equal(400_000, changed.Costs.DiskReadIops);
        Assert.Equal(changed.Costs.DiskBandwidth, volume.Bandwidth);
        Assert.Equal(9_000_000_000, volume.Size?.Bytes);
    }

    [Theory]
    [InlineData("processor=reference", 90_000)]
    [InlineData("disk=nvme,processor=reference", 400_000)]
    [InlineData("processor=reference,disk=nvme", 400_000)]
    public void Another_processor_does_not_bring_the_disk_of_its_table(string text, double reads)
    {
        ExperimentDefinition changed = Asked(text);

        Assert.Equal(reads, changed.Costs.DiskReadIops);
        Assert.Equal(Asked("costs=reference").Costs.MessageConstantNs, changed.Costs.MessageConstantNs);
    }

    [Fact]
    public void A_row_has_the_knee_of_its_file_and_goes_on_beside_rows_that_cannot_start()
    {
        CapacityStudy study = Study(Small, "clients=pigeon", "workload.mix[0].cpu=2ms", "accounts=900M");
        (StudyCase invalid, StudyCase slower, StudyCase large) = (study.Cases[0], study.Cases[1], study.Cases[2]);

        Assert.Equal(Study(Assert.Single(slower.Files).Text).Scenarios[0].Knee!.Mid, slower.Tps);
        Assert.InRange(slower.Tps!.Value / study.Scenarios[0].Knee!.Mid, 0.4, 0.6);
        Assert.Null(invalid.Tps);
        Assert.Contains("pigeon", invalid.Remark, StringComparison.Ordinal);
        Assert.False(large.Tps > 0);
        Assert.NotEmpty(large.Remark);
        Assert.Equal(3, study.Cases.Count(row => row.IsSimulated));
    }

    private static CapacityStudy Study(string scenario, params string[] questions)
    {
        var settings = new CapacitySettings(DefaultServiceLevel.Standard.Conditions, 1) { PlansHardware = false };
        var order = new StudyRequest(["small.yaml"], [], settings, null) { Questions = [.. questions.Select(text => new Question(text))] };
        return StudyRun.Execute(order, [Load(scenario)], new LocalRunner(1), null, null, CancellationToken.None);
    }

    private static ExperimentDefinition Asked(string text) =>
        new Question(text).Of(Load(Small), out string problem)?.Experiment ?? throw new InvalidOperationException(problem);

    private static LoadedScenario Load(string text)
    {
        ScenarioReading reading = ScenarioReader.ReadText(text, "small.yaml");
        Assert.Empty(reading.Errors);
        return new LoadedScenario("small.yaml", [], reading.Experiment!, reading);
    }
}
