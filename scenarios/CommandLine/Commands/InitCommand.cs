using System.CommandLine;
using System.Text.Json.Nodes;
using Aurigraph.CommandLine.Arguments;
using Aurigraph.CommandLine.Output;
using Aurigraph.Reports.Output;
using Aurigraph.Scenarios;
using Aurigraph.Scenarios.Compose;
using Aurigraph.Scenarios.Drafts;
using Aurigraph.Units;
using Spectre.Console;

namespace Aurigraph.CommandLine.Commands;

/// <summary><c>init [FILE]</c>: writes a scenario for the servers of the user.</summary>
internal static class InitCommand
{
    /// <summary>Creates the command.</summary>
    public static Command Create()
    {
        var file = new Argument<string>("FILE")
        {
            Description = "The file to write.",
            DefaultValueFactory = _ => "scenario.yaml",
        };
        var compose = new Option<string[]>("--compose")
        {
            Description = "Reads containers, limits and settings from this Docker Compose file, or from the project in this folder. Can " +
                "be repeated. Later files override earlier ones, and the other options override all files.",
            HelpName = "FILE",
        };
        var profile = new Option<string[]>("--profile")
        {
            Description = "With --compose: also takes the services of this profile. Can be repeated.",
            HelpName = "NAME",
        };
        Option<bool> json = CommonArguments.Json();
        var arguments = new InitArguments();
        var command = new Command("init",
            "Writes a scenario for your requirements or your servers. If you give no option, it asks you questions in the terminal.")
        {
            file, compose, profile, json,
        };
        arguments.AddTo(command);
        command.SetAction(parsed =>
        {
            string path = parsed.GetValue(file)!;
            if (Path.Exists(path))
                return Terminal.Refuse($"aurigraph-sim: {path} exists; name another file. Nothing was written.");
            string name = ScenarioDraft.NameFor(path);
            string[] profiles = parsed.GetValue(profile) ?? [];
            if (parsed.GetValue(compose) is { Length: > 0 } sources)
            {
                if (arguments.OnlyForNewNetworks(parsed) is { } option)
                    return Terminal.Refuse($"aurigraph-sim: {option} does not go with --compose; edit the scenario. Nothing was written.");
                ComposeRequest request = new(sources) { Profiles = profiles, Variables = Environment.GetEnvironmentVariable };
                return FromCompose(request, path, arguments.Read(parsed, name).Choices, parsed.GetValue(json));
            }
            if (profiles.Length > 0)
                return Terminal.Refuse("aurigraph-sim: --profile selects services of a Compose file; add --compose. Nothing was written.");
            bool asks = arguments.AreAbsent(parsed) && !parsed.GetValue(json) && !Console.IsInputRedirected && !Console.IsOutputRedirected;
            Needs needs = asks ? arguments.Ask(AnsiConsole.Console, name) : arguments.Read(parsed, name);
            return needs.Contradiction() is { } cause ? Terminal.Refuse($"aurigraph-sim: {cause}. Nothing was written.")
                : Write(path, needs.Draft(), parsed.GetValue(json));
        });
        return command;
    }

    private static int FromCompose(ComposeRequest request, string path, DraftChoices given, bool json)
    {
        try
        {
            return Write(path, ComposeDraft.Read(request, given), json);
        }
        catch (ComposeException problem)
        {
            return Terminal.Refuse([problem.Message, "Nothing was written."]);
        }
    }

    private static int Write(string path, ScenarioDraft draft, bool json)
    {
        Terminal.Warn(draft.Remarks);
        string text = draft.Text(path);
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
        Terminal.Print([.. DraftSummary.Of(path, draft, reading.Experiment, reading.Warnings)]);
        return ExitCode.Done;
    }
}
