using Assets;
using Aurigraph.Applications;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Runs.Tests;
using Aurigraph.Scenarios.Costs;
using Aurigraph.Scenarios.Hosting;

namespace Aurigraph.CommandLine.Tests.Hosting;

/// <summary>The commands with the sample that keeps records, and with faults planted in it.</summary>
public sealed class AssetRegistryTests : IDisposable
{
    private readonly ScenarioFolder _folder =
        ScenarioFolder.With("assets.yaml", File.ReadAllText(RepositoryFolder.PathOf("samples/assets/assets.yaml")));

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task The_sample_survives_fuzzing() => Assert.DoesNotContain(
        "skipped", (await RunAsync(new AssetRegistry(), "fuzz --seeds 1..4")).Exits(0).Output, StringComparison.Ordinal);

    [Fact]
    public async Task A_forgotten_check_of_the_owner_is_found_and_its_record_is_named() => Assert.Matches(
        "`delete`.*asset/", (await RunAsync(new Careless(), "fuzz --seeds 1..2")).Exits(4).Output.ReplaceLineEndings(" "));

    [Theory]
    [InlineData("run assets.yaml")]
    [InlineData("plan assets.yaml --target 1K/s --no-verify --horizon 1d")]
    public async Task A_projection_says_how_it_estimates_the_records(string command) => Assert.Contains(
        "Projections estimate the records", (await RunAsync(new AssetRegistry(), command)).Exits(0).Output, StringComparison.Ordinal);

    [Theory]
    [InlineData("storage.engine=memory", "needs a database")]
    [InlineData("application=payments", "the load uses no records")]
    public async Task A_scenario_that_cannot_have_records_is_refused(string setting, string cause) => Assert.Contains(
        cause, (await RunAsync(new AssetRegistry(), $"run assets.yaml --set {setting}")).Exits(2).Error, StringComparison.Ordinal);

    [Fact]
    public async Task A_set_up_that_throws_is_named() => Assert.Contains("Crowded.SetUp threw ArgumentException",
        (await RunAsync(new Crowded(), "run assets.yaml")).Exits(2).Error, StringComparison.Ordinal);

    [Fact]
    public async Task A_kind_that_is_declined_throughout_its_timing_stays_a_guess()
    {
        (await RunAsync(new Empty(), "calibrate --application --out costs.yaml")).Exits(0);

        Assert.True(CostTableFile.TryRead(_folder["costs.yaml"], out CostTableContent? table, out _));
        Assert.Equal([1, 1, 1], table.Application!.Kinds.Select(kind => kind.Declined));
        Assert.Contains("No call of create, transfer, delete took effect",
            (await RunAsync(new Empty(), "run assets.yaml --set costs=costs.yaml")).Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_kind_that_needs_a_small_ledger_to_occur_is_timed()
    {
        // Times for a table without a machine need no conversion, which would take seconds.
        await File.WriteAllTextAsync(_folder["costs.yaml"], "base: free\n");

        (await RunAsync(new WithRegistrar(), "calibrate --application --out costs.yaml")).Exits(0);

        Assert.True(CostTableFile.TryRead(_folder["costs.yaml"], out CostTableContent? table, out _));
        Assert.Equal(new AssetRegistry().Kinds, table.Application!.Kinds.Where(kind => kind.Declined < 1).Select(kind => kind.Name));
    }

    private Task<CommandOutcome> RunAsync(IApplication application, string command) =>
        HostedApplication.Of(application).During(() => _folder.RunAsync(command.Split(' ')));

    private class Changed : IApplication
    {
        private readonly AssetRegistry _registry = new();

        public string Name => _registry.Name;

        public int Version => 1;

        public IReadOnlyList<string> Kinds => _registry.Kinds;

        public int RecordBytesMax => _registry.RecordBytesMax;

        public virtual void SetUp(InitialState state) => _registry.SetUp(state);

        public virtual void Generate(TransactionDraft draft) => _registry.Generate(draft);

        public virtual bool Execute(Transaction transaction, AccountValues values) => _registry.Execute(transaction, values);

        public bool InvariantHolds(Transaction transaction, AccountValues before, AccountValues after) =>
            _registry.InvariantHolds(transaction, before, after);
    }

    /// <summary>Lets anyone delete an asset.</summary>
    private sealed class Careless : Changed
    {
        public override bool Execute(Transaction transaction, AccountValues values)
        {
            if (Kinds[transaction.Kind] != "delete" || !values.Has(transaction.WriteKeys[0]))
                return base.Execute(transaction, values);
            values.Delete(transaction.WriteKeys[0]);
            return true;
        }
    }

    private sealed class Crowded : Changed
    {
        public override void SetUp(InitialState state) => state.Put("large", new byte[RecordBytesMax + 1]);
    }

    private sealed class Empty : Changed
    {
        public override bool Execute(Transaction transaction, AccountValues values) => false;
    }

    /// <summary>Makes a deletion only if the tool happens to choose account 0 as the signer.</summary>
    private sealed class WithRegistrar : Changed
    {
        public override void Generate(TransactionDraft draft)
        {
            draft.Kind = draft.Signer == 0 ? 2 : draft.NextNumber(2);
            draft.WriteKeys($"asset/{(draft.Kind == 0 ? draft.NextNewRecord() : draft.Signer)}");
            draft.Add(draft.Signer);
        }
    }
}
