using System.CommandLine;
using Aurigraph.CommandLine.Arguments;
using Aurigraph.CommandLine.Execution;
using Aurigraph.CommandLine.Output;
using Aurigraph.Experiment;
using Aurigraph.Measurement.Accuracy;
using Aurigraph.Reports.Accuracy;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Output;
using Aurigraph.Reports.Writers;
using Aurigraph.Runs;
using Aurigraph.Scenarios;
using Aurigraph.Scenarios.Costs;
using Aurigraph.Scenarios.Validation;
using Aurigraph.Studies.Accuracy;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Commands;

/// <summary><c>accuracy [FOLDER]</c>: predicts measurements and reports the errors of the predictions. With <c>--live</c>, it makes
/// the measurements first.</summary>
internal static class AccuracyCommand
{
    private static readonly string DefaultFolder = Path.Combine("scenarios", "validation");

    /// <summary>Creates the command.</summary>
    public static Command Create()
    {
        var folder = new Argument<string>("FOLDER")
        {
            Description = "Folder of measurements: CSV tables in which each row names the scenario that predicts it (see " +
                "docs/reference/formats.md#validation-sets).",
            DefaultValueFactory = _ => DefaultFolder,
        };
        var record = new Option<bool>("--record")
        {
            Description = $"Records the prediction errors in {ErrorRecordFile.Name} in FOLDER, replacing the errors recorded earlier.",
        };
        var json = new Option<bool>("--json") { Description = "Prints only accuracy.json." };
        Option<string> output = CommonArguments.Output("Results are written to DIR/accuracy/.");
        var command = new Command("accuracy",
            "Reports how far predictions are from recorded measurements or from new live runs. Fails if the error for a table of " +
            "measurements is worse than its recorded error.") { folder, record, json, output };
        var jobs = new JobOptions(command);
        Option[] ofFolders = [.. command.Options.Except([json, output])];
        var live = new LedgerOptions(command);
        command.Validators.Add(parsed =>
        {
            if (live.Read(new ArgumentReading(parsed)) is null)
                return;
            if (parsed.GetResult(folder) is { Tokens.Count: > 0 })
                parsed.AddError("FOLDER: --live writes a validation set and reads none; remove it, and name the results with --out.");
            foreach (Option option in ofFolders.Where(o => parsed.GetResult(o) is { Implicit: false }))
                parsed.AddError($"{option.Name}: it does not apply to --live, which runs one design at a time on this machine; remove it.");
        });
        command.SetAction(parsed => live.Read(new ArgumentReading(parsed.CommandResult)) is { } request
            ? RunLive(request, parsed.GetValue(json), parsed.GetValue(output)!)
            : Run(parsed.GetValue(folder)!, parsed.GetValue(record), parsed.GetValue(json), parsed.GetValue(output)!,
                jobs.Read(parsed, parsed.GetValue(output)!)));
        return command;
    }

    private static int RunLive(LedgerRequest request, bool json, string output)
    {
        if (!CostTableFile.TryRead(request.Costs ?? "reference", out CostTableContent? costs, out IReadOnlyList<ScenarioError> errors))
            return Terminal.Refuse([.. errors.Select(e => $"--costs: {(e.File.Length == 0 ? e.Message : e)}"), "Nothing was run."]);
        string path = Path.Combine(output, FormattableString.Invariant($"ledger-{request.Seed}"));
        var folder = new LedgerFolder(path);
        if (folder.HasRows)
            return Terminal.Refuse($"aurigraph-sim: {path} already has rows; use another --seed or --out, or remove that folder.");
        string page = WritablePage(output);
        folder.Begin(CostTableFile.Text(costs));
        var display = new ProgressDisplay();
        if (request.Costs is null)
            display.Alert(
                "The reference costs are those of another machine. For the error on this one, calibrate it and add --costs FILE.");
        using var interrupt = new Interrupt();
        var ledger = new LiveLedger(folder, LedgerMachine.Here, new LedgerWorlds(output, display, interrupt.Token), display.Say);
        bool isCancelled = false;
        try
        {
            for (int number = 1; number <= request.Designs; number++)
                ledger.Add(request.DesignOf(number), repeats: number <= request.Repeated);
        }
        catch (OperationCanceledException)
        {
            isCancelled = true;
            Console.Error.WriteLine("aurigraph-sim: cancelled; the validation set has the designs that were done.");
        }
        var result = new AccuracyResult(path, ThisMachine.Version, folder.Rows(), [])
        {
            Failures = ledger.Failures,
            Caveats = Caveats.OfCosts(costs.Software, costs.FailedCheck),
        };
        Publish(result, json, page, new Fact("folder", path));
        return ledger.IsUnsafe ? ExitCode.Violation : isCancelled ? ExitCode.Cancelled
            : ledger.Failures.Count > 0 ? ExitCode.Failed : ExitCode.Done;
    }

    private static int Run(string folder, bool record, bool json, string output, JobPlace place)
    {
        MeasurementReading ledger = MeasurementReader.Read(folder);
        var plan = new PredictionPlan(ElectionArguments.ReadOptions, place.Display);
        IReadOnlyList<(MeasuredRow Row, IPrediction Prediction)> rows = plan.Of(ledger.Tables);
        if ((ScenarioError[])[.. ledger.Errors, .. plan.Errors] is { Length: > 0 } errors)
            return Refuse(errors);
        string page = WritablePage(output);
        if (record)
            AtomicFile.EnsureWritable(Path.Combine(folder, ErrorRecordFile.Name));
        using var interrupt = new Interrupt();
        AccuracyResult result;
        try
        {
            result = new AccuracyResult(folder, ThisMachine.Version,
                place.Run(runner => new MeasurementPredictor(runner, place.Display).Predict(rows, interrupt.Token)), ledger.Recorded)
            {
                Caveats = plan.Caveats,
            };
        }
        catch (PredictionException problem)
        {
            Terminal.Warn($"aurigraph-sim: {problem.Message}");
            return problem.IsUnsafe ? ExitCode.Violation : ExitCode.Usage;
        }
        catch (OperationCanceledException)
        {
            Console.Error.WriteLine("aurigraph-sim: cancelled; incomplete results are neither printed nor written.");
            return ExitCode.Cancelled;
        }
        if (record)
            result = result with { Recorded = Recorded(result.Errors) };
        Publish(result, json, page);
        if (record)
            AtomicFile.Replace(Path.Combine(folder, ErrorRecordFile.Name), LedgerTables.Recorded(result.Errors));
        return result.Holds ? ExitCode.Done : ExitCode.Failed;
    }

    private static string WritablePage(string output)
    {
        string page = Path.Combine(output, "accuracy", "accuracy.html");
        Directory.CreateDirectory(Path.GetDirectoryName(page)!);
        AtomicFile.EnsureWritable(page);
        return page;
    }

    private static void Publish(AccuracyResult result, bool json, string page, params Fact[] files)
    {
        Report report = AccuracyReport.Of(result, [.. files, new Fact("page", page)]);
        if (json)
            Console.Out.Write(AccuracyDocument.Text(result));
        else
            Terminal.Print(report);
        AtomicFile.Replace(page, HtmlWriter.Page(report));
        AtomicFile.Replace(Path.ChangeExtension(page, ".json"), AccuracyDocument.Text(result));
        AtomicFile.Replace(Path.ChangeExtension(page, ".csv"), AccuracyCsv.Text(result));
    }

    private static int Refuse(ScenarioError[] errors) => Terminal.Refuse(
        [.. errors.OrderBy(f => f.File, StringComparer.Ordinal).ThenBy(f => f.Line).ThenBy(f => f.Column).Select(f => f.ToString()),
            $"{Counted.Of(errors.Length, "error")}; nothing was run."]);

    private static IReadOnlyList<RecordedError> Recorded(IReadOnlyList<ErrorSummary> errors) =>
        [.. errors.Select(e => new RecordedError(e.Table, e.Use, e.Rows, e.MeanAbsolute, e.Bias, e.Worst))];
}
