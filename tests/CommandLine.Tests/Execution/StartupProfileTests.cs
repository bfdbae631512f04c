using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Runs.Tests;

namespace Aurigraph.CommandLine.Tests.Execution;

public sealed class StartupProfileTests
{
    [Theory]
    [InlineData("temporary")]
    [InlineData("missing")]
    public async Task A_run_needs_no_temporary_folder_leaves_nothing_there_and_keeps_the_profile(string temporary)
    {
        using var folder = ScenarioFolder.WithSmall();
        Directory.CreateDirectory(folder["temporary"]);
        string profile = Path.Combine(AppContext.BaseDirectory, "startup.profile");
        DateTime written = File.GetLastWriteTimeUtc(profile);

        using var run = CommandProcess.Start(folder["."], ["run", "small.yaml"], ("TMPDIR", folder[temporary]));

        (await run.EndAsync()).Exits(0);
        Assert.Empty(Directory.EnumerateDirectories(folder["temporary"]));
        Assert.Equal(written, File.GetLastWriteTimeUtc(profile));
    }
}
