using Aurigraph.Reports;

namespace Aurigraph.Runs.Tests.Browser;

/// <summary>Opens the reports of real runs in a browser.</summary>
[Trait("Category", "live")]
public sealed class ReportInBrowserTests : IDisposable
{
    private readonly ScenarioFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [RequiresTheory(typeof(BrowserScript))]
    [InlineData("samples/quickstart.yaml")]
    [InlineData("samples/leader-crash.yaml")]
    [InlineData("samples/members.yaml")]
    [InlineData("samples/faults/crash-loop.yaml")]
    [InlineData("samples/faults/memory-pressure.yaml")]
    [InlineData("scenarios/catalog/option-b.yaml")]
    public void No_text_touches_another_or_is_cut_off_at_any_width_in_either_colour(string scenario) =>
        BrowserScript.Run("layout.test.mjs", Report(scenario));

    [RequiresTheory(typeof(BrowserScript))]
    [InlineData("samples/leader-crash.yaml")]
    [Trait("Suite", "promises")]
    public void Charts_answer_to_pointer_keys_and_touch_and_have_a_table_without_scripts(string scenario) =>
        BrowserScript.Run("charts.test.mjs", Report(scenario));

    private Uri Report(string name)
    {
        LoadedScenario scenario = RepositoryScenario.Load(name);
        CompletedRun run = Simulator.Run(scenario, null, null, CancellationToken.None);
        RunReport.Write(_folder["run"], run.Result, scenario.Experiment, scenario.Reading.ResolvedYaml);
        return new Uri(_folder["run/report.html"]);
    }
}
