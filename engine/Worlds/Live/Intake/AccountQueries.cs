using Aurigraph.Experiment;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Records;

namespace Aurigraph.Live.Intake;

/// <summary>Passes the queries of clients to the ledger, unless the node is cut off or behind, or too many wait. Requests stay at a stalled
/// ledger after their clients have given up, so the limit on connections is no bound. Thread-safe.</summary>
/// <param name="read">Reads accounts as <see cref="Aurigraph.Node.NodeEntry.ReadAccounts"/> does.</param>
/// <param name="outdated">Says why the ledger must not be shown as current; null if it may.</param>
public sealed class AccountQueries(Action<long[], Action<AccountReading[]?>> read, Func<string?> outdated)
{
    private int _waiting;

    /// <summary>Reads a record as <see cref="Aurigraph.Node.NodeEntry.ReadRecord"/> does; null if the ledger has no records.</summary>
    public Action<string, Action<RecordReading?>>? ReadRecord { get; init; }

    /// <summary>Asks the ledger for accounts.</summary>
    /// <param name="accounts">From 1 to <see cref="QueryTraffic.AccountsMax"/> accounts that exist.</param>
    /// <param name="answer">Gets a reading for each, or null if the node has no balances now. Must not block.</param>
    /// <returns>Why the request is refused, so that no answer follows; null if it is taken.</returns>
    public string? Ask(long[] accounts, Action<AccountReading[]?> answer) => Pass(answered => read(accounts, answered), answer);

    /// <summary>The same for the record with a valid key. It needs <see cref="ReadRecord"/>.</summary>
    public string? AskForRecord(string key, Action<RecordReading?> answer) => Pass(answered => ReadRecord!(key, answered), answer);

    private string? Pass<T>(Action<Action<T>> ask, Action<T> answer)
    {
        if (outdated() is { } reason)
            return reason;
        if (Interlocked.Increment(ref _waiting) > QueryTraffic.WaitingMax)
        {
            Interlocked.Decrement(ref _waiting);
            return "too many requests wait for the ledger of the node";
        }
        ask(reading =>
        {
            Interlocked.Decrement(ref _waiting);
            answer(reading);
        });
        return null;
    }
}
