using Aurigraph.Experiment;
using Aurigraph.Node.Ledger;

namespace Aurigraph.Live.Intake;

/// <summary>Passes the queries of clients to the ledger, unless the node is cut off or behind, or too many wait. Requests stay at a stalled
/// ledger after their clients have given up, so the limit on connections is no bound. Thread-safe.</summary>
/// <param name="read">Reads accounts as <see cref="Aurigraph.Node.NodeEntry.ReadAccounts"/> does.</param>
/// <param name="outdated">Says why the ledger must not be shown as current; null if it may.</param>
public sealed class AccountQueries(Action<long[], Action<AccountReading[]?>> read, Func<string?> outdated)
{
    private int _waiting;

    /// <summary>Asks the ledger for accounts.</summary>
    /// <param name="accounts">From 1 to <see cref="QueryTraffic.AccountsMax"/> accounts that exist.</param>
    /// <param name="answer">Gets a reading for each, or null if the node has no balances now. Must not block.</param>
    /// <returns>Why the request is refused, so that no answer follows; null if it is taken.</returns>
    public string? Ask(long[] accounts, Action<AccountReading[]?> answer)
    {
        if (outdated() is { } reason)
            return reason;
        if (Interlocked.Increment(ref _waiting) > QueryTraffic.WaitingMax)
        {
            Interlocked.Decrement(ref _waiting);
            return "too many requests wait for the ledger of the node";
        }
        read(accounts, readings =>
        {
            Interlocked.Decrement(ref _waiting);
            answer(readings);
        });
        return null;
    }
}
