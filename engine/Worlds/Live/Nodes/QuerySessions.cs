using Aurigraph.Live.Intake;
using Aurigraph.Live.Load.Queries;
using Aurigraph.Live.Network;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;

namespace Aurigraph.Live.Nodes;

/// <summary>Answers the queries of load drivers. A driver whose answers fill the buffer loses its connection.</summary>
/// <param name="queries">Asks the ledger.</param>
/// <param name="accounts">The number of accounts that exist.</param>
internal sealed class QuerySessions(AccountQueries queries, long accounts)
{
    /// <summary>Takes the payload of a <see cref="QueryFrames.Query"/>.</summary>
    /// <exception cref="FormatException">It is not valid.</exception>
    public void Take(ClientConnection connection, ReadOnlySpan<byte> payload)
    {
        (long number, long[] asked) = QueryFrames.ReadQuery(payload, accounts);
        if (queries.Ask(asked, Answer) is not null)
            Answer(null);

        void Answer(AccountReading[]? readings)
        {
            if (connection.Send(QueryFrames.Balances, QueryFrames.WriteBalances(number, readings)) == SendResult.Full)
                connection.Dispose();
        }
    }
}
