using System.CommandLine;
using System.Globalization;
using Aurigraph.Calibration.Scaling;
using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.Study;
using Aurigraph.CommandLine.Arguments;
using Aurigraph.CommandLine.Execution;
using Aurigraph.CommandLine.Output;
using Aurigraph.Experiment;
using Aurigraph.History;
using Aurigraph.Reports.Capacity;
using Aurigraph.Reports.Capacity.Document;
using Aurigraph.Reports.Capacity.Live;
using Aurigraph.Reports.Checks;
using Aurigraph.Reports.Comparison;
using Aurigraph.Reports.Output;
using Aurigraph.Runs;
using Aurigraph.Runs.Progress;
using Aurigraph.Studies.Accuracy;
using Aurigraph.Studies.Capacity;
using Aurigraph.Studies.Capacity.Questions;
using Aurigraph.Studies.Confirming;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Commands;

/// <summary><c>capacity FILE...</c>: finds the highest load that each scenario sustains, and its bottleneck.</summary>
internal static class CapacityCommand
{
    private const string Description = "Finds the highest load that each scenario sustains, what limits it, and the best settings for " +
        "the same hardware. Writes a report.";

    /// <summary>Creates the command.</summary>
    public static Command Create()
    {
        Argument<string[]> files = CommonArguments.Files();
        Option<string[]> set = CommonArguments.Set();
        Option<ulong?> seed = CommonArguments.Seed();
        var arguments = new CapacityArguments();
        var force = new Option<bool>("--force")
        {
            Description = "Runs the simulations even if they are estimated to need too much memory.",
        };
        var command = new Command("capacity", Description) { files, set, seed, force };
        foreach (Option option in arguments.All)
            command.Options.Add(option);
        command.Validators.Add(parsed =>
        {
            foreach (string error in arguments.Read(parsed, out _))
                parsed.AddError(error);
        });
        var horizon = new HorizonOption(command);
        var jobs = new JobOptions(command);
        var history = new HistoryOptions();
        history.AddToRecorder(command);
        command.SetAction(parsed =>
        {
            arguments.Read(parsed.CommandResult, out CapacitySettings settings);
            var order = new StudyRequest(CommonArguments.Distinct(parsed.GetValue(files)!),
                CommonArguments.Overrides(parsed.GetValue(set), parsed.GetValue(seed)),
                settings with { Horizon = horizon.Read(parsed) }, arguments.ServiceLevel(parsed))
            {
                Questions = arguments.Questions(parsed.CommandResult),
            };
            CapacityOutput wanted = arguments.Wanted(parsed);
            JobPlace place = jobs.Read(parsed, Path.GetDirectoryName(Path.TrimEndingDirectorySeparator(wanted.Folder)) ?? "");
            return StudyLoading.Load(order) is { } scenarios
                && place.WithinMemory(StudyLoading.Designs(order, scenarios).Max(e => SimulationMemory.Peak(e)),
                    parsed.GetValue(force)) is { } fitting
                ? Run(order, scenarios, fitting, wanted, history.Recorder(parsed)) : ExitCode.Usage;
        });
        return command;
    }

    private static int Run(
        StudyRequest order, IReadOnlyList<LoadedScenario> scenarios, JobPlace place, CapacityOutput wanted, HistoryRecorder history)
    {
        foreach (ExperimentDefinition experiment in scenarios.Select(scenario => scenario.Experiment))
        {
            if (KindMetrics.UnknownKinds(order.Settings.Conditions, experiment.Workload).FirstOrDefault() is { } unknown)
                return Terminal.Refuse($"aurigraph-sim: --slo: in {experiment.Name}, {unknown}.");
        }
        string folder = wanted.Folder;
        try
        {
            CapacityReport.EnsureWritable(folder);
            place.EnsureCacheOutside(folder);
            history.EnsureUsable(folder);
            JUnitFile.EnsureWritable(wanted.JUnit);
            LiveComparison? live = LastLiveRun.Find(wanted.Measured, folder);
            using var interrupt = new Interrupt();
            using var watched = ProgressFile.OfStudy(folder, scenarios.Select(s => s.Experiment.Name));
            CapacityStudy study = place.CachingBeside(folder)
                .Run(runner => StudyRun.Execute(order, scenarios, runner, place.Display, watched, interrupt.Token));
            study = wanted.IsLive ? Confirmed(study, scenarios, folder, place.Display, interrupt.Token) : study;
            folder = CapacityReport.FolderFor(study, folder);
            bool isGood = !study.Partial && StudyConditions.Of(study, wanted.Requirements).All(c => c.Holds);
            var inTerminal = new CapacityReportOptions { PagePath = Path.Combine(folder, "report.html"), HasDetails = wanted.HasDetails };
            if (wanted.Json)
                Console.Out.Write(CapacityDocument.Text(study, live));
            else
                Terminal.PrintSummary(CapacityReport.Of(study, inTerminal), isGood);
            CapacityReport.Write(study, folder,
                CapacityReportOptions.Default with { Date = DateOnly.FromDateTime(DateTime.Now), CostTable = CostTableOf(study),
                MachineFactors = MachineOf(study), Live = live });
            StudyTerms.Save(study, order.Settings, scenarios, folder);
            // Estimates alone are not judged, and a history has nothing to compare them with.
            if (study.Scenarios.Count == 0)
                return ExitCode.Cancelled;
            int judged = Judge(study, wanted);
            int code = study.Partial ? ExitCode.Cancelled : judged;
            history.Add(study, scenarios, code, folder);
            return code;
        }
        catch (UnsafeProbeException problem)
        {
            string file = scenarios.First(s => s.Experiment.Name == problem.Scenario).File;
            Terminal.Warn(problem.Lines(file));
            return ExitCode.Violation;
        }
        catch (ResultFileException problem)
        {
            return Terminal.Refuse($"aurigraph-sim: --measured: {problem.Message}");
        }
        catch (Exception problem) when (problem is CapacityException or ReportFolderException)
        {
            return Terminal.Refuse($"aurigraph-sim: {problem.Message.TrimEnd('.')}.");
        }
    }

    private static CapacityStudy Confirmed(
        CapacityStudy study, IReadOnlyList<LoadedScenario> scenarios, string folder, IProgressDisplay display, CancellationToken stop)
    {
        string besideReport = Path.GetFullPath(Path.Combine(folder, ".."));
        var worlds = new LedgerWorlds(besideReport, display, stop);
        return new KneeConfirmation(worlds, SlowMotion.SpeedNow, display.Say) { RunsWhole = study.IsThorough }.AddTo(study, scenarios);
    }

    /// <summary>Prints which conditions fail: the verdict on a scenario, or what the user requires of its figures.</summary>
    private static int Judge(CapacityStudy study, CapacityOutput wanted)
    {
        IReadOnlyList<CheckedCondition> conditions = StudyConditions.Of(study, wanted.Requirements);
        JUnitFile.Write(wanted.JUnit, "capacity", conditions, TimeSpan.FromSeconds(study.Effort.Seconds));
        List<CheckedCondition> failed = [.. conditions.Where(c => !c.Holds)];
        // The first screen has already given the verdicts.
        IEnumerable<string> lines = failed.Where(c => wanted.Json || wanted.HasDetails || c.Condition != StudyConditions.Verdict)
            .Select(c => $"  fails       {c.Subject}: {c.Condition}: {c.Finding}");
        if (wanted.Json)
            Terminal.Warn(lines);
        else
            Terminal.Print(lines);
        if (study.Scenarios.Any(s => s.Confirmation is { IsUnsafe: true }))
            return ExitCode.Violation;
        return failed.Count > 0 ? ExitCode.Failed : ExitCode.Done;
    }

    /// <summary>Names of the cost tables, with date and machine of the measurement if known.</summary>
    private static string CostTableOf(CapacityStudy study) => string.Join("; ", study.Scenarios.Select(s => s.Experiment.Costs)
        .Select(c => $"{c.Name}, {(c.Date is { } date ? $"measured {date}" : "undated")}{(c.Machine is { } machine ? $", {machine}" : "")}"
            + (c.Release is { } release && release != ProgramRelease.Version ? $", with the node of release {release}" : ""))
        .Distinct(StringComparer.Ordinal));

    /// <summary>How the target machines differ from those of the cost tables.</summary>
    private static string MachineOf(CapacityStudy study) => string.Join("; ", study.Scenarios.Select(s => s.Experiment.Machine)
        .Select(m => string.Create(CultureInfo.InvariantCulture,
            $"core {m.CoreSpeed:0.00}, crypto {m.CryptoSpeed:0.00}, ± {m.Uncertainty * 100:0.#} %")).Distinct(StringComparer.Ordinal));
}
