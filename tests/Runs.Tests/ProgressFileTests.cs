using Aurigraph.Runs.Progress;

namespace Aurigraph.Runs.Tests;

public sealed class ProgressFileTests
{
    [Fact]
    public void A_study_removes_the_folder_of_a_killed_one_but_not_that_of_a_running_one()
    {
        using var folder = new ScenarioFolder();
        using var running = ProgressFile.OfStudy(folder["capacity"], ["running"]);
        Directory.CreateDirectory(folder[".capacity-killed"]);
        File.WriteAllText(folder[".capacity-killed/progress.jsonl"], "{}\n");

        ProgressFile.OfStudy(folder["capacity"], ["next"]).Dispose();

        Assert.Equal("running", ProgressFile.Read(Assert.Single(Directory.GetDirectories(folder.Path)))?.Scenario);
    }
}
