using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using Aurigraph.Checkers.Linearizability.Histories;

namespace Aurigraph.Checkers.Linearizability.Verdicts;

/// <summary>Writes checked histories as JSON.</summary>
public static class VerdictJson
{
    /// <summary>Name and version of the document format.</summary>
    internal const string Schema = "aurigraph.sim/linearizability/1";

    private static readonly JsonSerializerOptions Options = new(JsonSerializerDefaults.Web)
    {
        WriteIndented = true,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        NewLine = "\n",
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.CamelCase) },
    };

    /// <summary>Returns the document.</summary>
    public static string Of(IEnumerable<JudgedHistory> judged) =>
        JsonSerializer.Serialize(new { Schema, Files = judged.Select(FileOf) }, Options);

    private static object FileOf(JudgedHistory judged) => new
    {
        judged.File,
        Verdict = judged.Words,
        judged.History.Model,
        Operations = judged.History.Operations.Count,
        Processes = judged.History.Operations.Select(o => o.Process).Distinct().Count(),
        judged.Result.States,
        Violation = judged.Result.Violation is { } violation ? ViolationOf(judged, violation) : null,
    };

    private static object ViolationOf(JudgedHistory judged, Violation violation) => new
    {
        Lines = judged.History.PlaceOf(violation.Position).Line,
        violation.IsShortest,
        LastLine = judged.History.TextOf(violation.Position),
        violation.Offender.Key,
        Offender = OperationOf(judged.History, violation.Offender),
        violation.PossibleAnswers,
        violation.AnswersAreAll,
        Concurrent = violation.Concurrent.Select(o => OperationOf(judged.History, o)),
    };

    private static object OperationOf(RecordedHistory history, Operation operation) => new
    {
        operation.Process,
        operation.Asked,
        operation.Outcome,
        operation.Answered,
        InvokedLine = history.PlaceOf(operation.Invoked).Line,
        ReturnedLine = operation.Returned is { } returned ? history.PlaceOf(returned).Line : (int?)null,
    };
}
