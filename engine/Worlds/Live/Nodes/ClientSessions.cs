using Aurigraph.Live.Load;
using Aurigraph.Live.Load.Queries;
using Aurigraph.Live.Logging;
using Aurigraph.Live.Network;
using Aurigraph.Live.Time;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Intake;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Transactions;
using Aurigraph.Worlds.Load;
using Microsoft.Extensions.Logging;

namespace Aurigraph.Live.Nodes;

/// <summary>Passes submissions of load drivers to the node, and tells the driver when transactions are final or rejected. If the answers
/// fill the buffer, the driver has fallen behind and its connection is closed, because no answer may be lost on an open
/// connection.</summary>
/// <param name="submit">Gives transactions to the node; null if it admits none.</param>
/// <param name="transactionSize">The size of a plain transfer with its signature, in bytes.</param>
/// <param name="log">Gets the reasons for closing a connection.</param>
internal sealed class ClientSessions(Action<TransactionGroup>? submit, int transactionSize, ILogger log) : IClientArrivals
{
    /// <summary>Decides about offers; null to grant them all.</summary>
    public AdmissionGate? Gate { get; init; }

    /// <inheritdoc cref="Endpoints.EndpointSettings.TrustsDueTimes"/>
    public bool TrustsDueTimes { get; init; }

    /// <summary>The calls that the node takes.</summary>
    public CallRules Calls { get; init; } = CallRules.None;

    /// <summary>Takes a request of the key-value store; null if the node serves none.</summary>
    public Action<ClientConnection, ReadOnlyMemory<byte>>? Operate { get; init; }

    /// <summary>Takes queries of balances; null if the node answers none.</summary>
    public QuerySessions? Queries { get; init; }

    /// <inheritdoc/>
    public void Opened(ClientConnection connection) => connection.State = new Promises();

    /// <inheritdoc/>
    public void Arrived(ClientConnection connection, in ClientFrame frame)
    {
        try
        {
            if (frame.Type == ClientFrames.Operate && Operate is not null)
                Operate(connection, frame.Payload);
            else if (submit is null)
                throw new FormatException("This node admits no transactions; see `workload.submitTo`.");
            else if (frame.Type == ClientFrames.Submit)
                submit(ReadSubmission(connection, frame.Payload));
            else if (frame.Type == QueryFrames.Query && Queries is not null)
                Queries.Take(connection, frame.Payload.Span);
            else if (frame.Type == ClientFrames.Offer)
                OnOffer(connection, ClientFrames.ReadCount(frame.Payload.Span));
            else
                throw new FormatException($"A frame of type {frame.Type} arrived; a submission was expected.");
            frame.Delivered();
        }
        catch (FormatException problem)
        {
            log.Warn($"the connection to the driver at {connection.Remote} is closed: {problem.Message}");
            connection.Dispose();
        }
    }

    /// <inheritdoc/>
    public void Drained(ClientConnection connection)
    {
    }

    /// <inheritdoc/>
    public void Closed(ClientConnection connection, string? why)
    {
    }

    private static void Answer(ClientConnection connection, byte type, byte[] payload)
    {
        if (connection.Send(type, payload) == SendResult.Full)
            connection.Dispose();
    }

    private TransactionGroup ReadSubmission(ClientConnection connection, ReadOnlyMemory<byte> payload)
    {
        (long number, long[] scheduled, ReadOnlyMemory<byte> content) = ClientFrames.ReadSubmit(payload, transactionSize);
        // The monotonic clock of a driver on another machine says nothing here.
        if (!TrustsDueTimes)
            Array.Fill(scheduled, MonotonicClock.Instance.Now.Nanoseconds);
        TransactionShape[] shapes = CheckForCalls(content.Span) ? TransactionShape.AllOf(content, transactionSize) : [];
        var promises = (Promises)connection.State!;
        promises.Transactions = Math.Max(0, promises.Transactions - scheduled.Length);
        BodyPool.ReturnAllBut(payload, content.Length);
        return new TransactionGroup(scheduled, content, new Session(connection, number)) { Shapes = shapes };
    }

    private void OnOffer(ClientConnection connection, int count)
    {
        var promises = (Promises)connection.State!;
        int granted = Gate?.Grant(count, promises.Transactions, MonotonicClock.Instance.Now) ?? count;
        promises.Transactions += granted;
        Answer(connection, ClientFrames.Grant, ClientFrames.WriteCount(granted));
    }

    /// <summary>Checks transactions, and returns whether any is a call. No driver makes deployments, and only the endpoints check whether
    /// the network can take one.</summary>
    private bool CheckForCalls(ReadOnlySpan<byte> transactions)
    {
        bool hasCalls = false;
        foreach (Range range in new TransactionRanges(transactions, transactionSize))
        {
            ReadOnlySpan<byte> transaction = transactions[range];
            if (ContractDeployment.IsMarked(transaction))
                throw new FormatException("A submission holds the deployment of a contract; send that over HTTP or gRPC.");
            if (!Call.IsMarked(transaction))
                continue;
            if (Calls.FaultOf(transaction, checksDigest: false) is var (error, expected))
                throw new FormatException($"A submission is refused because {error}; expected {expected}.");
            hasCalls = true;
        }
        return hasCalls;
    }

    /// <summary>What was granted to one driver and has not arrived yet. Other clients may take that room meanwhile, so a driver that never
    /// sends holds nobody up.</summary>
    private sealed class Promises
    {
        public long Transactions { get; set; }
    }

    /// <summary>One submission of a driver.</summary>
    private sealed class Session(ClientConnection connection, long number) : ISubmitter
    {
        public void OnFinal(int first, int count)
        {
            byte[] range = new byte[ClientFrames.RangeSize];
            ClientFrames.WriteRange(range, number, first, count);
            Answer(connection, ClientFrames.Final, range);
        }

        public void OnRejected(int first, int count, RejectionReason reason)
        {
            byte[] range = new byte[1 + ClientFrames.RangeSize];
            range[0] = (byte)reason;
            ClientFrames.WriteRange(range.AsSpan(1), number, first, count);
            Answer(connection, ClientFrames.Rejected, range);
        }
    }
}
