namespace Aurigraph.Checkers.Linearizability;

/// <summary>The behaviour of one object when operations come one at a time.</summary>
/// <remarks>Pure: the same state and input always give the same answer and next state.</remarks>
/// <typeparam name="TState">An immutable state of the object. Equal states are the same state.</typeparam>
/// <typeparam name="TInput">A request to the object.</typeparam>
/// <typeparam name="TOutput">An answer. An operation in a history agrees with the model if its answer equals the model's.</typeparam>
public interface ISequentialModel<TState, in TInput, TOutput>
    where TState : notnull
{
    /// <summary>The state before the first operation.</summary>
    TState Initial { get; }

    /// <summary>The next state and the answer for a request in a state.</summary>
    (TState Next, TOutput Answer) Apply(TState state, TInput input);

    /// <summary>Whether the request leaves every state unchanged.</summary>
    bool IsReadOnly(TInput input);

    /// <summary>Whether a request can be repeated without end and lead to only a few states. Appending cannot.</summary>
    bool IsRepeatable(TInput input);

    /// <summary>Whether a later operation can depend on a request that took place before it. False only if each state in which the later
    /// one gets its answer is reached without the request, whatever came between. True if in doubt.</summary>
    /// <param name="request">The request.</param>
    /// <param name="later">The request of the later operation.</param>
    /// <param name="answer">Its answer; the default value if it has none.</param>
    bool CanShow(TInput request, TInput later, TOutput? answer);

    /// <summary>Whether every read-only request that comes later shows the request, whatever comes between. False if in doubt.</summary>
    bool IsLasting(TInput input);

    /// <summary>Whether a read-only request that comes later can still get an answer. True if in doubt.</summary>
    /// <param name="state">The present state.</param>
    /// <param name="last">The request that led to it.</param>
    /// <param name="answer">The answer.</param>
    bool CanBecome(TState state, TInput last, TOutput answer);

    /// <summary>The approximate memory of a state, in bytes. It counts against the search budget.</summary>
    long BytesOf(TState state);
}
