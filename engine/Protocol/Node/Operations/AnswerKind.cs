namespace Aurigraph.Node.Operations;

/// <summary>The outcome of a request to the key-value store.</summary>
public enum AnswerKind
{
    /// <summary>The operation took effect between request and answer.</summary>
    Done,

    /// <summary>The validator is not the leader, and the request had no effect. Retry with the leader named in the answer.</summary>
    NotLeader,

    /// <summary>The validator knows no leader, or lost it before it could answer a read. The request had no effect. Retry with any
    /// validator.</summary>
    NoLeader,

    /// <summary>Too many requests are waiting, and the request had no effect. Retry later.</summary>
    Overloaded,

    /// <summary>The validator lost leadership after it accepted a write. The write may or may not take effect. It is safe to retry with the
    /// same number.</summary>
    LeadershipLost,
}
