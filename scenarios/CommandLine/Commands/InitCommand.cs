using System.CommandLine;
using System.Text.Json.Nodes;
using Aurigraph.CommandLine.Arguments;
using Aurigraph.CommandLine.Output;
using Aurigraph.Reports.Output;
using Aurigraph.Scenarios;
using Aurigraph.Scenarios.Drafts;
using Aurigraph.Units;
using Spectre.Console;

namespace Aurigraph.CommandLine.Commands;

/// <summary><c>init [FILE]</c>: writes a scenario for the servers of the user.</summary>
internal static class InitCommand
{
    private const long ComposeBytesMax = 1_000_000;

    /// <summary>Creates the command.</summary>
    public static Command Create()
    {
        var file = new Argument<string>("FILE")
        {
            Description = "The file to write.",
            DefaultValueFactory = _ => "scenario.yaml",
        };
        var compose = new Option<string?>("--compose")
        {
            Description = "Takes containers, CPU and memory limits and replicas from this Docker Compose file.",
            HelpName = "FILE",
        };
        Option<bool> json = CommonArguments.Json();
        var arguments = new InitArguments();
        var command = new Command("init", "Writes a scenario for your servers, with comments. Asks on a terminal if no option is given.")
        {
            file, compose, json,
        };
        arguments.AddTo(command);
        command.SetAction(parsed =>
        {
            string path = parsed.GetValue(file)!;
            if (Path.Exists(path))
                return Terminal.Refuse($"aurigraph-sim: {path} exists; name another file. Nothing was written.");
            string name = ScenarioDraft.NameFor(path);
            if (parsed.GetValue(compose) is { } source)
            {
                return arguments.ContainerOption(parsed) is { } other
                    ? Terminal.Refuse($"aurigraph-sim: --compose gives the containers; leave out {other}. Nothing was written.")
                    : FromCompose(source, path, arguments.Read(parsed, name), parsed.GetValue(json));
            }
            bool asks = arguments.AreAbsent(parsed) && !parsed.GetValue(json) && !Console.IsInputRedirected && !Console.IsOutputRedirected;
            return Write(path, asks ? InitArguments.Ask(AnsiConsole.Console, name) : arguments.Read(parsed, name), parsed.GetValue(json));
        });
        return command;
    }

    private static int FromCompose(string source, string path, ScenarioDraft given, bool json)
    {
        ScenarioDraft? draft = ComposeFile.Read(InputFile.ReadText(source, ComposeBytesMax), source, given.Name, given.Rate,
            out IReadOnlyList<ScenarioError> errors);
        if (draft is null)
            return Terminal.Refuse([.. errors.Select(e => e.ToString()), "Nothing was written."]);
        Terminal.Warn(draft.Remarks);
        return Write(path, draft with { Network = given.Network }, json);
    }

    private static int Write(string path, ScenarioDraft draft, bool json)
    {
        string text = draft.Text().Replace(" FILE\n", $" {path}\n", StringComparison.Ordinal);
        ScenarioReading reading = ScenarioReader.ReadText(text, path);
        if (!reading.IsValid)
            return Terminal.Refuse([.. reading.Errors.Select(e => e.ToString()), "Nothing was written."]);
        AtomicFile.Replace(path, text);
        if (json)
        {
            Terminal.Warn(reading.Warnings.Select(w => $"warning {w.Code}: {w.Text}"));
            int containers = reading.Experiment.Deployment.Containers.Count;
            Console.Out.Write(JsonText.Of(new JsonObject { ["file"] = path, ["containers"] = containers }));
            return ExitCode.Done;
        }
        Terminal.Print([$"{path}: {Counted.Of(reading.Experiment.Deployment.Containers.Count, "container")}. Run it:",
            $"  aurigraph-sim run {path}", .. reading.Warnings.Select(w => $"  warning {w.Code}: {w.Text}")]);
        return ExitCode.Done;
    }
}
