using Aurigraph.Runs.Tests;

namespace Aurigraph.History.Tests;

public sealed class HistoryRecorderTests
{
    [Fact]
    public void A_history_that_fails_during_the_run_causes_only_a_warning()
    {
        using var folder = new ScenarioFolder();
        List<string> warnings = [];
        var recorder = new HistoryRecorder(HistoryLocation.Parse(folder["h.db"]), warnings.Add);
        recorder.EnsureUsable();
        File.WriteAllText(folder["h.db"], "notes");
        recorder.Add("run", SmallRun.Run.Result, SmallRun.Scenario, 0);

        Assert.StartsWith("This result is not in the history.", Assert.Single(warnings));
        Assert.Equal("notes", File.ReadAllText(folder["h.db"]));
    }

    [Fact]
    public void A_report_may_not_replace_the_folder_of_the_history()
    {
        using var runs = new RecordedRuns();
        runs.Add(1, 100);
        var recorder = new HistoryRecorder(runs.Location, Assert.Fail);

        Assert.Contains("--out",
            Assert.Throws<HistoryException>(() => recorder.EnsureUsable(Path.GetDirectoryName(runs.Location.File))).Message);
    }
}
