using System.Diagnostics;
using Aurigraph.CommandLine.Arguments;
using Aurigraph.CommandLine.Execution;
using Aurigraph.CommandLine.Output;
using Aurigraph.Reports.Checks;
using Aurigraph.Reports.Comparison;
using Aurigraph.Reports.Comparison.Builds;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Output;
using Aurigraph.Reports.Writers;
using Aurigraph.Runs;
using Aurigraph.Testbed.Builds;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Commands;

/// <summary><c>run FILE --live --against PROGRAM</c>: compares this build with another.</summary>
internal static class RunAgainst
{
    /// <summary>Makes the runs, and writes the comparison. Returns the exit code.</summary>
    /// <exception cref="OperationCanceledException">The runs were cancelled.</exception>
    public static int Run(LoadedScenario scenario, RunRequest request, AgainstRequest against, CancellationToken cancellation)
    {
        if (Rules(against, scenario) is not { } rules)
            return ExitCode.Usage;
        string folder = Path.Combine(request.Output, $"{scenario.Experiment.Name}-against");
        AtomicFile.CreateWritableFolder(request.Output);
        JUnitFile.EnsureWritable(request.JUnit);
        if (RunPlanning.Plan(scenario, request, cancellation) is not { } planned)
            return ExitCode.Usage;
        long began = Stopwatch.GetTimestamp();
        var turns = new BuildTurns(planned, request.Output, new ProgressDisplay().Say);
        BuildComparison? comparison = null;
        try
        {
            comparison = new BuildComparison(against.Program, turns.Run(against.Program, against.Pairs, cancellation), rules);
        }
        catch (BuildRunException problem)
        {
            Terminal.Warn([$"aurigraph-sim: --against: {problem.Message}", .. problem.Output.Select(line => $"  {line}")]);
            return problem.ExitCode is ExitCode.Violation or ExitCode.Failed ? problem.ExitCode.Value : ExitCode.Usage;
        }
        catch (ResultFileException problem)
        {
            return Terminal.Refuse($"aurigraph-sim: --against: {problem.Message}");
        }
        finally
        {
            if (comparison is null)
                SaveFinished(against.Program, turns.Finished, Caveats.OfLive(planned.Experiment), folder);
        }
        Write(comparison, Caveats.OfLive(planned.Experiment), folder, request.Json);
        JUnitFile.Write(request.JUnit, "run", comparison.Outcomes, Stopwatch.GetElapsedTime(began));
        return comparison.Outcomes.All(outcome => outcome.Holds) ? ExitCode.Done : ExitCode.Failed;
    }

    /// <summary>Reads the rules. If one is wrong, prints why and returns null.</summary>
    private static List<ChangeRule>? Rules(AgainstRequest against, LoadedScenario scenario)
    {
        try
        {
            List<ChangeRule> rules = [.. against.FailOn.Select(ChangeRule.Parse)];
            rules.ForEach(rule => BuildComparison.Check(rule, scenario.Experiment.Workload));
            return rules;
        }
        catch (FormatException fault)
        {
            Terminal.Warn($"aurigraph-sim: --fail-on {fault.Message}");
            return null;
        }
    }

    /// <summary>Saves the pairs of a comparison that has ended early. No rule judges them, because their number was not chosen in
    /// advance.</summary>
    private static void SaveFinished(string program, IReadOnlyList<BuildRun> runs, Caveats caveats, string folder)
    {
        int pairs = runs.Count / 2;
        if (pairs < BuildTurns.PairsMin)
            return;
        Save(new BuildComparison(program, runs, []), caveats, folder);
        Terminal.Warn($"The comparison ended early. Its {Counted.Of(pairs, "finished pair")} are in {PageIn(folder)}.");
    }

    private static void Write(BuildComparison comparison, Caveats caveats, string folder, bool printsJson)
    {
        if (printsJson)
            Console.Out.Write(BuildDocument.Text(comparison));
        else
            Terminal.Print(BuildReport.Of(comparison, caveats, PageIn(folder)));
        Save(comparison, caveats, folder);
    }

    private static void Save(BuildComparison comparison, Caveats caveats, string folder)
    {
        Directory.CreateDirectory(folder);
        AtomicFile.Replace(PageIn(folder), HtmlWriter.Page(BuildReport.Of(comparison, caveats, PageIn(folder))));
        AtomicFile.Replace(Path.Combine(folder, "builds.json"), BuildDocument.Text(comparison));
    }

    private static string PageIn(string folder) => Path.Combine(folder, "builds.html");
}
