using Aurigraph.History.Regression;
using Aurigraph.Runs;
using Aurigraph.Runs.Tests;
using Aurigraph.Scenarios;
using Aurigraph.Scenarios.Costs;

namespace Aurigraph.History.Tests.Regression;

/// <summary>Checks against golden files that differ from this release only in the reference table.</summary>
public sealed class EarlierTableRunTests : IDisposable
{
    private const string Table = "reference-0.3.0";

    private readonly ScenarioFolder _folder = ScenarioFolder.WithSmall();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("costs=reference", $"--set costs={Table}")]
    [InlineData("costs=unknown-disk", $"--set costs.base={Table}")]
    [InlineData("costs={ wakeUp: 99us }", $"--set costs.base={Table}")]
    [InlineData("costs={ base: unknown-disk }", $"{Table} as the base of your cost table")]
    public void One_line_after_the_figures_says_that_the_check_passes_with_the_earlier_table(string costs, string pin)
    {
        IReadOnlyList<string> lines = Check(Record(costs), costs);

        Assert.StartsWith("figure ", lines[0], StringComparison.Ordinal);
        Assert.Equal($"the reference cost table has changed; with the earlier one ({pin}), the check passes",
            lines.First(line => !line.StartsWith("figure ", StringComparison.Ordinal)));
        Assert.DoesNotContain(lines, IsKey);
    }

    [Fact]
    public void A_cost_that_the_user_changed_is_not_blamed_on_the_table()
    {
        IReadOnlyList<string> lines = Check(Record("costs={ wakeUp: 99us }"), "costs={ wakeUp: 500us }");

        Assert.Contains(lines, line => line.Contains("the check fails too, and the figures differ by up to", StringComparison.Ordinal));
        Assert.StartsWith("key costs.wakeUp: was 99us", Assert.Single(lines, IsKey), StringComparison.Ordinal);
    }

    [Fact]
    public void A_scenario_that_pins_the_table_passes() => Assert.Empty(Check(Record("costs=reference"), $"costs={Table}"));

    [Theory]
    [InlineData("costs=free")]
    [InlineData($"costs={Table}")]
    public void A_scenario_that_takes_nothing_from_the_default_table_is_not_run_again(string costs) =>
        Assert.Null(EarlierTableRun.Of(new RecordedScenario(Load(costs), Record(costs), "golden"), null, CancellationToken.None));

    private static bool IsKey(string line) => line.StartsWith("key ", StringComparison.Ordinal);

    private static Golden Run(LoadedScenario scenario) =>
        Golden.Of(Simulator.Run(scenario, null, null, CancellationToken.None), scenario.Reading.ResolvedYaml);

    /// <summary>The golden file that a release with the earlier table as its reference would write.</summary>
    private Golden Record(string costs)
    {
        LoadedScenario scenario = Load(costs, ReferenceTables.CatalogWith(Table));
        Golden golden = Run(scenario);
        ReferenceCostLines table = ReferenceCostLines.Kept.Single(kept => kept.Name == Table);
        string[] own = [.. table.RemoveFrom(golden.Scenario)];
        return own.Length == golden.Scenario.Count ? golden : golden with { Scenario = own, ReferenceCosts = table.Fingerprint };
    }

    private IReadOnlyList<string> Check(Golden stored, string costs)
    {
        LoadedScenario scenario = Load(costs);
        var earlier = EarlierTableRun.Of(new RecordedScenario(scenario, stored, "golden"), null, CancellationToken.None);
        return GoldenComparison.Differences(stored, Run(scenario), null, earlier);
    }

    private LoadedScenario Load(string costs, Catalog? catalog = null)
    {
        ScenarioReading reading = ScenarioReader.Read(_folder["small.yaml"], [costs], catalog);
        return new LoadedScenario(_folder["small.yaml"], [costs], reading.Experiment!, reading);
    }
}
