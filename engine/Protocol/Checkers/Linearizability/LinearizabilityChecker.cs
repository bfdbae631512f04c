namespace Aurigraph.Checkers.Linearizability;

/// <summary>Decides whether a history of operations on objects is linearizable.</summary>
/// <remarks>
/// <para>It is if each operation can be given a moment between its invocation and its return such that the objects, executing the
/// operations one at a time in that order, give the same answers.</para>
/// <para>Each object is checked separately: a history is linearizable exactly if the history of each object is (Herlihy and Wing,
/// "Linearizability", TOPLAS 12(3), 1990, theorem 1; used for speed by Horn and Kroening, "Faster linearizability checking via
/// P-compositionality", FORTE 2015).</para>
/// <para>A history that is not linearizable stays so whatever follows, so bisection finds the shortest such prefix. In a prefix, an
/// operation that has not returned may have taken place or not, even if it later turns out to have failed.</para>
/// </remarks>
public static class LinearizabilityChecker
{
    /// <summary>The maximum number of possible answers that a <see cref="Violation"/> lists.</summary>
    public const int AnswersMax = 16;

    /// <summary>Checks a history.</summary>
    /// <param name="model">The model of one object. Every key is an object of its own.</param>
    /// <param name="operations">The history, in any order.</param>
    /// <param name="budget">The limits of each search.</param>
    /// <exception cref="ArgumentException">Two events have the same position, so their order is unknown.</exception>
    public static LinearizabilityResult Check<TState, TInput, TOutput>(
        ISequentialModel<TState, TInput, TOutput> model, IReadOnlyCollection<Operation<TInput, TOutput>> operations, SearchBudget budget)
        where TState : notnull
        where TInput : notnull
        where TOutput : notnull
    {
        EnsureDistinct(operations);
        var check = new HistoryCheck<TState, TInput, TOutput>(model, budget);
        foreach (IGrouping<string?, Operation<TInput, TOutput>> key in
            operations.OrderBy(o => o.Invoked).GroupBy(o => o.Key, StringComparer.Ordinal))
        {
            check.Judge([.. key]);
        }
        return check.Result();
    }

    private static void EnsureDistinct(IEnumerable<Operation> operations)
    {
        long? last = null;
        foreach (long position in
            operations.SelectMany(o => o.Returned is { } returned ? (long[])[o.Invoked, returned] : [o.Invoked]).Order())
        {
            if (position == last)
            {
                throw new ArgumentException(
                    $"Two events of the history have position {position}; number all events in the order in which they happened.",
                    nameof(operations));
            }
            last = position;
        }
    }
}
