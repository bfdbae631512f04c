using System.CommandLine;
using Aurigraph.CommandLine.Arguments;
using Aurigraph.CommandLine.Execution;
using Aurigraph.CommandLine.Output;
using Aurigraph.Measurement;
using Aurigraph.Node.Events;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Output;
using Aurigraph.Reports.Replay;
using Aurigraph.Reports.Writers;
using Aurigraph.Runs;
using Aurigraph.Runs.Replay;
using Aurigraph.Units;
using Aurigraph.Worlds.Events;

namespace Aurigraph.CommandLine.Commands;

/// <summary><c>replay FILE</c>: simulates a scenario again and shows the events of a part of the run, as text or as a page.</summary>
internal static class ReplayEventsCommand
{
    private static readonly Duration BeforeViolation = Duration.FromMilliseconds(200);

    /// <summary>Creates the command.</summary>
    public static Command Create()
    {
        Argument<string> file = CommonArguments.File();
        Option<ulong?> seed = CommonArguments.Seed();
        Option<string[]> set = CommonArguments.Set();
        var selection = new EventSelection();
        Option<bool> json = CommonArguments.Json("Prints each event as a line of JSON.");
        var html = new Option<string?>("--html")
        {
            Description = "Writes a page that shows the events, with a lane for each node, instead of printing them.",
            HelpName = "FILE",
        };
        var command = new Command("replay", "Simulates a scenario again and prints every event in a part of the run. " +
            "Default: the last 200 ms before a safety violation.")
        {
            file, html, json, seed, set,
        };
        foreach (Option option in selection.All)
            command.Add(option);
        command.SetAction(parsed =>
        {
            if (ScenarioLoading.Load(parsed.GetValue(file)!, CommonArguments.Overrides(parsed.GetValue(set), parsed.GetValue(seed)))
                is not { } scenario)
                return ExitCode.Usage;
            (EventFilter filter, string? error) = selection.Read(parsed, scenario.Experiment);
            if (error is not null)
                return Terminal.Refuse($"aurigraph-sim: {error}");
            string? page = parsed.GetValue(html);
            if (page is not null)
                AtomicFile.EnsureReplaceable(page, "<!doctype html>");
            using var interrupt = new Interrupt();
            EventFilter? window = selection.HasTime(parsed)
                ? filter with { IsFull = true } : ChooseWindow(scenario, filter, interrupt.Token);
            return window is null ? Cancelled() : Show(scenario, window, page, parsed.GetValue(json), interrupt.Token);
        });
        return command;
    }

    /// <summary>Runs the scenario to find out which part is worth a look. Null if that was cancelled.</summary>
    private static EventFilter? ChooseWindow(LoadedScenario scenario, EventFilter filter, CancellationToken cancellation)
    {
        RunResult result = Simulator.Run(scenario, null, new ProgressDisplay(), cancellation).Result;
        if (result.Safety.Violations.Count > 0 && result.LastEvents is [.., var last])
        {
            Terminal.Warn($"A safety property is broken at {last.Seconds} s. These are the events of the last 200 ms before it.");
            var from = VirtualTime.Max(VirtualTime.Zero, last.At - BeforeViolation);
            return filter with { IsFull = true, From = from, To = last.At };
        }
        if (cancellation.IsCancellationRequested)
            return null;
        Terminal.Warn("No safety property is broken. These are the rare events of the whole run; select a part with --from and --to " +
            "to see each batch, entry and message.");
        return filter;
    }

    private static int Show(LoadedScenario scenario, EventFilter window, string? page, bool json, CancellationToken cancellation)
    {
        var recorder = new WindowRecorder(scenario.Experiment, window);
        RunResult result = PartialRun.Until(
            scenario, page is null ? new PrintedLog(window, json) : recorder, window.To, new ProgressDisplay(), cancellation);
        if (page is not null)
        {
            AtomicFile.Replace(page, HtmlWriter.Page(ReplayPage.Of(recorder.Window(result), Caveats.Of(scenario.Experiment))));
            Terminal.Print($"Page: {page}");
        }
        Terminal.Warn(result.Safety.Violations.Select(v => $"SAFETY VIOLATION: {v}"));
        if (cancellation.IsCancellationRequested)
            return Cancelled();
        // A run that ended at --to is partial, so its thresholds say nothing.
        return result.Partial ? ExitCode.Done : Judgement.Of(result);
    }

    private static int Cancelled()
    {
        Console.Error.WriteLine("aurigraph-sim: cancelled; later events are missing.");
        return ExitCode.Cancelled;
    }

    /// <summary>Prints the selected events.</summary>
    private sealed class PrintedLog(EventFilter filter, bool json) : IEventLog
    {
        public bool WantsSentMessages => filter.IsFull;

        public void Add(VirtualTime at, NodeEvent nodeEvent)
        {
            if (!filter.Includes(at, nodeEvent))
                return;
            RunEvent shown = nodeEvent.At(at);
            if (json)
                Console.Out.WriteLine(EventDocument.Of(shown).ToJsonString());
            else
                Terminal.Print(shown.Line);
        }
    }
}
