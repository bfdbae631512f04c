namespace Aurigraph.Checkers.Linearizability;

/// <summary>One operation of a history, without the types of its request and answer.</summary>
/// <param name="Process">The process that invoked it. Shown to people; it does not affect the order of operations.</param>
/// <param name="Key">The object it concerns. Objects are independent of each other. Null if there is only one.</param>
/// <param name="Invoked">The position of its invocation in the history. Every event has a different
/// position; only their order matters.</param>
/// <param name="Returned">The position of its return; null if it never returned.</param>
/// <param name="Outcome">How it ended.</param>
public abstract record Operation(string Process, string? Key, long Invoked, long? Returned, OperationOutcome Outcome)
{
    /// <summary>The request as text, for example <c>write 3</c>.</summary>
    public abstract string Asked { get; }

    /// <summary>The answer as text; null unless the operation completed.</summary>
    public abstract string? Answered { get; }
}
