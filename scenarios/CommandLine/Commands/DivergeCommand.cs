using System.CommandLine;
using System.Text.Json.Nodes;
using Aurigraph.CommandLine.Arguments;
using Aurigraph.CommandLine.Execution;
using Aurigraph.CommandLine.Output;
using Aurigraph.History.Regression.Events;
using Aurigraph.Measurement;
using Aurigraph.Runs;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Commands;

/// <summary><c>diverge A [B]</c>: simulates two scenarios and prints the first event that differs.</summary>
internal static class DivergeCommand
{
    /// <summary>Creates the command.</summary>
    public static Command Create()
    {
        Argument<string> first = CommonArguments.File("A");
        var second = new Argument<string?>("B")
        {
            Description = "The scenario to compare with. Default: A again, with other settings.",
            Arity = ArgumentArity.ZeroOrOne,
        };
        Option<ulong?> seed = CommonArguments.Seed();
        Option<string[]> set = CommonArguments.Set();
        Option<string[]> setFirst = OnlyIn("A");
        Option<string[]> setSecond = OnlyIn("B");
        Option<bool> json = CommonArguments.Json();
        var command = new Command("diverge",
            "Simulates two scenarios, or one with different settings, and prints the first event that differs.")
        {
            first, second, set, setFirst, setSecond, seed, json,
        };
        command.SetAction(parsed =>
        {
            IReadOnlyList<string> both = CommonArguments.Overrides(parsed.GetValue(set), parsed.GetValue(seed));
            string a = parsed.GetValue(first)!;
            LoadedScenario? ofFirst = ScenarioLoading.Load(a, [.. both, .. parsed.GetValue(setFirst) ?? []]);
            if (ofFirst is null && parsed.GetValue(second) is null)
                return ExitCode.Usage; // The other side is the same file and would repeat the errors.
            LoadedScenario? ofSecond =
                ScenarioLoading.Load(parsed.GetValue(second) ?? a, [.. both, .. parsed.GetValue(setSecond) ?? []]);
            return ofFirst is null || ofSecond is null ? ExitCode.Usage : Compare(ofFirst, ofSecond, parsed.GetValue(json));
        });
        return command;
    }

    private static Option<string[]> OnlyIn(string scenario) => new($"--set-{scenario.ToLowerInvariant()}")
    {
        Description = $"Overrides a key of {scenario} only, for example --set-{scenario.ToLowerInvariant()} consensus.preVote=false.",
        HelpName = "PATH=VALUE",
        AllowMultipleArgumentsPerToken = false,
    };

    private static int Compare(LoadedScenario first, LoadedScenario second, bool json)
    {
        using var interrupt = new Interrupt();
        EventDivergence? divergence;
        try
        {
            divergence = EventDivergence.Find(first, second, new ProgressDisplay(), interrupt.Token);
        }
        catch (OperationCanceledException)
        {
            Console.Error.WriteLine("aurigraph-sim: cancelled; no difference was found so far.");
            return ExitCode.Cancelled;
        }
        if (json)
        {
            Console.Out.Write(JsonText.Of(new JsonObject
            {
                ["same"] = divergence is null,
                ["equalEvents"] = divergence?.Equal,
                ["common"] = EventDocument.Of(divergence?.Common ?? []),
                ["a"] = EventDocument.Of(divergence?.First ?? []),
                ["b"] = EventDocument.Of(divergence?.Second ?? []),
            }));
            return divergence is null ? ExitCode.Done : ExitCode.Failed;
        }
        if (divergence is null)
        {
            Console.Out.WriteLine("All events are the same.");
            return ExitCode.Done;
        }
        Terminal.Print($"The runs have {NumberFormat.Plural(divergence.Equal, "event")} in common. Then they differ:");
        Terminal.Print(divergence.Common.Select(e => $"   {e.Line}"));
        Print("A", divergence.First);
        Print("B", divergence.Second);
        return ExitCode.Failed;
    }

    private static void Print(string run, IReadOnlyList<RunEvent> events) =>
        Terminal.Print(events.Count == 0 ? [$"{run}  the run ends here"] : events.Select(e => $"{run}  {e.Line}"));
}
