using Aurigraph.Experiment;
using Aurigraph.Live.Endpoints;
using Aurigraph.Live.Endpoints.Replies;
using Aurigraph.Live.Endpoints.Transactions;
using Aurigraph.Node.Ledger;
using Aurigraph.V11;
using Microsoft.AspNetCore.Http;

namespace Aurigraph.Live.Grpc;

/// <summary>Answers <c>GetAccounts</c>.</summary>
internal static class AccountsCall
{
    private const string Field = "addresses";

    /// <summary>Reads the accounts of a request.</summary>
    /// <exception cref="RequestRefusedException">The request is wrong, or the node cannot show its accounts.</exception>
    public static async Task<AccountsReply> AnswerAsync(EndpointContext node, AccountsRequest request, CancellationToken aborted)
    {
        long[] accounts = AccountsOf(request, node.View.Identity.Accounts);
        AccountReading[] readings = await AccountEndpoint.ReadAsync(node, accounts, aborted).ConfigureAwait(false);
        AccountsReply reply = new() { LastApplied = (ulong)readings[0].Applied.Value, Accounts = { Capacity = readings.Length } };
        foreach (AccountReading reading in readings)
        {
            AccountState state = new() { Balance = reading.Balance };
            if (reading.LastNonce is { } nonce)
                state.LastNonce = nonce;
            reply.Accounts.Add(state);
        }
        return reply;
    }

    private static long[] AccountsOf(AccountsRequest request, long existing)
    {
        if (request.Addresses.Count is 0 or > QueryTraffic.AccountsMax)
            throw TransactionBytes.Wrong(Field, $"the call names {request.Addresses.Count} accounts", $"1 to {QueryTraffic.AccountsMax}");
        return [.. request.Addresses.Select(address => address < (ulong)existing ? (long)address : throw new RequestRefusedException(
            new(StatusCodes.Status404NotFound, $"there is no account {address}", $"a whole number from 0 to {existing - 1}", Field)))];
    }
}
