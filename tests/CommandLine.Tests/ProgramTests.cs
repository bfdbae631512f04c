using System.Text.Json.Nodes;
using Aurigraph.CommandLine.Tests.Documentation;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Runs.Tests;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Tests;

public sealed class ProgramTests : IDisposable
{
    private readonly ScenarioFolder _folder = ScenarioFolder.WithSmall();

    [Theory]
    [InlineData(
        "a command was expected: list, init, run, capacity, plan, calibrate, check, validate, replay, diverge, sweep, worker, serve, " +
        "schema, completion, elections, metastability, accuracy, doctor, node, drive, rollout, rehearse, record, compare, history, " +
        "fuzz, shrink, linearizability, conformance.")]
    [InlineData("Unrecognized command or argument 'frobnicate'.", "frobnicate")]
    [InlineData("Unrecognized command or argument '--nope'.", "run", "small.yaml", "--nope")]
    [InlineData("Unrecognized command or argument 'more.yaml'.", "run", "small.yaml", "more.yaml")]
    [InlineData("Required argument 'FILE' missing for command: 'run'.", "run")]
    [InlineData("Required argument missing for option: '--set'.", "run", "small.yaml", "--set")]
    [InlineData("FILE: the name of a scenario was expected and an empty one was given.", "run", "")]
    [InlineData("FILE: the name of a scenario was expected and an empty one was given.", "check", "small.yaml", "")]
    [InlineData("--seed -1: a whole number from 0 to 18446744073709551615 was expected, for example --seed 42.", "run",
        "small.yaml", "--seed", "-1")]
    [InlineData("--seed 18446744073709551616: a whole number from 0 to 18446744073709551615 was expected, for example --seed 42.", "run",
        "small.yaml", "--seed", "18446744073709551616")]
    [InlineData("Option '--seed' expects a single argument but 2 were provided.", "run", "small.yaml", "--seed", "1", "--seed", "2")]
    [InlineData("--out: the name of a folder was expected and an empty one was given.", "run", "small.yaml", "--out", "")]
    [InlineData("--log: the name of a file was expected and an empty one was given.", "run", "small.yaml", "--log", "")]
    [InlineData("--keep: the name of a folder was expected and an empty one was given.", "run", "small.yaml", "--live", "--keep", "")]
    [InlineData("--figures-within 2: the % is missing; a percentage was expected, such as --figures-within 2%.", "check", "small.yaml",
        "--figures-within", "2")]
    [InlineData("--figures-within -2%: a percentage was expected, for example --figures-within 2%.", "check", "small.yaml",
        "--figures-within", "-2%")]
    [InlineData("--figures-within NaN%: a percentage was expected, for example --figures-within 2%.", "check", "small.yaml",
        "--figures-within", "NaN%")]
    public async Task An_invalid_command_line_exits_2_with_a_reason_and_a_pointer_to_help(string reason, params string[] arguments)
    {
        CommandOutcome outcome = (await _folder.RunAsync(arguments)).Exits(2);

        Assert.Empty(outcome.Output);
        Assert.Equal([$"aurigraph-sim: {reason}", "See `aurigraph-sim --help`, or `--help` after a command."], outcome.ErrorLines);
        Assert.Equal(["small.yaml"], _folder.Entries);
    }

    [Theory]
    [InlineData("Did you mean `run` instead of `rnu`?", "rnu", "small.yaml")]
    [InlineData("Did you mean `--seed` instead of `--sede`?", "run", "small.yaml", "--sede")]
    public async Task A_typo_in_a_command_or_option_is_recognised(string hint, params string[] arguments) =>
        Assert.Contains(hint, (await _folder.RunAsync(arguments)).Exits(2).ErrorLines);

    [Fact]
    public async Task A_shell_gets_the_words_that_complete_a_command_line()
    {
        Assert.Equal(["option-a", "option-a-one-host"], (await _folder.RunAsync("[suggest:26]", "aurigraph-sim run option-a")).Exits(0)
            .OutputLines.Where(l => l.StartsWith("option-a", StringComparison.Ordinal)).Take(2));
        Assert.Contains("--junit", (await _folder.RunAsync("[suggest:23]", "aurigraph-sim check --j")).Exits(0).OutputLines);
        Assert.Contains("complete -o default", (await _folder.RunAsync("completion", "bash")).Exits(0).Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_argument_starting_with_an_at_sign_is_not_a_response_file()
    {
        CommandOutcome outcome = (await _folder.RunAsProcessAsync("run", "@small.yaml")).Exits(2);

        Assert.StartsWith("@small.yaml: the file `@small.yaml` does not exist", outcome.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_path_that_cannot_be_written_exits_2_with_one_sentence_before_anything_runs()
    {
        CommandOutcome outcome = (await _folder.RunAsync("run", "small.yaml", "--live", "--keep", "small.yaml/kept")).Exits(2);

        Assert.Empty(outcome.Output);
        Assert.Matches("^aurigraph-sim: [^\n]*small[.]yaml[^\n]*; name another path, or free space and permissions there[.]$",
            Assert.Single(outcome.ErrorLines));
    }

    [Fact]
    public async Task A_folder_with_a_name_that_is_too_long_exits_2()
    {
        CommandOutcome outcome = (await _folder.RunAsync("run", "small.yaml", "--out", new string('x', 300))).Exits(2);

        Assert.StartsWith("aurigraph-sim: The report cannot be written to ", Assert.Single(outcome.ErrorLines), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("run", "/dev/zero")]
    [InlineData("linearizability", "/dev/zero")]
    [InlineData("conformance", "/dev/zero")]
    [InlineData("compare", "/dev/zero", "/dev/zero")]
    public async Task A_device_is_not_an_input_file(params string[] arguments)
    {
        CommandOutcome outcome = (await _folder.RunAsync(arguments)).Exits(2);

        Assert.Contains("/dev/zero", outcome.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Help_gives_every_command_a_sentence_and_lists_the_exit_codes()
    {
        CommandOutcome outcome = (await _folder.RunAsync("--help")).Exits(0);

        foreach (string command in (string[])["run <FILE>", "validate <FILE>", "list", "record <FILE>", "check <FILE>", "schema",
            "linearizability <FILE>", "elections", "conformance <FILE>", "capacity <FILE>", "calibrate", "plan <FILE>", "compare <A> <B>",
            "accuracy <FOLDER>", "node", "rollout <FILE>", "rehearse <FILE>", "drive <FILE>"])
            Assert.Matches($@"(?m)^  {command} +[A-Z][^\n]+[.]( \[default: [^\n]+\])?$", outcome.Output);
        Assert.Contains("130 cancelled", outcome.Output, StringComparison.Ordinal);
        Assert.Empty(outcome.Error);
    }

    [Fact]
    public async Task Help_has_every_command_in_one_group_and_the_everyday_commands_first()
    {
        string help = (await _folder.RunAsync("--help")).Exits(0).Output.ReplaceLineEndings("\n");

        (string Title, string[] Commands)[] groups =
        [
            .. help.Split("\n\n")
                .Select(part => (Title: part.Split('\n')[0], Commands: TextSearch.All(part, "^  (?<it>[a-z]+) ").ToArray()))
                .Where(group => group.Commands.Length > 0),
        ];
        Assert.Equal(["Every day:", "Simulate:", "Plan:", "Go live:", "Keep from regressing:", "Check consensus:"],
            groups.Select(g => g.Title));
        Assert.Equal(["list", "init", "run", "capacity", "plan", "calibrate", "check"], groups[0].Commands);
        Assert.Equal(Program.Root().Subcommands.Select(c => c.Name), groups.SelectMany(g => g.Commands));
    }

    [Fact]
    public async Task A_closed_output_pipe_is_not_an_error()
    {
        using var process = CommandProcess.StartUnheard(_folder.Path, "list");

        Assert.Empty((await process.EndAsync()).Exits(0).Error);
    }

    [Fact]
    public async Task Results_and_golden_files_name_the_version_and_commit_that_the_program_prints()
    {
        string printed = (await _folder.RunAsProcessAsync("--version")).Exits(0).Output;
        (await _folder.RunAsProcessAsync("run", "small.yaml", "--no-history")).Exits(0);
        (await _folder.RunAsProcessAsync("record", "small.yaml")).Exits(0);

        string commit = Path.Exists(RepositoryFolder.PathOf(".git")) ? @" \([0-9a-f]{8}\)" : "";
        Assert.Matches($@"^aurigraph-sim \d+\.\d+\.\d+{commit}\r?\n$", printed);
        Assert.All(["results/small/summary.json", "small.golden.json"], file =>
        {
            JsonNode written = JsonNode.Parse(File.ReadAllText(_folder[file]))!;
            string release = ProgramRelease.TextOf((string)written["version"]!, (string?)written["commit"]);
            Assert.Equal($"aurigraph-sim {release}", printed.TrimEnd());
        });
    }

    [Fact]
    public async Task The_schema_is_a_json_object() =>
        Assert.Equal(System.Text.Json.JsonValueKind.Object,
            System.Text.Json.JsonDocument.Parse((await _folder.RunAsync("schema")).Exits(0).Output).RootElement.ValueKind);

    [Fact]
    public async Task Duplicate_scenarios_are_reported_once_and_catalog_names_are_valid()
    {
        CommandOutcome outcome = (await _folder.RunAsync("validate", "small.yaml", "./small.yaml", "option-b")).Exits(0);

        Assert.Single(outcome.OutputLines, l => l.Contains("valid; small", StringComparison.Ordinal));
        Assert.Contains("option-b: valid; option-b, 51 nodes in 14 containers", outcome.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task One_invalid_scenario_exits_2_and_the_others_are_still_checked()
    {
        CommandOutcome outcome = (await _folder.RunAsync("validate", "nowhere.yaml", "small.yaml")).Exits(2);

        Assert.Contains("small.yaml: valid", outcome.Output, StringComparison.Ordinal);
        Assert.Contains("nowhere.yaml: the file `nowhere.yaml` does not exist", outcome.Error, StringComparison.Ordinal);
    }

    public void Dispose() => _folder.Dispose();
}
