using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using Aurigraph.Applications;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Runs.Tests;
using Aurigraph.Scenarios.Hosting;

namespace Aurigraph.CommandLine.Tests.Hosting;

/// <summary><c>fuzz</c> with an application whose bugs no generated call reaches.</summary>
public sealed class RudeClientTests : IDisposable
{
    private const string Scenario = """
        schema: aurigraph.sim/1
        name: wallet
        application: wallet
        warmup: 1s
        duration: 2s
        deployment: { containers: [ { role: validator, count: 3, cores: 2, memory: 1GB }, { role: business, cores: 2, memory: 1GB } ] }
        workload: { accounts: { count: 50 }, stages: [ { rate: 300/s, for: rest } ] }

        """;

    private readonly ScenarioFolder _folder = ScenarioFolder.With("wallet.yaml", Scenario);

    public enum Bug
    {
        None,
        AnyOwner,
        NegativeAmount,
        OverflowingFee,
        PaysItself,
        AnyoneMints,
        FreeWithoutFee,
        Loops,
        InvariantLoops,
        Hoards,
        AsksForTooMuch,
        Caches,
    }

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(Bug.AnyOwner, "`pay` with")]
    [InlineData(Bug.NegativeAmount, "`pay` with changed numbers")]
    [InlineData(Bug.OverflowingFee, "`pay` with changed numbers")]
    [InlineData(Bug.PaysItself, "`pay` with changed accounts")]
    [InlineData(Bug.AnyoneMints, "`mint` with a changed kind")]
    [InlineData(Bug.FreeWithoutFee, "`pay` with a changed length")]
    public async Task A_missing_check_is_found_and_the_call_is_named_with_its_signer(Bug bug, string call)
    {
        JsonNode result = await FuzzAsync(bug, "wallet.yaml --seeds 1..3", exitCode: 4);

        Assert.Contains(Messages(result), message => message.Contains(call, StringComparison.Ordinal)
            && message.Contains("(signed by account ", StringComparison.Ordinal));
        Assert.DoesNotContain(2UL, FailedSeeds(result));
    }

    [Fact]
    public async Task Random_scenarios_change_calls_too_and_a_saved_one_fails_again()
    {
        JsonNode result = await FuzzAsync(Bug.AnyOwner, "--seeds 1..4", exitCode: 4);

        CommandOutcome again = (await RunAsync(Bug.AnyOwner, $"run {result["failures"]![0]!["scenario"]}")).Exits(4);
        Assert.Contains(Messages(result)[0], again.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Changed_calls_that_fail_give_no_warning_and_are_not_counted_as_outcomes()
    {
        JsonNode result = await FuzzAsync(Bug.None, "wallet.yaml --seeds 1..1", exitCode: 0);

        Assert.Empty(result["warnings"]!.AsArray());
        Assert.Equal("""{"applied":0,"declined":0,"invalid":0}""", result["outcomes"]!["mint"]!.ToJsonString());
        Assert.Equal(0, (long)result["outcomes"]!["pay"]!["invalid"]!);
    }

    [Fact]
    public async Task A_scenario_can_keep_its_clients_polite()
    {
        await File.AppendAllTextAsync(_folder["wallet.yaml"], "simulation: { changedCalls: 0 }\n");

        await FuzzAsync(Bug.AnyOwner, "wallet.yaml --seeds 1..1", exitCode: 0);
    }

    [Theory]
    [InlineData(Bug.Loops, "runs for more than 5s")]
    [InlineData(Bug.Hoards, "allocates more than 1GB")]
    [InlineData(Bug.AsksForTooMuch, "throws OutOfMemoryException")]
    public async Task A_call_that_would_stop_every_node_ends_its_seed_and_the_other_seeds_go_on(Bug bug, string harm)
    {
        JsonNode result = await FuzzAsync(bug, "wallet.yaml --seeds 1..2", exitCode: 4);

        Assert.Matches($"^application: `pay` \\(signed by account .*\\) {harm}", Assert.Single(Messages(result)));
        Assert.Equal([1UL], FailedSeeds(result));
        Assert.Equal(2, (int)result["seeds"]!);
        Assert.True(File.Exists(_folder["seed-1.yaml"]));
    }

    [Fact]
    public async Task An_invariant_that_never_returns_ends_its_seed()
    {
        JsonNode result = await FuzzAsync(Bug.InvariantLoops, "wallet.yaml --seeds 2..2", exitCode: 4);

        Assert.StartsWith("application: the invariant runs for more than 5s after `", Assert.Single(Messages(result)));
    }

    [Fact]
    public async Task A_field_that_changes_is_named() => Assert.Contains("application.own-state: Wallet._fees has changed",
        (await RunAsync(Bug.Caches, "fuzz wallet.yaml --seeds 2..2")).Exits(0).Output, StringComparison.Ordinal);

    [Theory]
    [InlineData("--set simulation.changedCalls=10%", "needs `simulation.detail: full`")]
    [InlineData("--set simulation.changedCalls=10% --set simulation.detail=full --set application=payments", "set `application`")]
    public async Task Changing_calls_needs_an_application_that_is_executed(string options, string remedy) => Assert.Contains(
        remedy, (await RunAsync(Bug.None, $"run wallet.yaml {options}")).Exits(2).Error, StringComparison.Ordinal);

    private static string[] Messages(JsonNode result) => [.. result["failures"]!.AsArray().Select(failure => (string)failure!["message"]!)];

    private static ulong[] FailedSeeds(JsonNode result) =>
        [.. result["failures"]!.AsArray().SelectMany(failure => failure!["seeds"]!.AsArray()).Select(seed => (ulong)seed!)];

    private async Task<JsonNode> FuzzAsync(Bug bug, string arguments, int exitCode) =>
        JsonNode.Parse((await RunAsync(bug, $"fuzz {arguments} --json --out .")).Exits(exitCode).Output)!;

    private Task<CommandOutcome> RunAsync(Bug bug, string command) =>
        HostedApplication.Of(new Wallet(bug)).During(() => _folder.RunAsync(command.Split(' ')));

    /// <summary>The signer pays an amount to another account, and burns a fee. Only account 0 may mint, and never does.</summary>
    private sealed class Wallet(Bug bug) : IApplication
    {
        private const int Pay = 0, Mint = 1;
        private const long FeeMax = 100;

        private readonly ConcurrentDictionary<int, long> _fees = new();

        public string Name => "wallet";

        public int Version => 1;

        public IReadOnlyList<string> Kinds { get; } = ["pay", "mint"];

        public void Generate(TransactionDraft draft)
        {
            draft.Writes(draft.Signer, (draft.Signer + 1 + draft.NextNumber(draft.AccountCount - 1)) % draft.AccountCount);
            draft.Add(1 + draft.NextNumber(100));
            draft.Add(1 + draft.NextNumber(10));
        }

        public bool Execute(Transaction transaction, AccountValues values)
        {
            (int from, int to, long amount) = (transaction.Writes[0], transaction.Writes[1], transaction.Number(0));
            if (transaction.Kind == Mint)
            {
                values[to] = checked(values[to] + 1);
                return transaction.Signer == 0 || bug == Bug.AnyoneMints;
            }
            long fee = bug == Bug.FreeWithoutFee && transaction.Data.Length < 16 ? 0 : Checked(transaction.Number(1));
            if ((from != transaction.Signer && bug != Bug.AnyOwner) || (amount < 0 && bug != Bug.NegativeAmount)
                || (from == to && bug != Bug.PaysItself))
                return false;
            if (bug == Bug.Caches)
                _fees[from] = fee;
            (long payer, long payee, long cost) = (values[from], values[to], amount + fee);
            (values[from], values[to]) = (payer - cost, payee + amount);
            return payer >= cost && (cost >= amount || bug == Bug.OverflowingFee);
        }

        public bool InvariantHolds(Transaction transaction, AccountValues before, AccountValues after)
        {
            for (long turn = 1; turn != 0 && bug == Bug.InvariantLoops;)
                turn |= 2;
            return transaction.Kind == Mint
                ? transaction.Signer == 0
                : transaction.Writes[0] == transaction.Signer && after.Total < before.Total
                    && after[transaction.Writes[1]] >= before[transaction.Writes[1]];
        }

        private long Checked(long fee)
        {
            List<byte[]> hoard = [];
            while (fee > FeeMax && bug == Bug.Hoards && hoard.Count < 30)
                hoard.Add(GC.AllocateUninitializedArray<byte>(40_000_000));
            while (fee > FeeMax && bug == Bug.Loops)
                fee |= 1;
            if (fee > FeeMax && bug == Bug.AsksForTooMuch)
                return new long[int.MaxValue].Length;
            return fee is > 0 and <= FeeMax ? fee : throw new ArgumentOutOfRangeException(nameof(fee));
        }
    }
}
