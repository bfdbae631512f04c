using Aurigraph.Live.Network;
using Aurigraph.Units;

namespace Aurigraph.Live.Load.Queries;

/// <summary>Carries queries to one node, in one protocol. It connects again by itself after the node was lost. Thread-safe.</summary>
internal interface IQueryChannel : IAsyncDisposable
{
    /// <summary>Connects for the first time.</summary>
    /// <exception cref="ConnectionException">The node cannot be reached, or is too old to answer queries in this protocol.</exception>
    Task ConnectAsync(CancellationToken cancellation);

    /// <summary>Sends one request. The caller bounds how many are open.</summary>
    /// <returns>The last entry that the answer includes; null if the node refused or was lost.</returns>
    Task<LogIndex?> AskAsync(long[] accounts);
}
