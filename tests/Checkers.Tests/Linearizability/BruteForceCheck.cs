using Aurigraph.Checkers.Linearizability;

namespace Aurigraph.Checkers.Tests.Linearizability;

/// <summary>Checks linearizability by its definition: tries every order of every subset of operations, over all keys together. Only for
/// short histories.</summary>
internal static class BruteForceCheck
{
    /// <summary>Whether some order explains the history.</summary>
    public static bool Explains<TState, TInput, TOutput>(ISequentialModel<TState, TInput, TOutput> model,
        IReadOnlyList<Operation<TInput, TOutput>> history)
        where TState : notnull
        where TInput : notnull
        where TOutput : notnull
    {
        Operation<TInput, TOutput>[] usable = [.. history.Where(o => o.Outcome != OperationOutcome.Failed)];
        return Goes([]);

        bool Goes(List<Operation<TInput, TOutput>> order)
        {
            if (!Agrees(model, order))
                return false;
            if (usable.All(o => o.Outcome == OperationOutcome.Unknown || order.Contains(o)))
                return true;
            // An operation that overtakes a completed one leaves no place for it, however the order goes on.
            Operation<TInput, TOutput>[] rest = [.. usable.Where(o => !order.Contains(o))];
            return rest.Where(o => !rest.Any(other => other.Outcome == OperationOutcome.Completed && other.Returned < o.Invoked))
                .Any(o => Goes([.. order, o]));
        }
    }

    /// <summary>Whether an order respects real time and the model gives the recorded answers.</summary>
    public static bool Agrees<TState, TInput, TOutput>(ISequentialModel<TState, TInput, TOutput> model,
        IReadOnlyList<Operation<TInput, TOutput>> order)
        where TState : notnull
        where TInput : notnull
        where TOutput : notnull
    {
        var states = new Dictionary<string, TState>();
        for (int i = 0; i < order.Count; i++)
        {
            if (order.Skip(i + 1).Any(later => later.Returned < order[i].Invoked))
                return false;
            string key = order[i].Key ?? "";
            (states[key], TOutput answer) = model.Apply(states.GetValueOrDefault(key, model.Initial), order[i].Input);
            if (order[i].Outcome == OperationOutcome.Completed && !answer.Equals(order[i].Output))
                return false;
        }
        return true;
    }

    /// <summary>The history up to a position, as known at that time.</summary>
    public static IReadOnlyList<Operation<TInput, TOutput>> UpTo<TInput, TOutput>(
        IReadOnlyList<Operation<TInput, TOutput>> history, long last)
        where TInput : notnull
        where TOutput : notnull =>
        [.. history.Where(o => o.Invoked <= last).Select(o => o.Returned <= last ? o
            : Operation<TInput, TOutput>.Unknown(o.Process, o.Key, o.Invoked, o.Input))];
}
