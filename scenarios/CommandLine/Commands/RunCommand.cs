using System.CommandLine;
using Aurigraph.Calibration.Projection;
using Aurigraph.CommandLine.Arguments;
using Aurigraph.CommandLine.Execution;
using Aurigraph.CommandLine.Output;
using Aurigraph.Experiment;
using Aurigraph.History;
using Aurigraph.Measurement;
using Aurigraph.Reports;
using Aurigraph.Reports.Checks;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Output;
using Aurigraph.Reports.Summary;
using Aurigraph.Reports.Tables;
using Aurigraph.Reports.Text;
using Aurigraph.Reports.Writers;
using Aurigraph.Runs;
using Aurigraph.Testbed;
using Aurigraph.Testbed.Hosts;
using Aurigraph.Testbed.Sessions;
using Aurigraph.Worlds;

namespace Aurigraph.CommandLine.Commands;

/// <summary><c>run FILE</c>: runs a scenario, simulated or live, and writes its results.</summary>
internal static class RunCommand
{
    /// <summary>Creates the command.</summary>
    public static Command Create()
    {
        var command = new Command("run", "Runs a scenario, simulated or live, and writes figures, charts and a report.");
        var arguments = new RunArguments();
        arguments.AddTo(command);
        var log = new EventLogOptions();
        foreach (Option option in log.All)
            command.Add(option);
        command.Validators.Add(log.Validate);
        var history = new HistoryOptions();
        history.AddToRecorder(command);
        command.SetAction(parsed =>
        {
            RunRequest request = arguments.Read(parsed);
            return Run(request, experiment => log.Open(parsed, experiment), history.Recorder(parsed));
        });
        return command;
    }

    private static int Run(RunRequest request, Func<ExperimentDefinition, (EventLogFile? Log, string? Error)> openLog,
        HistoryRecorder history)
    {
        if (ScenarioLoading.Load(request.File, request.Overrides) is not { } scenario)
            return ExitCode.Usage;
        if (request.Live is { } live
            && LiveSession.Refusals(scenario, live.InProcess, onCluster: request.Listen is not null) is { Count: > 0 } refusals)
            return Terminal.Refuse(refusals);
        string folder = Path.Combine(request.Output, scenario.Experiment.Name);
        try
        {
            using var interrupt = new Interrupt();
            if (request.Against is { } against)
                return RunAgainst.Run(scenario, request, against, interrupt.Token);
            RunReport.EnsureWritable(folder);
            history.EnsureUsable(folder);
            JUnitFile.EnsureWritable(request.JUnit);
            if (RunPlanning.Plan(scenario, request, interrupt.Token) is not { } planned)
                return ExitCode.Usage;
            scenario = planned;
            using HostCluster? cluster = request.Listen?.Invoke();
            request = cluster is null ? request : request with { Live = request.Live! with { Cluster = cluster } };
            // Only now, because this empties an earlier log.
            (EventLogFile? opened, string? problemOfLog) = openLog(scenario.Experiment);
            if (problemOfLog is not null)
                return Terminal.Refuse($"aurigraph-sim: {problemOfLog}");
            using EventLogFile? log = opened;
            RunResult result = Execute(request, scenario, log, interrupt.Token);
            Print(result, scenario, folder, request);
            Terminal.Warn(ReplayCommand.AfterViolation(result, scenario, request.Live?.Words()));
            JUnitFile.Write(request.JUnit, "run", RunConditions.Of(result), TimeSpan.FromSeconds(result.Wall.Seconds ?? 0));
            RunReport.Write(folder, result, scenario.Experiment, scenario.Reading.ResolvedYaml, RunReportOptions.Default with
            {
                ReplayCommand = ReplayCommand.For(request.File, result.Seed, scenario.Overrides, request.Live?.Words()),
                Date = DateOnly.FromDateTime(DateTime.Now),
            });
            int code = Judgement.Of(result);
            history.Add("run", result, scenario, code, folder);
            return code;
        }
        catch (OperationCanceledException)
        {
            Console.Error.WriteLine("aurigraph-sim: interrupted before anything could be measured; nothing was written.");
            return ExitCode.Cancelled;
        }
        catch (LiveRunException problem)
        {
            Terminal.Warn($"aurigraph-sim: {problem.Message}");
            return problem.IsRefusal ? ExitCode.Usage : problem.IsOutOfMemory ? ExitCode.Failed : ExitCode.Internal;
        }
        catch (ReportFolderException problem)
        {
            return Terminal.Refuse($"aurigraph-sim: {problem.Message}");
        }
    }

    private static RunResult Execute(RunRequest request, LoadedScenario scenario, EventLogFile? log, CancellationToken cancellation)
    {
        IntervalStream? stream = request.Stream ? new IntervalStream(s => Console.Out.WriteLine(s.ToJsonString())) : null;
        var display = new ProgressDisplay();
        Action<RunProgress>? observer = stream is null ? null : stream.Add;
        RunResult result = request.Live is { } live
            ? ProjectedRun.Run(new LiveRequest(scenario, request.Output, live, display) { Log = log, Observer = observer }, cancellation)
            : Simulator.Run(scenario, log, display, cancellation, observer).Result;
        stream?.End(result);
        return result;
    }

    private static void Print(RunResult result, LoadedScenario scenario, string folder, RunRequest request)
    {
        if (request.Json)
        {
            Console.Out.Write(SummaryDocument.Text(result));
            return;
        }
        Report report = RunReport.Of(result, scenario.Experiment, scenario.Reading.ResolvedYaml, new RunReportOptions
        {
            PagePath = Path.Combine(folder, "report.html"),
            HasDetails = request.Details,
            ReplayCommand = ReplayCommand.For(request.File, result.Seed, scenario.Overrides, request.Live?.Words()),
            PeakMemory = ThisProcess.PeakMemory,
            Arguments = ReplayCommand.Arguments(request.File, request.Overrides),
        });
        if (request.Stream)
            Terminal.Warn(TerminalWriter.Lines(report));
        else
            Terminal.PrintSummary(report, Verdict.Of(result, scenario.Experiment).Holds);
    }
}
