using System.Text.Json;
using System.Text.Json.Nodes;
using Aurigraph.Measurement.Accuracy;
using Aurigraph.Units;

namespace Aurigraph.Reports.Accuracy;

/// <summary>Builds accuracy.json. Errors are fractions of the measured value; the unit of a figure is in the field next to it.</summary>
public static class AccuracyDocument
{
    /// <summary>The value of the field "schema".</summary>
    public const string Schema = "aurigraph.sim/accuracy/1";

    /// <summary>The document as text, ending with a line feed.</summary>
    public static string Text(AccuracyResult result)
    {
        ArgumentNullException.ThrowIfNull(result);
        JsonObject document = new()
        {
            ["schema"] = Schema,
            ["ledger"] = result.Folder,
            ["version"] = result.Version,
            ["commit"] = ProgramRelease.Commit,
            ["holds"] = result.Holds,
            ["errors"] = new JsonArray([.. result.Errors.Select(e => Of(result, e))]),
            ["metrics"] = new LiveErrors(result).Json(),
            ["failures"] = new JsonArray([.. result.Failures.Select(f => JsonValue.Create(f))]),
            ["rows"] = new JsonArray([.. result.Rows.Select(Of)]),
        };
        return JsonText.Of(result.Caveats.AddTo(document));
    }

    private static JsonObject Of(AccuracyResult result, ErrorSummary error) => new()
    {
        ["table"] = error.Table,
        ["use"] = Word(error.Use),
        ["rows"] = error.Rows,
        ["meanAbsolute"] = error.MeanAbsolute,
        ["bias"] = error.Bias,
        ["worst"] = error.Worst,
        ["worstRow"] = error.WorstRow,
        ["recordedMeanAbsolute"] = result.RecordOf(error)?.MeanAbsolute,
        ["change"] = JsonNamingPolicy.CamelCase.ConvertName(result.ChangeOf(error).ToString()),
    };

    private static JsonObject Of(PredictedRow row) => new()
    {
        ["table"] = row.Row.Table,
        ["row"] = row.Row.Id,
        ["use"] = Word(row.Row.Use),
        ["scenario"] = row.Row.Scenario,
        ["set"] = new JsonArray([.. row.Row.Set.Select(s => JsonValue.Create(s))]),
        ["metric"] = row.Row.Metric,
        ["unit"] = row.Row.Unit,
        ["measured"] = row.Row.Measured,
        ["readingError"] = row.Row.ReadingError,
        ["predicted"] = row.Predicted,
        ["error"] = row.Error,
        ["source"] = row.Row.Source,
        ["note"] = row.Row.Note,
    };

    internal static string Word(RowUse use) => AccuracyWords.Use(use).Replace(' ', '-');
}
