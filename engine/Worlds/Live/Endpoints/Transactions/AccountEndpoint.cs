using System.Globalization;
using System.Text.Json.Nodes;
using Aurigraph.Live.Endpoints.Replies;
using Aurigraph.Live.Endpoints.Serving;
using Aurigraph.Node.Ledger;
using Microsoft.AspNetCore.Http;

namespace Aurigraph.Live.Endpoints.Transactions;

/// <summary>Returns the balance and the last nonce of an account, unless this node is cut off or behind.</summary>
internal sealed class AccountEndpoint(EndpointContext context)
{
    /// <summary>Requests stay at a stalled ledger after their clients have given up, so the limit on connections is no bound.</summary>
    private const int WaitingMax = 1_000;

    private int _waiting;

    public static void Map(RouteTable routes, EndpointContext context) =>
        routes.MapGet("/api/v11/accounts/{id}", new AccountEndpoint(context).SendAsync);

    private static RequestRefusedException Unavailable(string error) =>
        new(new Refusal(StatusCodes.Status503ServiceUnavailable, error, "ask again later, or ask another node"));

    private async Task SendAsync(HttpContext http)
    {
        long account = AccountOf((string)http.Request.RouteValues["id"]!);
        AccountReading reading;
        try
        {
            reading = await AskLedgerAsync(account)
                .WaitAsync(context.Settings.SubmissionTimeout, context.Settings.Clock, http.RequestAborted).ConfigureAwait(false)
                ?? throw Unavailable("the node is starting, or is loading a snapshot");
        }
        catch (TimeoutException)
        {
            throw Unavailable("the ledger of the node did not answer in time");
        }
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

    private Task<AccountReading?> AskLedgerAsync(long account)
    {
        if (context.View.Accounts is not { } read)
            throw new RequestRefusedException(new Refusal(StatusCodes.Status421MisdirectedRequest,
                "this node executes no transactions, so it keeps no accounts", "a validator or a business node"));
        if (context.View.Read().Outdated is { } reason)
            throw Unavailable(reason);
        if (Interlocked.Increment(ref _waiting) > WaitingMax)
        {
            Interlocked.Decrement(ref _waiting);
            throw Unavailable("too many requests wait for the ledger of the node");
        }
        TaskCompletionSource<AccountReading?> answer = new(TaskCreationOptions.RunContinuationsAsynchronously);
        read(account, reading =>
        {
            Interlocked.Decrement(ref _waiting);
            answer.SetResult(reading);
        });
        return answer.Task;
    }
}
