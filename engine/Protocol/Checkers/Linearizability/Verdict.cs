namespace Aurigraph.Checkers.Linearizability;

/// <summary>Whether a history is linearizable.</summary>
public enum Verdict
{
    /// <summary>Each operation can be given a moment between invocation and return such that the model gives the same answers.</summary>
    Linearizable,

    /// <summary>No such moments exist; the search was complete.</summary>
    NotLinearizable,

    /// <summary>The search reached its budget before it found an answer.</summary>
    Undecided,
}
