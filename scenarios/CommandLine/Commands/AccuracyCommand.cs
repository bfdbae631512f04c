using System.CommandLine;
using Aurigraph.CommandLine.Arguments;
using Aurigraph.CommandLine.Execution;
using Aurigraph.CommandLine.Output;
using Aurigraph.Measurement.Accuracy;
using Aurigraph.Reports.Accuracy;
using Aurigraph.Reports.Output;
using Aurigraph.Runs;
using Aurigraph.Scenarios;
using Aurigraph.Scenarios.Validation;
using Aurigraph.Studies.Accuracy;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Commands;

/// <summary><c>accuracy [FOLDER]</c>: predicts published measurements and reports the errors of the predictions.</summary>
internal static class AccuracyCommand
{
    private static readonly string DefaultFolder = Path.Combine("scenarios", "validation");

    /// <summary>Creates the command.</summary>
    public static Command Create()
    {
        var folder = new Argument<string>("FOLDER")
        {
            Description = "Folder of measurements: CSV tables in which each row names the scenario that predicts it (see " +
                "docs/trust/accuracy.md).",
            DefaultValueFactory = _ => DefaultFolder,
        };
        var record = new Option<bool>("--record")
        {
            Description = $"Records the errors in {ErrorRecordFile.Name} of that folder and replaces earlier ones.",
        };
        var json = new Option<bool>("--json") { Description = "Prints only accuracy.json." };
        Option<string> output = CommonArguments.Output("Results are written to DIR/accuracy/.");
        var command = new Command("accuracy",
            "Predicts published measurements and reports the errors of the predictions. " +
            "Fails if a table got worse than recorded.") { folder, record, json, output };
        var jobs = new JobOptions(command);
        command.SetAction(parsed => Run(parsed.GetValue(folder)!, parsed.GetValue(record), parsed.GetValue(json),
            parsed.GetValue(output)!, jobs.Read(parsed, parsed.GetValue(output)!)));
        return command;
    }

    private static int Run(string folder, bool record, bool json, string output, JobPlace place)
    {
        MeasurementReading ledger = MeasurementReader.Read(folder);
        var plan = new PredictionPlan(ElectionArguments.ReadOptions, place.Display);
        IReadOnlyList<(MeasuredRow Row, IPrediction Prediction)> rows = plan.Of(ledger.Tables);
        if ((ScenarioError[])[.. ledger.Errors, .. plan.Errors] is { Length: > 0 } errors)
            return Refuse(errors);
        string page = Path.Combine(output, "accuracy", "accuracy.html");
        Directory.CreateDirectory(Path.GetDirectoryName(page)!);
        AtomicFile.EnsureWritable(page);
        if (record)
            AtomicFile.EnsureWritable(Path.Combine(folder, ErrorRecordFile.Name));
        using var interrupt = new Interrupt();
        AccuracyResult result;
        try
        {
            result = new AccuracyResult(folder, ThisMachine.Version,
                place.Run(runner => new MeasurementPredictor(runner, place.Display).Predict(rows, interrupt.Token)), ledger.Recorded);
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
        if (json)
            Console.Out.Write(AccuracyDocument.Text(result));
        else
            Terminal.Print([.. AccuracyText.Lines(result), $"  page  {page}"]);
        AtomicFile.Replace(page, AccuracyPage.Render(result));
        AtomicFile.Replace(Path.ChangeExtension(page, ".json"), AccuracyDocument.Text(result));
        AtomicFile.Replace(Path.ChangeExtension(page, ".csv"), AccuracyCsv.Text(result));
        if (record)
            AtomicFile.Replace(Path.Combine(folder, ErrorRecordFile.Name), ErrorRecordFile.Write(result.Errors));
        return result.Holds ? ExitCode.Done : ExitCode.Failed;
    }

    private static int Refuse(ScenarioError[] errors) => Terminal.Refuse(
        [.. errors.OrderBy(f => f.File, StringComparer.Ordinal).ThenBy(f => f.Line).ThenBy(f => f.Column).Select(f => f.ToString()),
            $"{Counted.Of(errors.Length, "error")}; nothing was run."]);

    private static IReadOnlyList<RecordedError> Recorded(IReadOnlyList<ErrorSummary> errors) =>
        [.. errors.Select(e => new RecordedError(e.Table, e.Use, e.Rows, e.MeanAbsolute, e.Bias, e.Worst))];
}
