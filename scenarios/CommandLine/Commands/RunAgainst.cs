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
        BuildComparison comparison;
        try
        {
            var turns = new BuildTurns(planned, request.Output, new ProgressDisplay().Say);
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

    private static void Write(BuildComparison comparison, Caveats caveats, string folder, bool printsJson)
    {
        string page = Path.Combine(folder, "builds.html"), document = BuildDocument.Text(comparison);
        Report report = BuildReport.Of(comparison, caveats, page);
        if (printsJson)
            Console.Out.Write(document);
        else
            Terminal.Print(report);
        Directory.CreateDirectory(folder);
        AtomicFile.Replace(page, HtmlWriter.Page(report));
        AtomicFile.Replace(Path.Combine(folder, "builds.json"), document);
    }
}
