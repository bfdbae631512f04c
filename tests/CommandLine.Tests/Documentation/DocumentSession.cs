using System.Diagnostics;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Runs.Tests;

namespace Aurigraph.CommandLine.Tests.Documentation;

/// <summary>Follows a document from top to bottom, as a reader would, in a folder with copies of the repository's scenarios.</summary>
internal static class DocumentSession
{
    private static readonly TimeSpan Deadline = TimeSpan.FromHours(1);
    private static readonly string[] Copied = ["samples", "scenarios/catalog", "scenarios/validation", "tests/Conformance.Tests/Cases"];

    /// <summary>Whether the tests run the block. A long one always runs if its output is shown, to keep that current.</summary>
    public static bool Runs(CodeBlock block, bool withLong) => block.Is("long")
        ? withLong || block.HasShownOutput
        : !block.Is("manual") && !block.Is("syntax") && block.Commands.Any(c => !c.NeedsOthers);

    /// <summary>Saves the files that a document shows, and runs the chosen blocks.</summary>
    public static async Task FollowAsync(string document, Func<CodeBlock, bool> isChosen)
    {
        using var folder = new ScenarioFolder();
        foreach (string file in Copied.SelectMany(f => RepositoryFolder.Files(f, "*")))
        {
            Directory.CreateDirectory(Path.GetDirectoryName(folder[file])!);
            File.Copy(RepositoryFolder.PathOf(file), folder[file]);
        }
        string? output = null;
        foreach (CodeBlock block in CodeBlock.In(document))
        {
            if (block.FileName is { } name)
                await SaveAsync(block, name, folder, $"{document}:{block.Start}");
            else if (!block.Is("output"))
                output = isChosen(block) ? await RunAsync(block, folder, $"{document}:{block.Start}") : null;
            else if (output is not null)
                Compare(document, block, output);
        }
        WrittenFigures.AreExplained(folder.Path);
    }

    private static async Task SaveAsync(CodeBlock block, string name, ScenarioFolder folder, string place)
    {
        await File.WriteAllLinesAsync(folder[name], block.Lines);
        if (!block.IsScenario)
            return;
        bool admitsOverload = block.Lines.Any(line => line.Contains(ShownScenario.Overloaded, StringComparison.Ordinal));
        Assert.True(ShownScenario.CarriesItsLoad(folder[name]) != admitsOverload,
            $"{place}: {name} must have a comment with \"{ShownScenario.Overloaded}\" if, and only if, that is true.");
    }

    private static async Task<string> RunAsync(CodeBlock block, ScenarioFolder folder, string place)
    {
        if (!block.Commands.Any())
            return (await InShellAsync(string.Join('\n', block.Lines), folder.Path)).Exits(0).Output;
        List<string> outputs = [];
        foreach (ShownCommand command in block.Commands.Where(c => !c.NeedsOthers))
        {
            CommandOutcome outcome = command.NeedsShell || (block.Is("long") && !block.HasShownOutput)
                ? await InShellAsync("aurigraph-sim " + command.Arguments, folder.Path) : await folder.RunAsync(command.Words);
            outputs.Add(outcome.Output + outcome.Error);
            Assert.True(outcome.ExitCode == command.ExitCode,
                $"{place}: `{command.Arguments}` gave exit code {outcome.ExitCode}, not {command.ExitCode}.\n{outputs[^1]}");
        }
        return string.Concat(outputs);
    }

    private static void Compare(string document, CodeBlock block, string output)
    {
        string[]? renewed = ShownOutput.Renewed(block.Lines, output);
        Assert.True(renewed is not null, $"{document}:{block.Start}: the output is now\n{output}");
        var page = new ReferencePage(document);
        page.Is([.. page.Lines[..block.Start], .. renewed, .. page.Lines[(block.Start + renewed.Length)..]]);
    }

    private static async Task<CommandOutcome> InShellAsync(string script, string folder)
    {
        const string Start = """set -eo pipefail; aurigraph-sim() { "${DOTNET_HOST_PATH:-dotnet}" exec "$0" "$@"; }; exec </dev/null; """;
        using Process shell = Process.Start(new ProcessStartInfo("bash", ["-c", Start + script, typeof(Program).Assembly.Location])
        {
            WorkingDirectory = folder,
            UseShellExecute = false,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        })!;
        try
        {
            (Task<string> output, Task<string> error) = (shell.StandardOutput.ReadToEndAsync(), shell.StandardError.ReadToEndAsync());
            await Task.WhenAll(output, error, shell.WaitForExitAsync()).WaitAsync(Deadline);
            return new CommandOutcome(shell.ExitCode, await output, await error);
        }
        finally
        {
            shell.Kill(entireProcessTree: true);
        }
    }
}
