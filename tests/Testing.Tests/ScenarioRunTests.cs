using Aurigraph.Measurement;
using Aurigraph.Node.Events;
using Aurigraph.Scenarios;
using Aurigraph.Units;
using Xunit.Sdk;

namespace Aurigraph.Sim.Testing.Tests;

public sealed class ScenarioRunTests
{
    private static readonly Scenario Failover = new($"{ScenarioAttributeTests.Files}/failover.yaml");
    private static readonly ScenarioRun Run = Failover.With("seed=5").Run();

    [Fact]
    public void True_assertions_pass() => Assert.Equal(Run.Result.Finality.P95!.Value, Run.AssertPasses().AssertHolds("lost == 0")
        .AssertEvent("is down", from: "2s", to: "2s").AssertNoEvent("is down", from: "2001ms").Figure("finality.p95"), 0.001);

    [Fact]
    public void A_missed_threshold_fails_with_the_figure_and_the_command() => Fails(
        @"^finality.p95 < 1ms does not hold. Measured .* ms.\nSeed 5; repeat it: aurigraph-sim run '.*failover.yaml' --set 'seed=5'$",
        () => Run.AssertHolds("lost == 0", "finality.p95 < 1ms"));

    [Fact]
    public void A_missed_threshold_of_the_file_fails() =>
        Fails("lost > 0 does not hold", () => new Scenario("quickstart").With("thresholds=[lost > 0]").Run().AssertSafe().AssertPasses());

    [Fact]
    public void A_figure_that_was_not_measured_fails() => Fails("was not measured", () => Run.Figure("operations.invoked"));

    [Fact]
    public void A_safety_violation_fails()
    {
        RunResult violated = Run.Result with { Safety = new SafetyFigures([], ["two leaders"]) };
        var run = new ScenarioRun(ScenarioReader.Read("quickstart").Experiment!, violated, new RareEvents(), "");

        Fails("two leaders", () => run.AssertSafe());
        Fails("two leaders", () => run.AssertHolds("lost == 0"));
    }

    [Fact]
    public void A_false_assertion_on_events_shows_when_and_where_they_happened()
    {
        const string Crash = "2.000000  validator-. +is down";
        Fails(Crash, () => Run.AssertEvent("is down", to: "1999ms"));
        Fails(Crash, () => Run.AssertEvent("is down", node: "business-1"));
        Fails(Crash, () => Run.AssertEvent("explodes", from: "2s"));
        Fails(Crash, () => Run.AssertNoEvent("is down"));
    }

    [Theory]
    [InlineData("3s", "2s", null)]
    [InlineData("1h", null, null)]
    [InlineData("soon", null, null)]
    [InlineData(null, null, "validator-9")]
    public void An_impossible_time_or_node_does_not_prove_that_nothing_happened(string? from, string? to, string? node) =>
        Assert.Throws<ArgumentException>(() => Run.AssertNoEvent("is down", from, to, node));

    [Fact]
    public void Too_many_events_are_not_cut_off_silently()
    {
        var events = new RareEvents(countMax: 1);
        events.Add(VirtualTime.Zero, new NodeDied(NodeId.Validator(1)));
        Assert.Single(events.All);
        events.Add(VirtualTime.Zero, new NodeDied(NodeId.Validator(2)));

        Assert.Throws<InvalidOperationException>(() => events.All);
    }

    [Fact]
    public void Misspelt_keys_and_metrics_get_a_suggestion()
    {
        Fails("did you mean `batching`", () => Failover.With("batchng.maxDelay=1ms").Run());
        Assert.Contains("`finality.p95`?", Assert.Throws<ArgumentException>(() => Run.AssertHolds("finalty.p95 < 1s")).Message);
        Assert.Contains("`finality.p95`?", Assert.Throws<ArgumentException>(() => Run.Figure("finalty.p95")).Message);
    }

    private static void Fails(string pattern, Action assertion) =>
        Assert.Matches(pattern, Assert.Throws<XunitException>(assertion).Message);
}
