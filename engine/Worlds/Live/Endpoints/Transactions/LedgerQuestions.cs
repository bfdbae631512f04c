using Aurigraph.Live.Endpoints.Replies;
using Aurigraph.Live.Intake;
using Microsoft.AspNetCore.Http;

namespace Aurigraph.Live.Endpoints.Transactions;

/// <summary>Waits for the ledger's answer to a query, for HTTP and for gRPC.</summary>
internal static class LedgerQuestions
{
    /// <summary>Asks the ledger.</summary>
    /// <param name="node">The node.</param>
    /// <param name="ask">Passes on the query with its callback, and returns why that was refused, or null.</param>
    /// <param name="aborted">Ends the wait.</param>
    /// <exception cref="RequestRefusedException">The node keeps no state, or cannot show it now.</exception>
    public static async Task<T> AskAsync<T>(EndpointContext node, Func<AccountQueries, Action<T?>, string?> ask, CancellationToken aborted)
        where T : class
    {
        if (node.View.Accounts is not { } queries)
            throw new RequestRefusedException(new Refusal(StatusCodes.Status421MisdirectedRequest,
                "this node executes no transactions, so it keeps no accounts or records", "a validator or a business node"));
        TaskCompletionSource<T?> answer = new(TaskCreationOptions.RunContinuationsAsynchronously);
        if (ask(queries, answer.SetResult) is { } reason)
            throw Unavailable(reason);
        try
        {
            return await answer.Task.WaitAsync(node.Settings.SubmissionTimeout, node.Settings.Clock, aborted).ConfigureAwait(false)
                ?? throw Unavailable("the node is starting, or is loading a snapshot");
        }
        catch (TimeoutException)
        {
            throw Unavailable("the ledger of the node did not answer in time");
        }
    }

    private static RequestRefusedException Unavailable(string error) =>
        new(new Refusal(StatusCodes.Status503ServiceUnavailable, error, "ask again later, or ask another node"));
}
