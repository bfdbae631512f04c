using System.Globalization;
using Aurigraph.Applications;
using Aurigraph.Runs.Tests;
using Aurigraph.Scenarios.Tests.Hosting;
using Xunit.Sdk;

namespace Aurigraph.Sim.Testing.Tests;

public sealed class OwnApplicationTests : IDisposable
{
    private readonly ScenarioFolder _folder = ScenarioFolder.WithSmall("application: counters\nsimulation: { detail: full }\n");

    private Scenario Small => new Scenario(_folder["small.yaml"]).With("workload.accounts.count=100", "storage.engine=memory");

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Parallel_runs_execute_their_own_objects()
    {
        ScenarioRun[] runs = await Task.WhenAll(Task.Run(() => Small.Run(new Counters())), Task.Run(() => Small.Run(new Idle())));

        runs[0].AssertPasses().AssertHolds("committedTps > 500/s");
        Assert.Contains("violation: application", Assert.Throws<XunitException>(runs[1].AssertSafe).Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_guessed_time_is_a_warning_of_the_result() =>
        Assert.Contains(Small.Run(new Counters()).Result.Warnings, w => w.Code == "costs.application-guessed");

    [Fact]
    public void A_use_of_the_clock_fails_the_test() => Assert.Contains(
        "Clocked.Execute uses DateTime.UtcNow", Assert.Throws<XunitException>(() => Small.Run(new Clocked())).Message,
            StringComparison.Ordinal);

    [Fact]
    public void A_scenario_that_does_not_select_the_application_fails_the_test() => Assert.Contains("add `application: counters`",
        Assert.Throws<XunitException>(() => Small.With("application=payments").Run(new Counters())).Message, StringComparison.Ordinal);

    [Fact]
    public async Task An_application_runs_with_the_culture_of_a_node_and_the_test_keeps_its_own() => await Task.Run(() =>
    {
        var commas = (CultureInfo)CultureInfo.InvariantCulture.Clone();
        commas.NumberFormat.NumberDecimalSeparator = ",";
        CultureInfo.CurrentCulture = commas;

        Small.Run(new IdleWithCommas()).AssertPasses();

        Assert.Same(commas, CultureInfo.CurrentCulture);
    });

    private sealed class IdleWithCommas : Counters
    {
        public override bool Execute(Transaction transaction, AccountValues values) =>
            NumberFormatInfo.CurrentInfo.NumberDecimalSeparator == "," || base.Execute(transaction, values);
    }

    private sealed class Idle : Counters
    {
        public override bool Execute(Transaction transaction, AccountValues values) => true;
    }

    private sealed class Clocked : Counters
    {
        public override bool Execute(Transaction transaction, AccountValues values) => DateTime.UtcNow.Hour < 17;
    }
}
