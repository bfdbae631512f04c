using Aurigraph.Checkers.Linearizability;
using Aurigraph.Checkers.Linearizability.Histories;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Clients.Operations;

/// <summary>Checks the history of the key-value store's clients. It checks the text that goes into the result, so a reader of that file can
/// repeat the check.</summary>
public static class HistoryJudge
{
    /// <summary>The name of the property in the list of checked properties.</summary>
    public const string Property = "linearizability";

    /// <summary>Returns the figures with their verdict, and a sentence that describes the violation; null when there is none.</summary>
    /// <param name="load">The clients, at the end of a run.</param>
    /// <param name="checks">Whether the scenario checks safety properties.</param>
    /// <param name="undecidedFails">Whether an undecided history fails the run.</param>
    /// <param name="budget">The limits of the search; null for the default.</param>
    public static (OperationFigures Figures, string? Violation) Judge(
        OperationLoad load, bool checks, bool undecidedFails = true, SearchBudget? budget = null)
    {
        OperationHistory history = load.History;
        string text = history.Text;
        LinearizabilityResult? result = checks ? Check(text, budget ?? SearchBudget.Default) : null;
        return (new OperationFigures
        {
            Model = load.Mix.Model,
            Clients = load.Settings.Clients,
            Invoked = history.Invoked,
            Completed = history.Completed,
            Failed = history.Failed,
            Unknown = history.Invoked - history.Completed - history.Failed,
            ReadsByLeaders = history.Reads.ByLeaders,
            ReadsByFollowers = history.Reads.ByFollowers,
            Verdict = result?.Verdict switch
            {
                null => "not judged",
                Verdict.Linearizable => "linearizable",
                Verdict.Undecided => "undecided",
                _ => "not linearizable",
            },
            LimitOption = result?.Limit switch { null => null, SearchLimit.States => "--states", _ => "--memory" },
            FailsRun = result?.Limit is not null && undecidedFails,
            History = text,
        }, result?.Violation is { } violation ? Sentence(violation) : null);
    }

    /// <summary>Adds the figures of operations to a result. Linearizability counts as checked only if the checker reached a
    /// verdict.</summary>
    public static RunResult With(this RunResult result, OperationFigures? operations) => result with
    {
        Operations = operations,
        Safety = operations is { Verdict: "linearizable" or "not linearizable" }
            ? result.Safety with { Checked = [.. result.Safety.Checked, Property] }
            : result.Safety,
    };

    /// <summary>A warning if the checker has reached one of its limits.</summary>
    public static IEnumerable<Warning> Warnings(OperationFigures? operations)
    {
        if (operations is { LimitOption: { } option })
            yield return new Warning("operations.undecided",
                $"The history of {Counted.Of(operations.Invoked, "operation")} was too complex to check. Use fewer clients or a shorter " +
                $"run, or check history.txt with `{ProgramName.Text} linearizability` and a higher {option}.");
    }

    /// <summary>Checks a recorded history.</summary>
    /// <exception cref="InvariantException">The text cannot be read.</exception>
    public static LinearizabilityResult Check(string text, SearchBudget budget)
    {
        if (text.Length == 0)
            return new LinearizabilityResult(Verdict.Linearizable, null, [], 0);
        HistoryReading reading = HistoryReader.Read(text);
        return reading.History is { } history ? history.Check(budget)
            : throw new InvariantException(
                $"the recorded history cannot be read: {reading.Errors[0].Place}: {reading.Errors[0].Message}");
    }

    private static string Sentence(Violation violation)
    {
        Operation offender = violation.Offender;
        string what = offender.Answered is { } answered
            ? $"was answered {answered}"
            : "failed, so it had no effect, but other answers depend on it";
        string answers = string.Join(", ", violation.PossibleAnswers);
        string possible = violation.PossibleAnswers.Count switch
        {
            0 => "",
            1 when violation.AnswersAreAll => $"; the only possible answer was {answers}",
            _ => $"; possible answers were {answers}{(violation.AnswersAreAll ? "" : ", perhaps others")}",
        };
        string concurrent = violation.Concurrent.Count == 0
            ? ""
            : $"; {Counted.With(violation.Concurrent.Count, "operation", "was", "were")} concurrent with it, " +
                $"the last of them `{violation.Concurrent[^1].Asked}` of process {violation.Concurrent[^1].Process}";
        string key = offender.Key is null ? "" : $" of {offender.Key}";
        return $"linearizability: `{offender.Asked}`{key} by process {offender.Process}, " +
            $"lines {offender.Invoked} to {violation.Position} of history.txt, {what}{possible}{concurrent}";
    }
}
