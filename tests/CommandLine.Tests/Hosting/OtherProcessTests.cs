using System.Diagnostics;
using System.Text.Json.Nodes;
using Aurigraph.Applications;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Runs.Tests;
using Bank;

namespace Aurigraph.CommandLine.Tests.Hosting;

/// <summary><c>fuzz</c> compares an application between processes of its program.</summary>
public sealed class OtherProcessTests
{
    [Fact]
    public async Task An_application_whose_results_depend_on_the_process_fails_and_the_first_such_call_is_named()
    {
        (int exitCode, JsonNode result) = await FuzzAsync(new Fees());

        Assert.Equal(4, exitCode);
        JsonNode failure = Assert.Single(result["failures"]!.AsArray())!;
        Assert.Matches(@"^application: generated call \d+, `purchase` \(signed by .* in one process, but leaves",
            (string)failure["message"]!);
        Assert.Empty(failure["seeds"]!.AsArray());
    }

    [Fact]
    public async Task A_correct_application_is_compared_and_passes()
    {
        (int exitCode, JsonNode result) = await FuzzAsync(new SmallBank());

        Assert.Equal(0, exitCode);
        Assert.DoesNotContain("application.not-compared", result.ToJsonString(), StringComparison.Ordinal);
    }

    private static async Task<(int ExitCode, JsonNode Result)> FuzzAsync(IApplication application)
    {
        string[] arguments = [ApplicationProgram.Path, ApplicationProgram.ArgumentFor(application), "fuzz", "--seeds", "1", "--json"];
        // Other tests move this process into folders that they then delete, so the program needs a folder of its own.
        using var folder = new ScenarioFolder();
        var start = new ProcessStartInfo("dotnet", arguments)
        {
            WorkingDirectory = folder.Path,
            RedirectStandardOutput = true,
            UseShellExecute = false,
        };
        foreach ((string name, string value) in CommandProcess.QuickStart)
            start.Environment[name] = value;
        using Process process = Process.Start(start)!;
        string output = await process.StandardOutput.ReadToEndAsync();
        await process.WaitForExitAsync();
        return (process.ExitCode, JsonNode.Parse(output)!);
    }
}
