using System.CommandLine;
using Aurigraph.CommandLine.Arguments;
using Aurigraph.CommandLine.Execution;
using Aurigraph.CommandLine.Output;
using Aurigraph.Reports.Output;
using Aurigraph.Reports.Rehearsal;
using Aurigraph.Rollout.Rehearsal;
using Aurigraph.Runs;
using Aurigraph.Testbed;
using Aurigraph.Testbed.Hosts;
using Aurigraph.Testbed.Sessions;

namespace Aurigraph.CommandLine.Commands;

/// <summary><c>rehearse FILE</c>: rehearses a rollout and its acceptance tests.</summary>
internal static class RehearseCommand
{
    private const string Description = "Rehearses the ten phases of a rollout and six categories of acceptance tests, with a verdict for " +
        "each. Can also grow the network afterwards.";

    /// <summary>Creates the command.</summary>
    public static Command Create()
    {
        Argument<string> file = CommonArguments.File();
        Option<string> output = CommonArguments.Output("Results are written to DIR/<name>-rehearsal/.");
        var live = new Option<bool>("--live")
        {
            Description = "Runs the nodes on this machine, with real sockets, disks and clocks, instead of simulating them.",
        };
        var then = new Option<string?>("--then")
        {
            Description = "After the rehearsal, grows the network to match this second scenario, one voting validator at a time, in a " +
                "series of runs.",
            HelpName = "FILE2",
        };
        then.Validators.Add(o =>
        {
            if (o.Tokens.Any(t => string.IsNullOrWhiteSpace(t.Value)))
                o.AddError("--then: the name of a scenario was expected and an empty one was given.");
        });
        Option<string[]> set = CommonArguments.Set();
        Option<ulong?> seed = CommonArguments.Seed();
        Option<bool> json = CommonArguments.Json("Prints only rehearsal.json to standard output.");
        var command = new Command("rehearse", Description) { file, output, live, then, set, seed, json };
        var hosts = new HostOptions(command, "With --live: runs the containers on the hosts that the scenario names", live);
        command.SetAction(parsed => Run(parsed.GetValue(file)!, parsed.GetValue(then), parsed.GetValue(output)!, parsed.GetValue(live),
            CommonArguments.Overrides(parsed.GetValue(set), parsed.GetValue(seed)), parsed.GetValue(json),
            parsed.GetValue(hosts.Cluster) ? () => hosts.Listen(parsed) : null));
        return command;
    }

    private static int Run(
        string file, string? then, string output, bool live, IReadOnlyList<string> overrides, bool json, Func<HostCluster>? listen)
    {
        LoadedScenario? scenario = ScenarioLoading.LoadAtFullSpeed(file, overrides);
        LoadedScenario? next = then is null ? null : ScenarioLoading.LoadAtFullSpeed(then, []);
        if (scenario is null || (then is not null && next is null))
            return ExitCode.Usage;
        if (live && new[] { scenario, next }.OfType<LoadedScenario>()
            .SelectMany(s => LiveSession.Refusals(s, onCluster: listen is not null)).ToArray() is { Length: > 0 } refusals)
            return Terminal.Refuse(refusals);
        GrowthPlan? growth = null;
        if (next is not null)
        {
            (growth, string error) = GrowthPlan.Between(scenario.Experiment, next.Experiment);
            if (growth is null)
                return Terminal.Refuse($"aurigraph-sim: --then {then}: {error}");
        }
        string folder = Path.Combine(output, $"{scenario.Experiment.Name}-rehearsal");
        try
        {
            RehearsalReport.EnsureWritable(folder);
            using var interrupt = new Interrupt();
            var display = new ProgressDisplay();
            using HostCluster? cluster = listen?.Invoke();
            RehearsalResult result = new Rehearser(
                scenario, live ? new LiveTarget(scenario, output, display) { Cluster = cluster } : new SimulatedTarget(display),
                name => display.Say($"{scenario.Experiment.Name}: {name}"), interrupt.Token).Run(growth);
            if (json)
                Console.Out.Write(RehearsalDocument.Text(result));
            else
                Terminal.Print(RehearsalReport.Of(result, folder));
            RehearsalReport.Write(folder, result);
            return Code(result);
        }
        catch (Exception problem) when (problem is ReportFolderException or LiveRunException { IsAboutServices: true })
        {
            return Terminal.Refuse($"aurigraph-sim: {problem.Message}");
        }
    }

    private static int Code(RehearsalResult result) => result.Violations.Count > 0 ? ExitCode.Violation
        : result.Partial ? ExitCode.Cancelled
        : result.Holds ? ExitCode.Done : ExitCode.Failed;
}
