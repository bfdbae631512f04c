using Aurigraph.Calibration.CostTables;
using Aurigraph.Calibration.Fitting.Prometheus;
using Aurigraph.Calibration.Monitoring;
using Aurigraph.CommandLine.Arguments;
using Aurigraph.CommandLine.Execution;
using Aurigraph.CommandLine.Output;
using Aurigraph.Measurement.Learning;
using Aurigraph.Reports.Learning;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Output;
using Aurigraph.Reports.Writers;
using Aurigraph.Runs;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Commands;

/// <summary><c>calibrate --prometheus</c>: fits a cost table to the metrics of a running network.</summary>
internal static class NetworkCalibration
{
    /// <summary>Reads, fits and writes. A network that is not well described is a result, not a failure.</summary>
    /// <exception cref="CostTableTargetException">A file cannot be written, or holds something else.</exception>
    /// <exception cref="MonitoringException">The metrics cannot be read or fitted.</exception>
    /// <exception cref="OperationCanceledException">It was cancelled.</exception>
    public static int Run(LearningRequest request, bool json, CancellationToken interrupt)
    {
        CostTableTarget target = Checked(request);
        if (ScenarioLoading.Load(request.Scenario, [.. request.Set, .. request.Slowdown]) is not { } scenario)
            return ExitCode.Usage;
        NetworkHistory history = HistoryReader.Read(request.History, scenario.Experiment, interrupt);
        (LearnedNetwork learned, string table) = NetworkCosts.Of(scenario, history, target.TableName, new ProgressDisplay(), interrupt);
        interrupt.ThrowIfCancellationRequested();
        ObservedLoad? trace = request.Trace is { } path ? new ObservedLoad(path, learned, scenario.Experiment.Live.Slowdown) : null;
        var files = new LearnedFiles(target.Path, request.Page, trace, NextCommand(request, scenario, target));
        LoadOrigin? origin = history.LoadCounter is { } counter ? new LoadOrigin(counter, history.LoadDoubt) : null;
        Report report = LearnedReport.Of(learned, files, origin);
        Guard(PageOf(request), () => AtomicFile.Replace(request.Page, HtmlWriter.Page(report)));
        if (trace is not null)
            Guard($"--trace {trace.Path}", () => AtomicFile.Replace(trace.Path, trace.Text()));
        // The table comes last, so that no failure leaves one behind.
        target.Write(table);
        if (json)
            Console.Out.Write(LearnedDocument.Text(learned, files, origin));
        else
            Print(report, learned.IsWellDescribed && history.LoadDoubt is null);
        return ExitCode.Done;
    }

    /// <summary>The load comes first, but the verdict has the colour.</summary>
    private static void Print(Report report, bool isGood)
    {
        if (report.Question is { } load)
            Terminal.Print(load);
        Terminal.PrintSummary(report with { Question = null }, isGood);
    }

    /// <summary>Checks all files to write, before anything is read.</summary>
    private static CostTableTarget Checked(LearningRequest request)
    {
        HistoryRequest history = request.History;
        (string Name, string? File)[] inputs = [("--scenario", request.Scenario), ("--prometheus", history.Source),
            ("--mapping", history.Mapping), ("--credentials", history.CredentialsFile)];
        (string Name, string? File)[] outputs =
            [("--out", request.Costs), ("the page", request.Page), ("--trace", request.Trace), ("--export", history.ExportFile)];
        Dictionary<string, string> users = new(StringComparer.Ordinal);
        foreach ((string name, string? file) in inputs.Where(input => File.Exists(input.File)))
            users[Path.GetFullPath(file!)] = name;
        foreach ((string name, string? file) in outputs.Where(output => output.File is not null))
        {
            string path = Path.GetFullPath(file!);
            if (!users.TryAdd(path, name))
                throw new CostTableTargetException($"{file} is the file of both {users[path]} and {name}; name another one for either.");
        }
        var target = CostTableTarget.Checked(request.Costs);
        Guard(PageOf(request), () => AtomicFile.EnsureReplaceable(request.Page, LearnedReport.Mark));
        if (request.Trace is { } trace)
            Guard($"--trace {trace}", () => AtomicFile.EnsureReplaceable(trace, ObservedLoad.Mark));
        return target;
    }

    private static string PageOf(LearningRequest request) => $"--out {request.Costs}: the page beside it";

    private static void Guard(string what, Action act)
    {
        try
        {
            act();
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            throw new CostTableTargetException($"{what}: {problem.Message.TrimEnd('.')}; name another file.");
        }
    }

    /// <summary>A capacity study of the network as it was fitted, at full speed.</summary>
    private static string NextCommand(LearningRequest request, LoadedScenario scenario, CostTableTarget target)
    {
        string[] fullSpeed = scenario.Experiment.Live.Slowdown == 1 ? [] : ["live.slowdown=1"];
        return $"{ProgramName.Text} capacity "
            + ReplayCommand.Arguments(scenario.File, [.. request.Set, .. fullSpeed, $"costs={target.AsPart}"]);
    }
}
