namespace Aurigraph.Measurement;

/// <summary>What clients of the key-value store did in the whole run, and whether it was linearizable.</summary>
public sealed record OperationFigures
{
    /// <summary>"register" or "key-value".</summary>
    public required string Model { get; init; }

    /// <summary>Number of clients.</summary>
    public required int Clients { get; init; }

    /// <summary>All operations: completed, failed and unknown.</summary>
    public required long Invoked { get; init; }

    /// <summary>Operations that were answered and took effect.</summary>
    public required long Completed { get; init; }

    /// <summary>Operations without effect: rejected ones, reads without an answer in time, and compare-and-sets that found another
    /// value.</summary>
    public required long Failed { get; init; }

    /// <summary>Writes without an answer in time. They may have taken effect.</summary>
    public required long Unknown { get; init; }

    /// <summary>Completed reads that a leader answered.</summary>
    public required long ReadsByLeaders { get; init; }

    /// <summary>Completed reads that a validator other than the leader answered.</summary>
    public required long ReadsByFollowers { get; init; }

    /// <summary>"linearizable", "not linearizable", "undecided", or "not judged".</summary>
    public required string Verdict { get; init; }

    /// <summary>The option of the command <c>linearizability</c> that raises the limit at which the check gave up; null if it reached a
    /// verdict.</summary>
    public string? LimitOption { get; init; }

    /// <summary>Whether the run fails because the verdict is undecided. A scenario can accept that.</summary>
    public bool FailsRun { get; init; }

    /// <summary>All invocations and returns in order, one per line, in the format of the command <c>linearizability</c>.</summary>
    public required string History { get; init; }
}
