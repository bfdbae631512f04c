namespace Aurigraph.Consensus.Reads;

/// <summary>The outcome of a request to read.</summary>
public enum ReadOutcome
{
    /// <summary>The answer comes with a later output, unless leadership or a message is lost.</summary>
    Accepted,

    /// <summary>No leader is known. Ask again when one is.</summary>
    NoLeader,

    /// <summary>Too many reads are waiting. Ask again when some were answered.</summary>
    TooManyReads,
}
