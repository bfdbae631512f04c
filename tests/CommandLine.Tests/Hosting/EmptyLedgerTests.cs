using Aurigraph.Applications;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Runs.Tests;
using Aurigraph.Scenarios.Hosting;

namespace Aurigraph.CommandLine.Tests.Hosting;

/// <summary>The commands with a ledger that starts without records, as one in production does.</summary>
public sealed class EmptyLedgerTests : IDisposable
{
    private const string Assumption = "draws among 1,000 records that do not exist";

    private readonly ScenarioFolder _folder = ScenarioFolder.With("empty.yaml", """
        schema: aurigraph.sim/1
        name: empty
        application: shelves
        warmup: 1s
        duration: 1s
        deployment: { containers: [ { role: validator, cores: 2, memory: 2GB }, { role: business, cores: 2, memory: 2GB } ] }
        crypto: { scheme: none }
        workload: { accounts: { count: 100 }, records: { existing: 0 }, stages: [ { rate: 100/s, for: rest } ] }

        """);

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("validate empty.yaml")]
    [InlineData("run empty.yaml")]
    [InlineData("run empty.yaml --set simulation.detail=full")]
    [InlineData("plan empty.yaml --target 1K/s --no-verify --horizon 1d")]
    public async Task A_load_that_needs_records_draws_among_missing_ones_and_says_so(string command) =>
        Assert.Contains(Assumption, await TextOfAsync(new Shelves(), command), StringComparison.Ordinal);

    [Fact]
    public async Task Records_that_the_load_assumes_have_the_size_that_the_set_up_would_give_them() =>
        Assert.Contains("has 0 records of 10 B", await TextOfAsync(new Shelves(), "validate empty.yaml"), StringComparison.Ordinal);

    [Fact]
    public async Task A_generator_may_also_divide_by_the_number_of_records() => Assert.Contains(Assumption,
        await TextOfAsync(new Shelves(draft => draft.Signer % draft.RecordCount), "validate empty.yaml"), StringComparison.Ordinal);

    [Fact]
    public async Task A_generator_that_needs_no_records_is_told_that_there_are_none() => Assert.DoesNotContain(Assumption,
        await TextOfAsync(new Shelves(draft => draft.RecordCount == 0 ? draft.NextNewRecord() : throw new InvalidOperationException()),
            "run empty.yaml --set simulation.detail=full"), StringComparison.Ordinal);

    [Theory]
    [InlineData(0)]
    [InlineData(10)]
    public async Task A_generator_that_fails_for_another_reason_gets_one_error_with_that_reason(int records)
    {
        var faulty = new Shelves(draft => draft.NextRecord() + (draft.Signer = 500));

        string error = (await RunAsync(faulty, $"validate empty.yaml --set workload.records.existing={records}")).Exits(2).Error;

        Assert.Contains("There is no account 500", error, StringComparison.Ordinal);
        Assert.DoesNotContain("record", error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(0, false)]
    [InlineData(1_000, true)]
    public async Task A_rollout_keeps_the_number_of_records_and_warns_if_there_are_any(int records, bool warns)
    {
        string output = await TextOfAsync(new Shelves(), $"rollout empty.yaml --out out --set workload.records.existing={records}");

        Assert.Equal(warns, output.Contains("set workload.records.existing: 0 before the first start", StringComparison.Ordinal));
        string scenario = await File.ReadAllTextAsync(_folder["out/empty-rollout/scenario.yaml"]);
        Assert.Equal(records == 0, scenario.Contains("records: { existing: 0", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_new_rollout_sets_up_no_made_up_records_unless_its_scenario_asks_for_them()
    {
        string stated = await File.ReadAllTextAsync(_folder["empty.yaml"]);
        await File.WriteAllTextAsync(_folder["silent.yaml"], stated.Replace(" records: { existing: 0 },", "", StringComparison.Ordinal));

        await TextOfAsync(new Shelves(), "rollout silent.yaml --out out");

        Assert.DoesNotContain("existing", await File.ReadAllTextAsync(_folder["silent.yaml"]), StringComparison.Ordinal);
        Assert.Contains("records: { existing: 0", await File.ReadAllTextAsync(_folder["out/empty-rollout/scenario.yaml"]),
            StringComparison.Ordinal);
    }

    /// <summary>What a command that succeeds prints, as one line.</summary>
    private async Task<string> TextOfAsync(IApplication application, string command)
    {
        CommandOutcome outcome = (await RunAsync(application, command)).Exits(0);
        return string.Join(' ', $"{outcome.Output} {outcome.Error}".Split([' ', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries));
    }

    private Task<CommandOutcome> RunAsync(IApplication application, string command) =>
        HostedApplication.Of(application).During(() => _folder.RunAsync(command.Split(' ')));
}
