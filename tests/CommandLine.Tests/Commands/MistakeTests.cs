using System.CommandLine;
using System.Diagnostics;
using Aurigraph.CommandLine.Tests.Documentation;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Runs.Tests;

namespace Aurigraph.CommandLine.Tests.Commands;

/// <summary>Mistakes of a new user, across all commands.</summary>
public sealed class MistakeTests : IDisposable
{
    private readonly ScenarioFolder _folder = ScenarioFolder.WithSmall();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("live.listen=999.1.1.1", "live.listen: `999.1.1.1`")]
    [InlineData("live.listen=1", "live.listen: `1`")]
    [InlineData("live.addresses=[{ node: validator-1, at: '999.1.1.1:7600' }]", "live.addresses[0].at: ")]
    [InlineData("costs.date=2026-13-01", "a date such as")]
    [InlineData("costs.date=2026-02-30", "a date such as")]
    [InlineData("costs=small.yaml", "is a complete scenario")]
    [InlineData("network=small.yaml", "is a complete scenario")]
    [InlineData("costs=empty.yaml", "the file is empty or not a regular file\n")]
    [InlineData("deployment.containers[0].role=slim", "no validators; it needs at least 1")]
    public async Task An_impossible_value_is_named(string set, string message)
    {
        await File.WriteAllTextAsync(_folder["empty.yaml"], "");
        Assert.Contains(message, (await _folder.RunAsync("validate", "small.yaml", "--set", set)).Exits(2).Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("run small.yaml --out small.yaml", "small.yaml is a file, not a folder")]
    [InlineData("run small.yaml --live --keep small.yaml", "--keep: small.yaml is a file")]
    [InlineData("run small.yaml --junit small.yaml", "holds something else")]
    [InlineData("run small.yaml --junit .", "is a folder")]
    [InlineData("calibrate --out small.yaml/costs", "'small.yaml/costs'")]
    [InlineData("replay small.yaml --html missing/page", "'missing/page'")]
    [InlineData("conformance .", "it is a folder")]
    public async Task A_wrong_path_is_named_without_temporary_files_and_nothing_changes(string line, string message)
    {
        string error = (await _folder.RunAsync(line.Split(' '))).Exits(2).Error;
        Assert.Contains(message, error, StringComparison.Ordinal);
        Assert.DoesNotMatch(@"/\.\w|\w\.\.\s", error.Replace(_folder.Path, "", StringComparison.Ordinal));
        Assert.Equal(ScenarioFolder.Small, await File.ReadAllTextAsync(_folder["small.yaml"]));
        Assert.Single(Directory.GetFiles(_folder.Path, "*", SearchOption.AllDirectories));
    }

    [Theory]
    [InlineData("run small.yaml --junit pipe")]
    [InlineData("replay small.yaml --html pipe")]
    [InlineData("compare pipe pipe")]
    [InlineData("conformance pipe")]
    public async Task A_pipe_is_neither_waited_for_nor_replaced(string line)
    {
        using var made = Process.Start("mkfifo", [_folder["pipe"]]);
        await made.WaitForExitAsync();
        Assert.Contains("not a regular file", (await _folder.RunAsync(line.Split(' '))).Exits(2).Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_transcript_with_an_unknown_directive_exits_3()
    {
        await File.WriteAllTextAsync(_folder["new.txt"], "frobnicate 1\n----\nok\n");
        (await _folder.RunAsync("conformance", "new.txt")).Exits(3);
    }

    [Fact]
    public async Task Folders_that_were_given_to_run_can_be_compared_and_shares_change_by_points()
    {
        (await _folder.RunAsync("run", "small.yaml", "--out", "before")).Exits(0);
        (await _folder.RunAsync("run", "small.yaml", "--out", "after", "--set", "costs.diskSyncLatency=3ms")).Exits(0);
        string output = (await _folder.RunAsync("compare", "before/", "after", "--fail-on", "lost rises 1")).Exits(0).Output;
        Assert.StartsWith("From before to after:", output, StringComparison.Ordinal);
        Assert.Matches(@"bottleneck.utilisation .* \+[0-9.]+ points", output);
        Assert.DoesNotMatch(@" (\S+ \S+) to \1 ", output);

        Directory.Move(_folder["after/small"], _folder["before/other"]);
        Assert.Contains("2 results", (await _folder.RunAsync("compare", "before", "before")).Exits(2).Error, StringComparison.Ordinal);
    }

    [Fact]
    public void Every_value_that_an_error_suggests_is_accepted()
    {
        RootCommand root = Program.Root();
        string Errors(Command command, Option option, string value) => string.Join('\n',
            root.Parse([command.Name, .. command.Arguments.Select(_ => "small.yaml"), option.Name, value]).Errors.Select(e => e.Message));
        List<(Command Command, Option Option, string Value)> advice =
        [
            .. from command in root.Subcommands
               from option in command.Options
               from wrong in "x 0 -1 99999999999999999999".Split(' ')
               from value in TextSearch.All(Errors(command, option, wrong), $@"(example|such as) {option.Name} (?<it>[\w.%]*[\w%])")
               select (command, option, value),
        ];
        Assert.Contains(advice, a => a.Option.Name == "--driver");
        Assert.All(advice,
            a => Assert.DoesNotContain($"{a.Option.Name} {a.Value}:", Errors(a.Command, a.Option, a.Value), StringComparison.Ordinal));
    }
}
