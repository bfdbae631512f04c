namespace Aurigraph.Checkers.Linearizability.Histories;

/// <summary>What a line of a history says about an operation.</summary>
public enum EventType
{
    /// <summary>It was invoked.</summary>
    Invoke,

    /// <summary>It took place.</summary>
    Ok,

    /// <summary>It did not take place.</summary>
    Fail,

    /// <summary>It is unknown whether it took place or still will.</summary>
    Info,
}
