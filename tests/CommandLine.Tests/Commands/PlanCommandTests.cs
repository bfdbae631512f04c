using System.Text.Json.Nodes;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Runs.Tests;

namespace Aurigraph.CommandLine.Tests.Commands;

/// <summary>Runs the command <c>plan</c>: two admission cores, and a guess for the cost of a signature check.</summary>
public sealed class PlanCommandTests : IDisposable
{
    private const string Guessed = """
        schema: aurigraph.sim/1
        name: guessed
        deployment:
          containers:
            - { role: validator, count: 3, cores: 8, memory: 2GB }
            - { role: business, count: 1, cores: 2, memory: 2GB }
        network: ideal
        storage: { engine: memory }
        mempool: { maxBytes: 100MB }
        machine: { uncertainty: 0 }
        costs: { base: free, verifySignature: { value: 100us, range: [50us, 200us], source: "guess: nobody measured it" } }
        workload: { stages: [ { rate: 100/s, for: rest } ] }

        """;

    private readonly ScenarioFolder _folder = ScenarioFolder.With("guessed.yaml", Guessed);

    [Fact]
    public async Task A_proposal_names_its_guess_and_the_gain_at_both_ends_of_the_range()
    {
        CommandOutcome outcome = (await _folder.RunAsync("plan", "guessed.yaml", "--target", "38K/s", "--no-verify", "--details")).Exits(0);

        Assert.Contains("  deployment.containers[1].cores: 2 -> 4", outcome.OutputLines);
        Assert.Contains("  costs.verifySignature 100us (guess: nobody measured it)", outcome.OutputLines);
        // Ceilings have a relative precision of 1e-4.
        Assert.Matches(@"(?m)^    if 50us: (39,99\d|40,00\d)/s -> (79,99\d|80,00\d)/s$", outcome.Output);
        Assert.Matches(@"(?m)^    if 200us: (9,99\d|10,00\d)/s -> (19,99\d|20,00\d)/s, short of the target$", outcome.Output);
    }

    [Theory]
    [InlineData("--survive", "node")]
    [InlineData("--set", "workload.client.protocol=http")]
    public async Task Without_ordered_nonces_a_plan_warns_of_paying_twice_and_keeps_the_key(string option, string value)
    {
        CommandOutcome outcome = (await _folder.RunAsync(
            "plan", "guessed.yaml", "--set", "storage.nonces=any", option, value, "--no-verify", "--details")).Exits(0);

        Assert.Contains("can pay twice", outcome.Output, StringComparison.Ordinal);
        Assert.DoesNotContain("--set storage.nonces=ordered", outcome.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_target_that_some_draws_reach_is_not_ruled_out()
    {
        const string Applying = "costs.applyPerTransaction={ value: 100us, range: [20us, 200us], source: a guess }";
        JsonObject some =
            Plan(await _folder.RunAsync("plan", "guessed.yaml", "--set", Applying, "--target", "20K/s", "--no-verify", "--json"));
        JsonObject none =
            Plan(await _folder.RunAsync("plan", "guessed.yaml", "--set", Applying, "--target", "60K/s", "--no-verify", "--json"));

        Assert.Equal("not-as-stated", (string?)some["outcome"]);
        Assert.InRange((int)some["draws"]!["reached"]!, 1, 31);
        Assert.Equal("costs.applyPerTransaction", (string?)some["draws"]!["measureFirst"]);
        Assert.Equal(("forbidden", 0), ((string?)none["outcome"], (int)none["draws"]!["reached"]!));
    }

    [Fact]
    public async Task A_written_design_carries_the_target_with_another_seed_after_the_loss_of_a_container()
    {
        JsonObject plan = JsonNode.Parse((await _folder.RunAsync("plan", "guessed.yaml", "--set", "costs.verifySignature=4ms", "--target",
            "900/s, finality.p95 < 100ms", "--survive", "container", "--out", "designs", "--json")).Exits(0).Output)!.AsObject();

        Assert.Equal(["smallest-change", "cheapest", "most-headroom"],
            plan["designs"]!.AsArray().SelectMany(d => d!["aims"]!.AsArray()).Select(aim => (string?)aim));
        Assert.All(plan["designs"]!.AsArray(), d => Assert.InRange((double)d!["losses"]![0]!["gapMs"]!, 100, 1_000));
        Assert.Contains("Price against throughput", File.ReadAllText(_folder["designs/plan.html"]), StringComparison.Ordinal);
        (await _folder.RunAsync("run", "designs/cheapest.yaml", "--seed", "9", "--set", "faults=[{at: 2s, crash: business-container-1}]",
            "--set", "warmup=6s", "--no-history")).Exits(0);
    }

    [Fact]
    public async Task All_options_take_the_same_spellings_of_a_duration() => (await _folder.RunAsync("plan", "guessed.yaml",
        "--target", "100/s", "--horizon", "90min", "--time-limit", "5min", "--set", "batching.maxDelay=50 msec")).Exits(0);

    [Theory]
    [InlineData("--fix", "storage.stat", "did you mean `storage.state`?")]
    [InlineData("--fix", "deployment.containers[2].cores", "the list has 2 items")]
    [InlineData("--fix", "storage.state=memory", "write --set storage.state=memory --fix storage.state")]
    [InlineData("--fix", "deployment", "business-1 is the only node that admits transactions, which contradicts --survive")]
    [InlineData("--prices", "none.csv", "name a CSV file")]
    [InlineData("--machines", "azure", "or the list `aws`")]
    [InlineData("--allow", "arm", "name one with --machines")]
    [InlineData("--release", "all", "`validators`, `signatures` or `archives`")]
    [InlineData("--confidence", "120%", "a share from 10% to 100%")]
    [InlineData("--horizon", "0h", "--horizon 48h")]
    public async Task Bad_input_names_its_remedy_and_nothing_is_written(string option, string value, string error)
    {
        CommandOutcome outcome = (await _folder.RunAsync(
            "plan", "guessed.yaml", "--target", "1K/s", "--survive", "node", "--out", "designs", option, value)).Exits(2);
        Assert.Contains(error, outcome.Error, StringComparison.Ordinal);
        Assert.Equal(["guessed.yaml"], _folder.Entries);
    }

    [Fact]
    public async Task Needs_become_an_order_on_one_screen_whose_scenario_runs_and_rolls_out()
    {
        (await _folder.RunAsync("init", "ours.yaml", "--rate", "0.3K", "--organisations", "3", "--retention", "7d")).Exits(0);

        CommandOutcome outcome =
            (await _folder.RunAsync("plan", "ours.yaml", "--machines", "aws", "--survive", "organisation", "--out", "designs")).Exits(0);

        Assert.InRange(outcome.OutputLines.Count, 10, 20);
        Assert.Matches(@"^For 300 TPS that survive the loss of an organisation, order 3 \S+ and 2 gateways: .* USD a month",
            outcome.Output);
        Assert.DoesNotContain("pay twice", outcome.Output, StringComparison.Ordinal);
        Assert.DoesNotContain("nonces: any", File.ReadAllText(_folder["designs/recommended.yaml"]), StringComparison.Ordinal);
        Assert.Contains("org-3", File.ReadAllText(_folder["designs/bill.csv"]), StringComparison.Ordinal);
        foreach (string lost in (string[])["org-1", "gateway-2"])
        {
            // The window begins once the clients of the lost gateway have moved.
            (await _folder.RunAsync("run", "designs/recommended.yaml", "--seed", "9", "--set", $"faults=[{{at: 1s, crash: {lost}}}]",
                "--set", "warmup=10s", "--set", "duration=20s")).Exits(0);
        }
        (await _folder.RunAsync("rollout", "designs/recommended.yaml")).Exits(0);
    }

    [Theory]
    [InlineData("--survive", "organisation", "which takes at least three")]
    [InlineData("--survive", "region", "deployment.containers[0] has no region")]
    [InlineData("--machines", "tiny.csv", "nothing on the list fits")]
    public async Task What_cannot_be_ordered_is_refused_and_nothing_is_written(string option, string value, string error)
    {
        await File.WriteAllTextAsync(_folder["tiny.csv"], "name,cores,memory,price\npi,1,64 MB,5 EUR/month\n");
        (await _folder.RunAsync("init", "two.yaml", "--organisations", "2")).Exits(0);

        CommandOutcome outcome = (await _folder.RunAsync("plan", "two.yaml", option, value, "--out", "designs")).Exits(2);

        Assert.Contains(error, outcome.Error, StringComparison.Ordinal);
        Assert.False(Directory.Exists(_folder["designs"]));
    }

    public void Dispose() => _folder.Dispose();

    private static JsonObject Plan(CommandOutcome outcome) => JsonNode.Parse(outcome.Exits(3).Output)!.AsObject();
}
