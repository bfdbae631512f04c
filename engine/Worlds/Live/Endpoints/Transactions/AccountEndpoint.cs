using System.Globalization;
using System.Text.Json.Nodes;
using Aurigraph.Live.Endpoints.Connections;
using Aurigraph.Live.Endpoints.Replies;
using Aurigraph.Live.Endpoints.Serving;
using Aurigraph.Live.Intake;
using Aurigraph.Node.Ledger;
using Microsoft.AspNetCore.Http;

namespace Aurigraph.Live.Endpoints.Transactions;

/// <summary>Returns the balance and the last nonce of an account, unless this node is cut off or behind.</summary>
internal sealed class AccountEndpoint(EndpointContext context)
{
    /// <summary>The number of an account in the query, and its reading; an estimate.</summary>
    private const int AccountBytes = 48;

    public static void Map(RouteTable routes, EndpointContext context) =>
        routes.MapGet("/api/v11/accounts/{id}", new AccountEndpoint(context).SendAsync);

    /// <summary>Asks the ledger for accounts that exist, for HTTP and for gRPC.</summary>
    /// <exception cref="RequestRefusedException">The node keeps no accounts, or cannot show them now.</exception>
    public static async Task<AccountReading[]> ReadAsync(EndpointContext node, long[] accounts, CancellationToken aborted)
    {
        AccountQueries ledger = LedgerQuestions.LedgerOf(node);
        try
        {
            return await AskAsync(node.Gate, ledger, accounts)
                .WaitAsync(node.Settings.SubmissionTimeout, node.Settings.Clock, aborted).ConfigureAwait(false);
        }
        catch (TimeoutException)
        {
            throw LedgerQuestions.Unavailable(LedgerQuestions.Late);
        }
    }

    /// <summary>A query stays at the ledger after its request has given up, so it does not count for a connection.</summary>
    private static async Task<AccountReading[]> AskAsync(ConnectionGate gate, AccountQueries ledger, long[] accounts)
    {
        gate.Add(accounts.Length * AccountBytes);
        try
        {
            return await LedgerQuestions.AnswerAsync<AccountReading[]>(answer => ledger.Ask(accounts, answer)).ConfigureAwait(false);
        }
        finally
        {
            gate.Add(-accounts.Length * AccountBytes);
        }
    }

    private async Task SendAsync(HttpContext http)
    {
        long account = AccountOf((string)http.Request.RouteValues["id"]!);
        AccountReading reading = (await ReadAsync(context, [account], http.RequestAborted).ConfigureAwait(false))[0];
        JsonObject reply = new JsonObject { ["address"] = account.ToString(CultureInfo.InvariantCulture), ["balance"] = reading.Balance }
            .WithKnown("lastNonce", reading.LastNonce?.ToString(CultureInfo.InvariantCulture))
            .WithKnown("lastApplied", reading.Applied.Value);
        await JsonReply.SendAsync(http, StatusCodes.Status200OK, reply).ConfigureAwait(false);
    }

    private long AccountOf(string text)
    {
        string expected = $"a whole number from 0 to {context.View.Identity.Accounts - 1}";
        if (!long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out long account))
            throw TransactionBytes.Wrong("id", "this is not the number of an account", expected);
        return account < context.View.Identity.Accounts ? account
            : throw new RequestRefusedException(new Refusal(StatusCodes.Status404NotFound, "there is no such account", expected, "id"));
    }
}
