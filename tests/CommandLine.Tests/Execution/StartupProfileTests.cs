using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Runs.Tests;

namespace Aurigraph.CommandLine.Tests.Execution;

public sealed class StartupProfileTests
{
    [Theory]
    [InlineData("home")]
    [InlineData("missing")]
    public async Task A_run_needs_no_home_folder_leaves_nothing_there_and_keeps_the_profile(string home)
    {
        using var folder = ScenarioFolder.WithSmall();
        Directory.CreateDirectory(folder["home"]);
        string profile = Path.Combine(AppContext.BaseDirectory, "startup.profile");
        DateTime written = File.GetLastWriteTimeUtc(profile);

        using var run = CommandProcess.Start(folder["."], ["run", "small.yaml"], ("HOME", folder[home]));

        (await run.EndAsync()).Exits(0);
        Assert.Empty(Directory.EnumerateDirectories(folder["home"], "*aurigraph*"));
        Assert.Equal(written, File.GetLastWriteTimeUtc(profile));
    }
}
