using Aurigraph.Capacity.Draws;
using Aurigraph.Experiment;

namespace Aurigraph.Scenarios.Tests.Uncertainty;

public sealed class UncertainValueTests
{
    private const string Rest =
        "schema: aurigraph.sim/1\nname: x\ndeployment: option-b\nworkload: { stages: [ { rate: 1K/s, for: rest } ] }\n";

    [Theory]
    [InlineData("8", "[8, 12]", 0.3, 9)]
    [InlineData("0.5", "[0.4, 0.9]", 0.5, 0.6)]
    public void Draws_of_whole_cores_are_whole(string value, string range, double share, double expected)
    {
        ScenarioReading reading = ScenarioReader.ReadText($$"""
            schema: aurigraph.sim/1
            name: cores
            deployment:
              containers:
                - { role: validator, cores: { value: {{value}}, range: {{range}}, source: "guess: a test" }, memory: 1GB }
                - { role: business, cores: 1, memory: 1GB }
            workload: { stages: [ { rate: 1/s, for: rest } ] }
            """, "cores.yaml");
        Assert.Equal(expected, Draw(reading, "deployment.containers[0].cores", share).Experiment!.Deployment.Containers[0].Cores, 9);
    }

    [Fact]
    public void A_run_uses_the_value_and_the_range_is_kept_with_its_position()
    {
        ScenarioReading reading = Read("storage: { dataSize: { value: 2GB, range: [1GB, 8GB], source: a guess } }");
        Assert.Equal(2_000_000_000, reading.Experiment!.Storage.DataSize.Bytes);
        UncertainInput input = Assert.Single(reading.Draws!.Inputs, i => i.Path == "storage.dataSize");
        Assert.Equal(("2GB", "1GB", "8GB", "loguniform", "a guess", 5, 22),
            (input.Nominal, input.Low, input.High, input.Distribution, input.Source, input.Line, input.Column));
    }

    [Theory]
    [InlineData("loguniform", 0.5, 4_000_000_000)]
    [InlineData("uniform", 0.25, 4_750_000_000)]
    [InlineData("triangular", 0.0, 1_000_000_000)]
    [InlineData("normal", 0.5, 8_500_000_000)]
    public void A_draw_follows_its_distribution(string distribution, double share, long bytes)
    {
        ScenarioReading reading =
            Read($"storage: {{ dataSize: {{ value: 2GB, range: [1GB, 16GB], distribution: {distribution}, source: a guess }} }}");
        Assert.Equal(bytes, Draw(reading, "storage.dataSize", share).Experiment!.Storage.DataSize.Bytes);
    }

    [Fact]
    public void A_choice_is_drawn_from_its_list()
    {
        ScenarioReading reading = Read("crypto: { scheme: { value: ed25519, among: [ed25519, none], source: not decided } }");
        Assert.Equal(SignatureScheme.Ed25519, Draw(reading, "crypto.scheme", 0.49).Experiment!.Crypto.Scheme);
        Assert.Equal(SignatureScheme.None, Draw(reading, "crypto.scheme", 0.5).Experiment!.Crypto.Scheme);
    }

    [Fact]
    public void Derived_values_follow_a_drawn_value()
    {
        ScenarioReading reading = Read(
            "runtime: { base: { value: 100MB, range: [50MB, 200MB], source: a guess } }\nmachine: { coreSpeed: { value: 1, range: [0.5, 2], source: a guess } }");
        ScenarioReading plain = Read("machine: { coreSpeed: 2 }");
        ExperimentDefinition drawn = Draw(reading, "machine.coreSpeed", 0.9999999).Experiment!;
        Assert.Equal(plain.Experiment!.Costs.ApplyPerTransactionNs, drawn.Costs.ApplyPerTransactionNs, 3);
    }

    [Fact]
    public void An_uncertain_cost_is_an_input_that_varies_by_the_same_factor_both_ways()
    {
        ScenarioReading reading =
            Read("machine: { uncertainty: 0 }\ncosts: { messageConstant: { value: 4us, uncertainty: 60%, source: a guess } }");
        Assert.Equal(2_500, Draw(reading, "costs.messageConstant", 0).Experiment!.Costs.MessageConstantNs, 1);
        Assert.Equal(4_000, Draw(reading, "costs.messageConstant", 0.5).Experiment!.Costs.MessageConstantNs, 1);
    }

    [Fact]
    public void The_ends_of_an_uncertainty_are_written_with_three_digits()
    {
        ScenarioReading reading =
            Read("machine: { uncertainty: 0 }\ncosts: { messageConstant: { value: 4us, uncertainty: 30%, source: a guess } }");
        UncertainInput input = Assert.Single(reading.Draws!.Inputs, i => i.Path == "costs.messageConstant");
        Assert.Equal(("3.08us", "5.2us"), (input.Low, input.High));
    }

    [Fact]
    public void A_range_replaces_the_inherited_uncertainty_of_a_cost()
    {
        ScenarioReading reading = Read("costs: { diskReadLatency: { value: 100us, range: [20us, 200us], source: two data sheets } }");
        UncertainInput input = Assert.Single(reading.Draws!.Inputs, i => i.Path == "costs.diskReadLatency");
        Assert.Equal(("20us", "200us", "two data sheets"), (input.Low, input.High, input.Source));
    }

    [Fact]
    public void A_referenced_part_keeps_its_ranges_and_an_override_removes_one()
    {
        const string Network = "network: { default: { latency: { value: 1ms, range: [0.5ms, 2ms], source: a guess } } }";
        Assert.Contains(Read(Network).Draws!.Inputs, i => i.Path == "network.default.latency");
        ScenarioReading known = ScenarioReader.ReadText(Rest + Network + "\n", "x.yaml", ["network.default.latency=1ms"]);
        Assert.DoesNotContain(known.Draws!.Inputs, i => i.Path == "network.default.latency");
    }

    [Fact]
    public void The_resolved_file_keeps_every_range_and_reads_back_as_the_same_scenario()
    {
        ScenarioReading reading = Read(
            """
            network: { default: { latency: { value: 1ms, range: [0.5ms, 2ms], source: "a guess: two switches" }, loss: { value: 0, range: [0, 0.1%], source: a guess } } }
            costs: { storeReadAhead: { value: 16, range: [1, 32], distribution: triangular, source: a guess }, diskReadLatency: { value: 100us, range: [20us, 200us], source: x } }
            consensus: { preVote: { value: true, among: [true, false], source: not decided } }
            mempool: { maxInFlight: { value: 0, among: [0, 5K], source: two documents } }
            """);
        ScenarioReading again = ScenarioReader.ReadText(reading.ResolvedYaml, "resolved.yaml");
        Assert.True(again.IsValid, string.Join('\n', again.Errors));
        Assert.Equal(reading.ResolvedYaml, again.ResolvedYaml);
        Assert.Equal(Statements(reading), Statements(again));
    }

    [Fact]
    public void A_draw_with_conflicting_values_reports_its_error()
    {
        ScenarioReading reading =
            Read("consensus: { electionTimeout: 120ms, heartbeat: { value: 40ms, range: [10ms, 400ms], source: a guess } }");
        ScenarioDraw draw = Draw(reading, "consensus.heartbeat", 0.99);
        Assert.Null(draw.Experiment);
        Assert.Contains("consensus.heartbeat", draw.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("warmup: { value: 5s, range: [8s, 2s], source: x }",
        "5:29: warmup: `range` runs from 8s down to 2s; write the low end first: `[2s, 8s]`")]
    [InlineData("warmup: { value: 5s, range: [2s, 8MB], source: x }",
        "5:34: warmup.range[1]: `8MB` is a size; a duration such as `40ms` was expected")]
    [InlineData("warmup: { value: 9s, range: [2s, 8s], source: x }",
        "5:29: warmup: `value` is 9s, outside its range from 2s to 8s; widen the range or correct the value")]
    [InlineData("warmup: { value: 5s, range: [2s, 8s], source: \"\" }",
        "5:47: warmup.source: `` was found where text was expected")]
    [InlineData("warmup: { value: 2s, range: [2s, 2s], source: x }", "5:29: warmup: both ends of `range` are 2s; write the value alone")]
    [InlineData("warmup: { value: 5s, range: 8s, source: x }", "5:29: warmup.range: `8s` was found where a list")]
    [InlineData("warmup: { value: 5s, range: [2s], source: x }", "5:29: warmup.range: the list has 1 item; it needs at least 2")]
    [InlineData("warmup: { value: 5s, range: [2s, 8s], distribution: gauss, source: x }", "`gauss` was found where one of")]
    [InlineData("warmup: { value: 5s, range: [8s, 2s] }", "`range` runs from 8s down to 2s")]
    [InlineData("warmup: { range: [8s, 2s], source: x }", "`range` runs from 8s down to 2s")]
    [InlineData("warmup: { value: 9s, range: [2s, 8s], distribution: gauss, source: x }", "`value` is 9s, outside its range")]
    [InlineData("warmup: { value: 5s, range: [2s, 8s] }", "5:9: warmup.source: the key is missing; it takes text")]
    [InlineData("warmup: { range: [2s, 8s], source: x }", "5:9: warmup.value: the key is missing; it takes a duration")]
    [InlineData("warmup: { value: 5s, source: x }", "5:9: warmup: an uncertain value takes either `range: [low, high]` or `among")]
    [InlineData("warmup: { value: 0s, range: [0s, 8s], distribution: loguniform, source: x }",
        "a loguniform distribution needs a low end above 0")]
    [InlineData("warmup: { value: 5s, range: [2s, 8s], soruce: x }", "unknown key; did you mean `source`?")]
    [InlineData("network: { default: { loss: { value: 0.1, range: [0, 1.5], source: x } } }", "`1.5` is too large; it must be")]
    [InlineData("crypto: { scheme: { value: none, range: [none, ed25519], source: x } }",
        "this key takes words, which have no range; list them with `among: [none, ed25519]`")]
    [InlineData("crypto: { scheme: { value: none, among: [ed25519, ecdsa-p256], source: x } }",
        "`value` is none, which `among` does not list")]
    [InlineData("storage: { writeAmplification: { value: auto, range: [auto, 9], source: x } }",
        "storage.writeAmplification: a word such as `auto` cannot be drawn")]
    [InlineData("costs: { messageConstant: { value: 5us, range: [1us, 9us], uncertainty: 10%, source: x } }",
        "costs.messageConstant.uncertainty: unknown key")]
    public void Errors_are_reported_with_position_and_remedy(string keys, string error)
    {
        ScenarioReading reading = ScenarioReader.ReadText(Rest + keys + "\n", "x.yaml");
        Assert.False(reading.IsValid);
        Assert.Contains(error, string.Join('\n', reading.Errors), StringComparison.Ordinal);
        Assert.All(reading.Errors, f => Assert.True(f is { Line: 5, Column: > 0 }));
    }

    private static ScenarioReading Read(string keys)
    {
        ScenarioReading reading = ScenarioReader.ReadText(Rest + keys + "\n", "x.yaml");
        Assert.True(reading.IsValid, string.Join('\n', reading.Errors));
        return reading;
    }

    private static ScenarioDraw Draw(ScenarioReading reading, string path, double share) =>
        reading.Draws!.At([.. reading.Draws.Inputs.Select(i => i.Path == path ? share : (double?)null)]);

    private static string Statements(ScenarioReading reading) =>
        string.Join('\n', reading.Draws!.Inputs.OrderBy(i => i.Path, StringComparer.Ordinal)
            .Select(i => $"{i.Path}: {i.Nominal}, {i.Span}, {i.Distribution}, {i.Source}"));
}
