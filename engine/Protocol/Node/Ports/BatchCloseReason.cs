namespace Aurigraph.Node.Ports;

/// <summary>The limit that closed a batch.</summary>
public enum BatchCloseReason
{
    /// <summary>The number of transactions.</summary>
    Transactions,

    /// <summary>The size in bytes.</summary>
    Bytes,

    /// <summary>The age of the first transaction.</summary>
    Delay,

    /// <summary>No limit: the number of unfinished batches allowed another one, and it took all waiting transactions.</summary>
    Waiting,
}
