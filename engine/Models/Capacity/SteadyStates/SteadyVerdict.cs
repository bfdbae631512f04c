namespace Aurigraph.Capacity.SteadyStates;

/// <summary>An outcome and its reason.</summary>
/// <param name="Outcome">The outcome.</param>
/// <param name="Reason">Why the load was not sustained; empty when it was.</param>
public sealed record SteadyVerdict(SteadyOutcome Outcome, string Reason)
{
    /// <summary>Whether a longer window may change the outcome.</summary>
    public bool IsDoubtful { get; init; }

    /// <summary>For a load that failed: the transactions per second that the network kept up with; null if the failure does not show
    /// that.</summary>
    public double? KeptUpTps { get; init; }

    /// <summary>How long the load can last until something is full, in seconds. Null if nothing fills up, and if a node lags behind a log
    /// that is never compacted.</summary>
    public double? HoldsForSeconds { get; init; }
}

/// <summary>How a system coped with a load.</summary>
public enum SteadyOutcome
{
    /// <summary>The load is sustained and the service level holds.</summary>
    Sustained,

    /// <summary>Transactions were refused, or arrived faster than they became final.</summary>
    Overloaded,

    /// <summary>The load can only last until something that fills slowly is full, or a node falls behind without end.</summary>
    Filling,

    /// <summary>The system keeps up with the load but misses the service level.</summary>
    MissesServiceLevel,

    /// <summary>Only a longer window can decide.</summary>
    Unsettled,

    /// <summary>Nothing has failed, but the window had too few rare calls or bursts to show that the limits hold.</summary>
    Undecided,
}
