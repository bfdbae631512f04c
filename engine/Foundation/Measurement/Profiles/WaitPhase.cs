namespace Aurigraph.Measurement.Profiles;

/// <summary>A step on the way of a transaction, as in <see cref="Phases"/>, or of a query.</summary>
internal enum WaitPhase
{
    Admission,
    Batching,
    Dissemination,
    Ordering,
    Apply,

    /// <summary>Until a query has reached the ledger of its node.</summary>
    Request,

    /// <summary>From then until its answer has left the node.</summary>
    Answer,
}
