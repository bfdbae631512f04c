using Aurigraph.Applications.Mixes;
using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Runs;
using Aurigraph.Runs.Jobs;
using Aurigraph.Scenarios;
using Aurigraph.Studies.Capacity;
using Aurigraph.Studies.Capacity.Questions;
using Aurigraph.Units;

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
    [InlineData("regions=0", "a whole number from 1")]
    [InlineData("validator-nodes=many", "a whole number")]
    [InlineData("store=levledb", "did you mean `leveldb`?")]
    [InlineData("memory=", "a word and a value were expected")]
    public void A_question_without_a_meaning_gets_a_remedy(string text, string remedy) =>
        Assert.Contains(remedy, new Question(text).Error, StringComparison.Ordinal);

    [Theory]
    [InlineData("signatures=dilithium5", "`ml-dsa-87` for level 5")]
    [InlineData("contract=20us", "its own kinds of transactions")]
    [InlineData("regions=3", "put validators=3 before this word")]
    [InlineData("regions=6", "ask for regions=5")]
    [InlineData("network=wan-3-regions", "enough containers or hosts")]
    [InlineData("storage.checkpointInterval=null", "the key has no value")]
    [InlineData("storage.cache=1GB", "changes nothing")]
    [InlineData("store=leveldb,storage.cache=1GB,cores=4", "changes nothing")]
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

    [Theory]
    [InlineData("")]
    [InlineData("costs=skylake-2ghz,")]
    [InlineData("disk=nvme,")]
    public void Another_processor_keeps_the_costs_that_the_scenario_sets_itself(string before)
    {
        ExperimentDefinition changed = Asked($"{before}costs.applyPerTransaction=500us,processor=reference");

        Assert.Equal(500_000, changed.Costs.ApplyPerTransactionNs);
        Assert.Equal(Asked("costs=reference").Costs.MessageConstantNs, changed.Costs.MessageConstantNs);
    }

    [Fact]
    public void Another_processor_keeps_the_costs_that_a_file_sets_on_top_of_a_table()
    {
        string own = Small.Replace("skylake-2ghz-ssd", "{ base: skylake-2ghz, applyPerTransaction: 500us }", StringComparison.Ordinal);

        Assert.Equal(500_000, Asked("processor=reference", own).Costs.ApplyPerTransactionNs);
    }

    [Theory]
    [InlineData("validators=5,regions=3", new[] { 2, 2, 1 }, 1_000)]
    [InlineData("validators=5,network=wan-5-regions", new[] { 1, 1, 1, 1, 1 }, 1_000)]
    [InlineData("validators=3,regions=3,validators=7", new[] { 3, 2, 2 }, 1_000)]
    [InlineData("validators=4,regions=3,regions=2", new[] { 2, 2 }, 500)]
    [InlineData("validators=4,regions=3,regions=1", new[] { 4 }, 120)]
    public void Regions_get_equal_shares_of_the_validators_and_timers_for_their_distance(string text, int[] shares, double timeoutMs)
    {
        ExperimentDefinition changed = Asked(text);

        Assert.Equal(shares, Validators(changed).CountBy(container => container.Region!).Select(region => region.Value).OrderDescending());
        Assert.Equal(timeoutMs, changed.Consensus.ElectionTimeoutMin.Milliseconds);
        Assert.NotEmpty(changed.Network.Links);
    }

    [Theory]
    [InlineData("{ electionTimeout: 150ms }", 1_000)]
    [InlineData("{ leaseReads: true }", 1_000)]
    [InlineData("{ electionTimeout: 3s }", 3_000)]
    public void Regions_replace_only_timers_that_are_too_short_for_them(string consensus, double timeoutMs) => Assert.Equal(timeoutMs,
        Asked("validators=3,regions=3", $"{Small}\nconsensus: {consensus}\n").Consensus.ElectionTimeoutMin.Milliseconds);

    [Fact]
    public void A_host_goes_to_one_region_with_all_its_containers()
    {
        const string Hosts = "deployment={hosts: [{id: a, cores: 8, memory: 8GB}, {id: b, cores: 8, memory: 8GB}], containers: ["
            + "{role: validator, cores: 2, memory: 2GB, host: a}, {role: validator, cores: 2, memory: 2GB, host: b}, "
            + "{role: business, cores: 2, memory: 2GB, host: b}]}";

        Assert.Equal(["eu-central", "us-east", "us-east"], Asked($"{Hosts},regions=2").Deployment.Containers.Select(c => c.Region));
    }

    [Fact]
    public void A_faster_network_keeps_the_distances_and_the_compression()
    {
        const string Distant = "validators=3,regions=3,network.compression.codec=snappy";
        (ExperimentDefinition before, ExperimentDefinition after) = (Asked(Distant), Asked($"{Distant},network=lan-25g"));

        Assert.Equal(25e9, after.Network.Nic.BitsPerSecond);
        Assert.Equal(before.Network.Links.Select(l => l.Link.Latency.Mean), after.Network.Links.Select(l => l.Link.Latency.Mean));
        Assert.Equal((before.Network.Window, before.Network.Compression), (after.Network.Window, after.Network.Compression));
    }

    [Theory]
    [InlineData("validator-nodes=5", new[] { 1, 1, 1, 1, 1 })]
    [InlineData("validators=4,deployment.containers[0].nodes=5,validator-nodes=7", new[] { 2, 2, 2, 1 })]
    [InlineData("validators=4,deployment.containers[0].nodes=5,validator-nodes=3", new[] { 1, 1, 1 })]
    public void Validator_nodes_are_dealt_to_the_containers(string text, int[] nodes) =>
        Assert.Equal(nodes, Validators(Asked(text)).Select(container => container.Nodes.Count));

    [Fact]
    public void A_key_of_the_whole_scenario_also_replaces_the_value_of_a_container()
    {
        string own = Small.Replace("role: business,", "role: business, storage: { cache: 32MB },", StringComparison.Ordinal);

        ExperimentDefinition changed = Asked("storage.state=disk,storage.cache=1GB", own);

        Assert.All(changed.Deployment.Containers, container => Assert.Equal(1e9, container.StateCache.Bytes));
    }

    [Theory]
    [InlineData("records=2KB", 1, 0)]
    [InlineData("workload.mix[0].records={changes: 1, size: 100B},records=2KB", 0, 1)]
    public void Records_are_added_to_a_load_or_get_another_size(string text, int creates, int changes)
    {
        RecordUse records = Assert.Single(Asked(text).Workload.Mix!.Kinds).Records;

        Assert.Equal((creates, changes, 2_000), (records.Creates, records.Changes, records.ValueBytes));
    }

    [Fact]
    public void A_cache_for_records_has_an_effect_beside_balances_in_memory() =>
        Assert.All(Asked("records=1KB,storage.cache=500MB").Deployment.Containers, c => Assert.Equal(500e6, c.RecordCache.Bytes));

    [Fact]
    public void A_row_says_what_it_changes_with_nodes_and_cores() => Assert.Equal(
        [
            "the validators from 1 node in 1 container to 3 nodes in 3 containers", "the total cores from 4 to 8",
            "`crypto.scheme` from ed25519 to none",
        ],
        Effect("validators=3,signatures=none").Changes());

    [Fact]
    public void A_row_says_what_a_transaction_then_does_with_records() =>
        Assert.Contains("the new records per transaction from 0 to 1", Effect("records=1KB").Changes());

    [Fact]
    public void A_row_warns_if_fewer_validators_may_fail()
    {
        string three = Small.Replace("role: validator,", "role: validator, count: 3,", StringComparison.Ordinal);

        Assert.Contains("The ledger then tolerates the loss of 0 validators instead of 1.", Effect("validators=2", three).Warnings());
    }

    [Fact]
    public void A_row_warns_if_its_regions_do_not_survive_the_loss_of_one()
    {
        Assert.Contains("The loss of one region can stop commits, because the validators have no quorum without eu-central.",
            Effect("validators=3,business=2,regions=2").Warnings());
        Assert.DoesNotContain(Effect("validators=3,business=2,regions=3").Warnings(),
            warning => warning.Contains("loss of one region", StringComparison.Ordinal));
    }

    [Fact]
    public void A_row_repeats_new_warnings_and_says_if_the_caches_ignore_new_memory()
    {
        string onDisk = Small.Replace("state: memory", "state: disk", StringComparison.Ordinal);

        Assert.Contains("applies at most", Assert.Single(Effect("workload.mix[0].cpu=100ms").Warnings()), StringComparison.Ordinal);
        Assert.StartsWith("The caches keep their size", Assert.Single(Effect("memory=16", onDisk).Warnings()), StringComparison.Ordinal);
        Assert.Empty(Effect("memory=16").Warnings());
    }

    [Fact]
    public void A_row_has_the_knee_of_its_file_and_goes_on_beside_rows_that_cannot_start()
    {
        CapacityStudy study = Study(Small, "clients=pigeon", "workload.mix[0].cpu=2ms", "accounts=300M");
        (StudyCase invalid, StudyCase slower, StudyCase large) = (study.Cases[0], study.Cases[1], study.Cases[2]);

        Assert.Equal(Study(Assert.Single(slower.Files).Text).Scenarios[0].Knee!.Mid, slower.Tps);
        Assert.InRange(slower.Tps!.Value / study.Scenarios[0].Knee!.Mid, 0.4, 0.6);
        Assert.Null(invalid.Tps);
        Assert.Contains("pigeon", invalid.Remark, StringComparison.Ordinal);
        Assert.False(large.Tps > 0);
        Assert.Matches(@"need [\d.,]+ [MG]B each, and then it sustains [\d,]+ TPS", large.Remark);
        Assert.Equal(3, study.Cases.Count(row => row.IsSimulated));
    }

    private static CapacityStudy Study(string scenario, params string[] questions)
    {
        var settings = new CapacitySettings(DefaultServiceLevel.Standard.Conditions, 1) { PlansHardware = false };
        var order = new StudyRequest(["small.yaml"], [], settings, null) { Questions = [.. questions.Select(text => new Question(text))] };
        return StudyRun.Execute(order, [Load(scenario)], new LocalRunner(1), null, null, CancellationToken.None);
    }

    private static ExperimentDefinition Asked(string text, string scenario = Small) => Changed(text, scenario).Experiment;

    private static QuestionEffect Effect(string text, string scenario = Small) => new(Load(scenario), Changed(text, scenario));

    private static LoadedScenario Changed(string text, string scenario) =>
        new Question(text).Of(Load(scenario), out string problem) ?? throw new InvalidOperationException(problem);

    private static IEnumerable<Container> Validators(ExperimentDefinition experiment) =>
        experiment.Deployment.Containers.Where(container => container.Role == NodeRole.Validator);

    private static LoadedScenario Load(string text)
    {
        ScenarioReading reading = ScenarioReader.ReadText(text, "small.yaml");
        Assert.Empty(reading.Errors);
        return new LoadedScenario("small.yaml", [], reading.Experiment!, reading);
    }
}
