using Aurigraph.Node.Ports;
using Aurigraph.V11;

namespace Aurigraph.Live.Load.Channels;

/// <summary>The requests for single transactions, in one protocol. Any answer but those described throws. Thread-safe.</summary>
internal interface ISingleCalls : IDisposable
{
    /// <summary>Submits nothing. A node finds that wrong only after it has accepted the token.</summary>
    Task GreetAsync(CancellationToken ends);

    /// <summary>Submits a transaction that was due at an instant, in nanoseconds. Returns its ID, or why it was rejected.</summary>
    Task<(string? Id, RejectionReason? Rejected)> SubmitAsync(ReadOnlyMemory<byte> transaction, long due, CancellationToken ends);

    /// <summary>Returns the status of a transaction; unspecified if the node does not know it.</summary>
    Task<TransactionState> StateOfAsync(string id, CancellationToken ends);
}
