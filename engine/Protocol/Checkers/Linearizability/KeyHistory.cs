namespace Aurigraph.Checkers.Linearizability;

/// <summary>The history of one key up to a position, prepared for the search.</summary>
/// <remarks>An operation that completed by then must be in the order; one that failed must not. A pending one may be in it or not. Pending
/// operations with equal requests are interchangeable, because an earlier invocation can take any place that a later one can. They form a
/// class, and the search only tries the earliest one that is not in the order yet. A pending operation that no other one can depend on is
/// left out: without it, every order gives the same answers.</remarks>
internal sealed class KeyHistory<TInput, TOutput>
    where TInput : notnull
    where TOutput : notnull
{
    private KeyHistory(Operation<TInput, TOutput>[] required, Operation<TInput, TOutput>[][] optional)
    {
        Required = required;
        Optional = optional;
    }

    /// <summary>The completed operations, in order of invocation.</summary>
    public Operation<TInput, TOutput>[] Required { get; }

    /// <summary>The pending operations, grouped by request. Each group is in order of invocation.</summary>
    public Operation<TInput, TOutput>[][] Optional { get; }

    /// <summary>Prepares a history.</summary>
    /// <param name="operations">The operations on one key, in order of invocation.</param>
    /// <param name="last">The position of the last event to include.</param>
    /// <param name="canShow">Whether an operation can depend on a request before it; see
    /// <see cref="ISequentialModel{TState, TInput, TOutput}.CanShow"/>.</param>
    public static KeyHistory<TInput, TOutput> UpTo(
        IReadOnlyList<Operation<TInput, TOutput>> operations, long last, Func<TInput, TInput, TOutput?, bool> canShow)
    {
        var required = new List<Operation<TInput, TOutput>>(operations.Count);
        var optional = new List<List<Operation<TInput, TOutput>>>();
        var classes = new Dictionary<TInput, List<Operation<TInput, TOutput>>>();
        foreach (Operation<TInput, TOutput> operation in operations.TakeWhile(o => o.Invoked <= last))
        {
            if (operation.Returned <= last)
            {
                if (operation.Outcome == OperationOutcome.Completed)
                    required.Add(operation);
                continue;
            }
            if (!classes.TryGetValue(operation.Input, out List<Operation<TInput, TOutput>>? same))
            {
                classes.Add(operation.Input, same = []);
                optional.Add(same);
            }
            same.Add(operation);
        }
        return new KeyHistory<TInput, TOutput>([.. required], [.. optional.Where(o => CanMatter(o[0].Input)).Select(o => o.ToArray())]);

        bool CanMatter(TInput request) =>
            required.Any(r => canShow(request, r.Input, r.Output)) || optional.Any(o => canShow(request, o[0].Input, default));
    }
}
