using Aurigraph.Checkers.Linearizability.Histories;

namespace Aurigraph.Checkers.Linearizability.Verdicts;

/// <summary>Formats a checked history for a terminal.</summary>
public static class VerdictText
{
    /// <summary>Most concurrent operations to list.</summary>
    internal const int ConcurrentMax = 20;

    /// <summary>Longest text of a line, an operation or an answer, in characters. Longer texts lose their beginning, because the end shows
    /// what was appended.</summary>
    internal const int TextMax = 160;

    /// <summary>Returns the lines to print: <c>FILE: VERDICT</c> and the reason.</summary>
    public static IEnumerable<string> Lines(JudgedHistory judged)
    {
        yield return $"{judged.File}: {judged.Words}";
        yield return $"  {Count(judged.History.Operations.Count, "operation")} of " +
            $"{Count(judged.History.Operations.Select(o => o.Process).Distinct().Count(), "process", "processes")}, {judged.History.Model}";
        if (judged.Result.Limit is { } limit)
            yield return $"  gave up after {judged.Result.States} states; {Advice(limit)}, or judge a shorter history";
        if (judged.Result.Violation is not { } violation)
            yield break;
        yield return $"  the history up to {judged.History.NameOf(violation.Position)} cannot be explained; " +
            (violation.IsShortest ? "without that event, it can" : "perhaps a shorter part cannot either (try more --states and --memory)");
        yield return $"  {judged.History.NameOf(violation.Position)}: {Short(judged.History.TextOf(violation.Position))}";
        foreach (string line in Why(judged.History, violation))
            yield return $"  {line}";
        if (judged.History.UnwrittenValue is { } value)
        {
            yield return $"  nobody wrote {Short(value)}, which was read; the first value was taken to be nil: " +
                "if it was another, name it with --initial VALUE";
        }
    }

    /// <summary>Says how to raise the limit that left a history undecided.</summary>
    private static string Advice(SearchLimit limit) => limit == SearchLimit.States
        ? "allow more with --states"
        : "its memory was used up: allow more with --memory";

    private static IEnumerable<string> Why(RecordedHistory history, Violation violation)
    {
        Operation offender = violation.Offender;
        if (offender.Key is not null)
            yield return $"key \"{Short(offender.Key)}\"";
        yield return offender.Outcome == OperationOutcome.Failed
            ? $"{Subject(history, offender)} failed, so it had no effect, but other answers depend on it"
            : $"{Subject(history, offender)} was answered {Short(offender.Answered!)}; {Possible(violation)}";
        if (violation.Concurrent.Count == 0)
            yield return "no operation was concurrent with it";
        else
            yield return "concurrent with it, in order of invocation"
                + (violation.Concurrent.Count > ConcurrentMax ? $", the last {ConcurrentMax} of {violation.Concurrent.Count}:" : ":");
        foreach (Operation operation in violation.Concurrent.Skip(violation.Concurrent.Count - ConcurrentMax))
            yield return $"  {Subject(history, operation)}{Ending(operation, violation.Position)}";
    }

    private static string Possible(Violation violation) => violation.PossibleAnswers switch
    {
        [] => "finding the possible answers needs more --states or --memory",
        [var one] when violation.AnswersAreAll => $"the only possible answer was {Short(one)}",
        var several =>
            $"possible answers were {string.Join(", ", several.Select(Short))}{(violation.AnswersAreAll ? "" : ", perhaps others")}",
    };

    private static string Subject(RecordedHistory history, Operation operation) =>
        $"process {Short(operation.Process)}, {Span(history.NameOf(operation.Invoked), operation.Returned, history)}: " +
        Short(operation.Asked);

    private static string Span(string invoked, long? returned, RecordedHistory history) =>
        returned is null ? invoked : $"{invoked} to {history.NameOf(returned.Value)}";

    private static string Ending(Operation operation, long position) =>
        operation.Returned is null ? ", never returned"
        : operation.Returned > position ? ", not returned yet"
        : operation.Answered is { } answered ? $", answered {Short(answered)}"
        : ", failed";

    private static string Short(string text) => text.Length <= TextMax ? text : $"...{text[^TextMax..]}";

    private static string Count(long count, string one, string? several = null) =>
        count == 1 ? $"1 {one}" : $"{count} {several ?? one + "s"}";
}
