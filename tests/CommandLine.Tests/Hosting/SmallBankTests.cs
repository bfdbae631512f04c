using System.Security.Cryptography;
using System.Text.Json.Nodes;
using Aurigraph.Applications;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Runs.Tests;
using Aurigraph.Scenarios.Costs;
using Aurigraph.Scenarios.Hosting;
using Bank;

namespace Aurigraph.CommandLine.Tests.Hosting;

/// <summary>The commands with the sample application, and with faults planted in it.</summary>
public sealed class SmallBankTests : IDisposable
{
    private const string Guess = "The CPU time of smallbank version 1 is a guess";

    private readonly ScenarioFolder _folder =
        ScenarioFolder.With("bank.yaml", File.ReadAllText(RepositoryFolder.PathOf("samples/smallbank/smallbank.yaml")));

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task The_sample_survives_fuzzing() =>
        Assert.DoesNotContain("skipped", (await RunAsync(new SmallBank(), "fuzz --seeds 1..5")).Exits(0).Output, StringComparison.Ordinal);

    [Fact]
    public async Task A_loss_of_money_in_Amalgamate_is_found_and_shrunk()
    {
        var bank = new LosingBank();

        (await RunAsync(bank, "fuzz --seeds 1..1 --out .")).Exits(4);
        (await RunAsync(bank, "shrink seed-1.yaml")).Exits(4);

        CommandOutcome small = (await RunAsync(bank, "run seed-1.small.yaml")).Exits(4);
        Assert.Matches("VIOLATION: application: .*amalgamate", small.Error);
        Assert.True(new FileInfo(_folder["seed-1.small.yaml"]).Length < new FileInfo(_folder["seed-1.yaml"]).Length);
        Assert.DoesNotContain("faults", await File.ReadAllTextAsync(_folder["seed-1.small.yaml"]), StringComparison.Ordinal);
        // Without this key, the scenario would have a million accounts.
        Assert.Contains("accounts:", await File.ReadAllTextAsync(_folder["seed-1.small.yaml"]), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Fuzzing_a_file_executes_the_application() => Assert.Contains(
        "amalgamate", (await RunAsync(new LosingBank(), "fuzz bank.yaml --seeds 1..1")).Exits(4).Output, StringComparison.Ordinal);

    [Fact]
    public async Task An_upgrade_and_skipped_calls_survive_fuzzing()
    {
        await File.AppendAllTextAsync(_folder["bank.yaml"], """
            execution:
              earlierVersions: [ { version: 1, lastEntry: 20 } ]
              skippedCalls: [ { entry: 10, position: 0 }, { entry: 25, position: 1 } ]
            """);

        (await RunAsync(new FrozenBank { Version = 2, Previous = new SmallBank() }, "fuzz bank.yaml --seeds 1..2")).Exits(0);
        (await RunAsync(new FrozenBank { Version = 2, Previous = new LosingBank() }, "fuzz bank.yaml --seeds 1..1")).Exits(4);
    }

    [Theory]
    [InlineData("run bank.yaml --set simulation.detail=full --set duration=1s --rate 200 --json")]
    [InlineData("fuzz --seeds 1..3 --json")]
    public async Task Calls_that_never_take_effect_are_counted_and_warned_of(string command)
    {
        JsonNode result = JsonNode.Parse((await RunAsync(new BrokenBank(), command)).Output)!;

        long Count(int kind, string outcome) => new SmallBank().Kinds[kind] is var name && result["kinds"] is { } kinds
            ? (long)kinds[name]!["outcomes"]![outcome]! : (long)result["outcomes"]![name]![outcome]!;
        Assert.Equal((0, 0, 0), (Count(0, "applied"), Count(0, "declined"), Count(1, "applied")));
        Assert.True(Count(0, "invalid") > 0 && Count(1, "declined") > 0);
        string[] codes = [.. result["warnings"]!.AsArray().Select(warning => (string)warning!["code"]!)];
        Assert.Contains("application.failed", codes, StringComparer.Ordinal);
        Assert.Contains("application.no-effect", codes, StringComparer.Ordinal);
    }

    [Fact]
    public async Task A_wrong_promise_to_keep_the_total_is_found() => Assert.Contains("although KeepsTotal is true",
        (await RunAsync(new ChangedBank { KeepsTotal = true }, "fuzz --seeds 1..1")).Exits(4).Output, StringComparison.Ordinal);

    [Theory]
    [InlineData("fuzz --seeds 1..1")]
    [InlineData("run bank.yaml")]
    [InlineData("calibrate --application --out costs.yaml")]
    public async Task A_use_of_the_clock_is_named_and_nothing_is_written(string command)
    {
        CommandOutcome outcome = (await RunAsync(new ClosingBank(), command)).Exits(2);

        Assert.Contains("ClosingBank.IsOpen, which ClosingBank.Execute reaches, uses DateTime.UtcNow", outcome.Error,
            StringComparison.Ordinal);
        Assert.Equal(["bank.yaml"], _folder.Entries);
    }

    [Fact]
    public async Task Calibrating_replaces_the_guess_and_keeps_the_rest_of_the_table()
    {
        const string Before = "# Mine.\nbase: free\n", After = "hashConstant: 1us # Also mine.\n";
        await File.WriteAllTextAsync(_folder["costs.yaml"], $"{Before}application:\n  name: older\n{After}");
        var bank = new HashingBank();
        Assert.Contains(Guess, (await RunAsync(bank, "run bank.yaml --set costs=costs.yaml")).Exits(0).Output, StringComparison.Ordinal);

        (await RunAsync(bank, "calibrate --application --out costs.yaml")).Exits(0);

        Assert.Matches($"^{Before}application:\n(  .*\n)+{After}$", await File.ReadAllTextAsync(_folder["costs.yaml"]));
        Assert.True(CostTableFile.TryRead(_folder["costs.yaml"], out CostTableContent? table, out _));
        Assert.Equal(bank.Kinds, table.Application!.Kinds.Select(kind => kind.Name));
        Assert.Equal("amalgamate", table.Application.Kinds.MaxBy(kind => kind.CpuNs)!.Name);
        Assert.DoesNotContain(Guess, (await RunAsync(bank, "run bank.yaml --set costs=costs.yaml")).Exits(0).Output,
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_tool_itself_has_no_application_to_time() => Assert.Contains(
        "only the built-in application", (await _folder.RunAsync("calibrate", "--application")).Exits(2).Error, StringComparison.Ordinal);

    [Fact]
    public async Task A_golden_file_notices_another_version()
    {
        (await RunAsync(new SmallBank(), "record bank.yaml")).Exits(0);
        (await RunAsync(new SmallBank(), "check bank.yaml")).Exits(0);

        CommandOutcome outcome = (await RunAsync(new ChangedBank { Version = 2 }, "check bank.yaml")).Exits(3);

        Assert.Contains("application: was smallbank version 1, is smallbank version 2", outcome.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("run bank.yaml", "summary.json")]
    [InlineData("plan bank.yaml --target 2K/s --no-verify", "plan.json")]
    [InlineData("capacity bank.yaml --seeds 1 --no-plan", "capacity.json")]
    public async Task The_verdict_the_page_and_the_document_name_the_application_and_its_version(string command, string document)
    {
        const string Named = "The application is smallbank version 2.";

        CommandOutcome outcome = (await RunAsync(new ChangedBank { Version = 2 }, $"{command} --out out")).Exits(0);

        Assert.Contains(Named, outcome.Output, StringComparison.Ordinal);
        Assert.Contains(Written("*.html"), page => page.Contains(Named, StringComparison.Ordinal));
        Assert.Equal("""{"name":"smallbank","version":2}""", JsonNode.Parse(Written(document).Single())!["application"]!.ToJsonString());

        IEnumerable<string> Written(string pattern) =>
            Directory.EnumerateFiles(_folder["out"], pattern, SearchOption.AllDirectories).Select(File.ReadAllText);
    }

    [Fact]
    public async Task A_comparison_says_that_its_results_are_of_two_versions()
    {
        (await RunAsync(new SmallBank(), "run bank.yaml --out one")).Exits(0);
        (await RunAsync(new ChangedBank { Version = 2 }, "run bank.yaml --out two")).Exits(0);

        Assert.Contains("A ran smallbank version 1, and B ran smallbank version 2.",
            (await _folder.RunAsync("compare", "one", "two")).Exits(0).Output, StringComparison.Ordinal);
    }

    private Task<CommandOutcome> RunAsync(IApplication application, string command) =>
        HostedApplication.Of(application).During(() => _folder.RunAsync(command.Split(' ')));

    private class ChangedBank : IApplication
    {
        private readonly SmallBank _bank = new();

        public string Name => _bank.Name;

        public int Version { get; init; } = 1;

        public IApplication? Previous { get; init; }

        public bool KeepsTotal { get; init; }

        public IReadOnlyList<string> Kinds => _bank.Kinds;

        public void Generate(TransactionDraft draft) => _bank.Generate(draft);

        public virtual bool Execute(Transaction transaction, AccountValues values) => _bank.Execute(transaction, values);

        public bool InvariantHolds(Transaction transaction, AccountValues before, AccountValues after) =>
            _bank.InvariantHolds(transaction, before, after);
    }

    /// <summary>Amalgamate overwrites the target's balance instead of adding to it.</summary>
    private sealed class LosingBank : ChangedBank
    {
        public override bool Execute(Transaction transaction, AccountValues values)
        {
            if (Kinds[transaction.Kind] == "amalgamate")
                values[transaction.Writes[2]] = 0;
            return base.Execute(transaction, values);
        }
    }

    private sealed class FrozenBank : ChangedBank
    {
        public override bool Execute(Transaction transaction, AccountValues values) => false;
    }

    private sealed class ClosingBank : ChangedBank
    {
        private static bool IsOpen => DateTime.UtcNow.DayOfWeek != DayOfWeek.Sunday;

        public override bool Execute(Transaction transaction, AccountValues values) => IsOpen && base.Execute(transaction, values);
    }

    private sealed class HashingBank : ChangedBank
    {
        private readonly byte[] _document = new byte[20_000];

        public override bool Execute(Transaction transaction, AccountValues values) =>
            (Kinds[transaction.Kind] != "amalgamate" || SHA256.HashData(_document).Length > 0) && base.Execute(transaction, values);
    }

    /// <summary>Throws for its first kind, and declines the others.</summary>
    private sealed class BrokenBank : ChangedBank
    {
        public override bool Execute(Transaction transaction, AccountValues values)
        {
            ArgumentOutOfRangeException.ThrowIfZero(transaction.Kind);
            return false;
        }
    }
}
