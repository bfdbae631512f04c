using Aurigraph.Live.Endpoints.Replies;
using Aurigraph.Live.Intake;
using Microsoft.AspNetCore.Http;

namespace Aurigraph.Live.Endpoints.Transactions;

/// <summary>Waits for the ledger's answer to a query, for HTTP and for gRPC.</summary>
internal static class LedgerQuestions
{
    /// <summary>The error of a query that has run out of time.</summary>
    public const string Late = "the ledger of the node did not answer in time";

    /// <summary>Returns the way to the node's ledger.</summary>
    /// <exception cref="RequestRefusedException">The node keeps no state.</exception>
    public static AccountQueries LedgerOf(EndpointContext node) => node.View.Accounts ?? throw new RequestRefusedException(new Refusal(
        StatusCodes.Status421MisdirectedRequest,
        "this node executes no transactions, so it keeps no accounts or records", "a validator or a business node"));

    /// <summary>Asks the ledger, and waits without a time limit.</summary>
    /// <param name="ask">Passes on the query with its callback, and returns why that was refused, or null.</param>
    /// <exception cref="RequestRefusedException">The node cannot show its state now.</exception>
    public static async Task<T> AnswerAsync<T>(Func<Action<T?>, string?> ask)
        where T : class
    {
        TaskCompletionSource<T?> answer = new(TaskCreationOptions.RunContinuationsAsynchronously);
        if (ask(answer.SetResult) is { } reason)
            throw Unavailable(reason);
        return await answer.Task.ConfigureAwait(false) ?? throw Unavailable("the node is starting, or is loading a snapshot");
    }

    /// <summary>The refusal of a query that may succeed later.</summary>
    public static RequestRefusedException Unavailable(string error) =>
        new(new Refusal(StatusCodes.Status503ServiceUnavailable, error, "ask again later, or ask another node"));
}
