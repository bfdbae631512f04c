using Aurigraph.Units;

namespace Aurigraph.Worlds.Clients.Queries;

/// <summary>An admitting node, as the clients that query it see it. Each world implements it.</summary>
public interface IQueryTarget
{
    /// <summary>The most queries in one call of <see cref="Ask"/>; at least 1.</summary>
    int QueriesMax { get; }

    /// <summary>Asks for the balances of random accounts.</summary>
    /// <param name="queries">The number of accounts.</param>
    /// <param name="answered">Runs later as an action of the clients' clock, at most once. It gets the last entry that the answer includes,
    /// or null if the node refused or could not be reached.</param>
    void Ask(int queries, Action<LogIndex?> answered);
}
