namespace Aurigraph.Checkers.Linearizability;

/// <summary>Why a history is not linearizable.</summary>
/// <param name="Position">The history up to and including the event at this position is not linearizable.</param>
/// <param name="IsShortest">Whether the history before that event is linearizable; false if the budget did not suffice to decide.</param>
/// <param name="Offender">The operation whose return is that event.</param>
/// <param name="Concurrent">The operations on the same key that overlap it, in order of invocation.</param>
/// <param name="PossibleAnswers">The answers that the model could have given to the offender, ordered by text. Empty if the offender
/// failed, because no answer would then make the history linearizable.</param>
/// <param name="AnswersAreAll">Whether the list is complete; false if there are too many answers or the budget did not suffice.</param>
public sealed record Violation(
    long Position,
    bool IsShortest,
    Operation Offender,
    IReadOnlyList<Operation> Concurrent,
    IReadOnlyList<string> PossibleAnswers,
    bool AnswersAreAll);
