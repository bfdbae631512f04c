using Aurigraph.Applications;
using Aurigraph.Applications.Mixes;
using Aurigraph.Runs.Tests;
using Aurigraph.Scenarios.Hosting;

namespace Aurigraph.Scenarios.Tests.Hosting;

public sealed class ApplicationKeyTests
{
    private const string Text = "application: counters\n" + ScenarioFolder.Small;
    private const string Times =
        "{ name: counters, version: 1, factor: { value: 1, uncertainty: 50% }, kinds: [ { name: count, cpu: 8us } ] }";
    private const string Guessed = "costs.application-guessed";

    [Fact]
    public void The_mix_has_the_shares_sizes_and_accounts_of_the_generator()
    {
        ScenarioReading reading = Read(new Counters { Kinds = ["small", "large", "never"], Generator = Generate });

        TransactionMix mix = MixOf(reading);
        Assert.Equal([0.8, 0.2, 0], mix.Kinds.Select(kind => Math.Round(kind.Share, 1)));
        Assert.Equal([(0, 1), (2, 1), (0, 0)], mix.Kinds.Select(kind => (kind.Reads, kind.Writes)));
        Assert.InRange(mix.Kinds[1].Size.Bytes, 530, 575);
        Assert.Equal(CallLimits.SizeOf(3, 1_000), mix.LargestSize.Bytes);
        Assert.Contains(reading.Warnings, w => w.Code == "application.rare-kind" && w.Text.Contains("never", StringComparison.Ordinal));

        static void Generate(TransactionDraft draft)
        {
            draft.Writes(draft.Signer);
            if (draft.NextNumber(5) > 0)
                return;
            draft.Kind = 1;
            draft.Reads(draft.NextAccount(), draft.NextAccount());
            draft.Add(new byte[1_000 * draft.NextNumber(2)]);
        }
    }

    [Theory]
    [InlineData(1, 1, 1)]
    [InlineData(4, 0.25, 0.3)]
    [InlineData(1_000_000, 0, 0.001)]
    public void The_hot_share_is_at_least_that_of_the_busiest_account(int accounts, double low, double high) => Assert.InRange(
        MixOf(Read(new Counters { Generator = draft => draft.Writes(draft.NextNumber(accounts)) })).Kinds[0].HotShare, low, high);

    [Fact]
    public void Readers_that_wait_for_writers_count_as_conflicts()
    {
        TransactionMix mix = MixOf(Read(new Counters { Kinds = ["write", "read"], Generator = Generate }));

        // Every write is in the chain, and so is one read after every second write.
        Assert.InRange(mix.Mean(kind => kind.Writes * kind.HotShare), 0.74, 0.77);

        static void Generate(TransactionDraft draft)
        {
            draft.Kind = draft.NextNumber(2);
            draft.Writes(draft.Kind == 0 ? [0] : []);
            draft.Reads(draft.Kind == 1 ? [0] : []);
        }
    }

    [Fact]
    public void Measured_times_come_from_a_base_table_scale_with_the_cores_and_are_uncertain()
    {
        using var folder = ScenarioFolder.With("costs.yaml", $"application: {Times}");
        var hosted = HostedApplication.Of(new Counters());

        ScenarioReading reading =
            Read(hosted.Code, $"costs={{ base: '{folder["costs.yaml"]}' }}", "machine={ coreSpeed: 2, uncertainty: 10% }");

        Assert.Equal(4_000, MixOf(reading).Kinds[0].CpuNs);
        Assert.DoesNotContain(reading.Warnings, w => w.Code == Guessed);
        Assert.Equal(MixOf(reading).Kinds, MixOf(hosted.During(() => ScenarioReader.ReadText(reading.ResolvedYaml, "again.yaml"))).Kinds);
        double?[] slowest = [.. reading.Draws!.Inputs.Select(input => input.Path == "costs.application.factor" ? 0.999 : (double?)null)];
        Assert.InRange(hosted.During(() => reading.Draws.At(slowest)).Experiment!.Workload.Mix!.Kinds[0].CpuNs, 6_300, 6_400);
    }

    [Theory]
    [InlineData("name=other", "has no times for it", 20_000)]
    [InlineData("version=2", "has the times of version 2", 8_000)]
    [InlineData("kinds[0].name=other", "has no time for count", 20_000)]
    public void Other_times_are_called_a_guess(string change, string cause, double cpuNs)
    {
        ScenarioReading reading = Read(new Counters(), $"costs.application={Times}", $"costs.application.{change}");

        Assert.Equal(cpuNs, MixOf(reading).Kinds[0].CpuNs);
        Assert.Contains(cause, Assert.Single(reading.Warnings, w => w.Code == Guessed).Text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_scenario_that_does_not_select_the_application_keeps_its_meaning_and_says_so()
    {
        ScenarioReading reading =
            HostedApplication.Of(new Counters()).During(() => ScenarioReader.ReadText(ScenarioFolder.Small, "a.yaml"));

        Assert.Null(reading.Experiment!.Application);
        Assert.DoesNotContain("application", reading.ResolvedYaml, StringComparison.Ordinal);
        Assert.Contains(reading.Warnings, w => w.Code == "application.unused");
        Assert.Null(Read(new Counters(), "application=payments").Experiment!.Application);
    }

    [Fact]
    public void An_unknown_application_is_refused()
    {
        Refuses(ScenarioReader.ReadText(Text, "a.yaml"), "no application `counters`, only `payments`; use the program");
        Refuses(Read(new Counters { Name = "other" }), "no application `counters`; write `other` or `payments`");
    }

    [Theory]
    [InlineData("My Bank", 1, "a", "Counters.Name is `My Bank`; use")]
    [InlineData("payments", 1, "a", "choose another name")]
    [InlineData("counters", 0, "a", "Counters.Version is 0; use 1 or more")]
    [InlineData("counters", 1, "", "Counters.Kinds has 0 names; list 1 to 32")]
    [InlineData("counters", 1, "a a", "`a` more than once")]
    [InlineData("counters", 1, "a.b", "contains `a.b`; use")]
    public void A_bad_declaration_is_refused(string name, int version, string kinds, string error) =>
        Refuses(Read(new Counters { Name =
            name, Version = version, Kinds = kinds.Split(' ', StringSplitOptions.RemoveEmptyEntries) }), error);

    [Fact]
    public void A_previous_version_must_be_lower_and_have_the_same_name()
    {
        Refuses(Read(new Counters { Version = 2, Previous = new Counters { Version = 2 } }), "a version below 2");
        Refuses(Read(new Counters { Version = 2, Previous = new Counters { Name = "other" } }), "Previous is version 1 of `other`");
    }

    [Theory]
    [InlineData("{ version: 4, lastEntry: 9 }", "[0].version", "is not an earlier one")]
    [InlineData("{ version: 1, lastEntry: 9 }", "[0].version", "not the code of version 1")]
    [InlineData("{ version: 3, lastEntry: 9 }, { version: 2, lastEntry: 10 }", "[1].version", "oldest first")]
    [InlineData("{ version: 2, lastEntry: 9000000000 }, { version: 3, lastEntry: 9000000000 }", "[1].lastEntry", "name a later entry")]
    public void Earlier_versions_must_ascend_and_be_in_the_program(string versions, string path, string message)
    {
        var fourth = new Counters { Version = 4, Previous = new Counters { Version = 3, Previous = new Counters { Version = 2 } } };

        ScenarioError error = Assert.Single(Read(fourth, $"execution.earlierVersions=[{versions}]").Errors);

        Assert.Equal($"execution.earlierVersions{path}", error.Path);
        Assert.Contains(message, error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void The_built_in_application_skips_no_calls() => Assert.Equal("execution",
        Assert.Single(Read(new Counters(), "application=payments", "execution.skippedCalls=[{ entry: 1, position: 0 }]").Errors).Path);

    [Fact]
    public void A_bad_generator_is_refused()
    {
        long made = 0;

        Refuses(Read(new Counters { Generator =
            draft => draft.Writes(-1) }), "Counters.Generate threw ArgumentException for transaction 1");
        Refuses(Read(new Counters { Generator = draft => draft.Kind = 1 }), "chose kind 1; choose");
        Refuses(Read(new Counters { Generator = draft => draft.Add(made++) }), "keep no state");
    }

    [Fact]
    public void A_transaction_larger_than_a_batch_is_refused() => Refuses(
        Read(new Counters { Generator =
            draft => draft.Add(new byte[2_000]) }, "batching.maxBytes=1KB"), "`batching.maxBytes` is 1KB; raise");

    [Fact]
    public void A_mix_beside_an_application_is_refused() => Assert.Contains(
        Read(new Counters(), "workload={ mix: [ { name: a, share: 100% } ], stages: [ { rate: 1K/s, for: rest } ] }").Errors,
        error => error.Path == "workload.mix" && error.Message.Contains("remove `mix` or `application`", StringComparison.Ordinal));

    private static ScenarioReading Read(IApplication application, params string[] overrides) => HostedApplication.Of(application)
        .During(() => ScenarioReader.ReadText(Text, "a.yaml", ["workload.accounts={ count: 1M, skew: none }", .. overrides]));

    private static TransactionMix MixOf(ScenarioReading reading)
    {
        Assert.Empty(reading.Errors);
        return reading.Experiment!.Workload.Mix!;
    }

    private static void Refuses(ScenarioReading reading, string message)
    {
        ScenarioError error = Assert.Single(reading.Errors);
        Assert.Equal(("a.yaml", 1, "application"), (error.File, error.Line, error.Path));
        Assert.Contains(message, error.Message, StringComparison.Ordinal);
    }
}
