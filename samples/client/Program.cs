// Sends three batches to a node, and prints what becomes of them. For a network with `crypto.scheme: none`.
// They ask for more than account 1 has, so the last transfers are final but uncovered.
// Arguments: the gRPC address of an admitting node, and the token if it has one.
using System.Buffers.Binary;
using Aurigraph.V11;
using Google.Protobuf;
using Grpc.Core;
using Grpc.Net.Client;

const int TransactionBytes = 250; // `transaction_bytes` of /api/v11/info
const int PerBatch = 200;         // A message has at most 64,000 bytes.

using var channel = GrpcChannel.ForAddress(args.ElementAtOrDefault(0) ?? "http://127.0.0.1:9500");
Metadata headers = args is [_, var token] ? [new("authorization", $"Bearer {token}")] : [];
using AsyncDuplexStreamingCall<Batch, BatchResults> call = new Transactions.TransactionsClient(channel).SubmitBatches(headers);
try
{
    // Read while sending: a node takes no more batches from a client that leaves its results unread.
    await Task.WhenAll(SendAsync(call.RequestStream), PrintAsync(call.ResponseStream));
    return 0;
}
catch (RpcException failure)
{
    await Console.Error.WriteLineAsync($"{failure.StatusCode}: {failure.Status.Detail}");
    return 1;
}

static async Task SendAsync(IClientStreamWriter<Batch> batches)
{
    long nonce = DateTime.UtcNow.Ticks;
    for (int batch = 0; batch < 3; batch++)
    {
        byte[] transfers = new byte[PerBatch * TransactionBytes];
        for (int i = 0; i < PerBatch; i++)
            Write(transfers.AsSpan(i * TransactionBytes), payer: 1, payee: 2, amount: 2_000, nonce++);
        await batches.WriteAsync(new Batch { Transactions = ByteString.CopyFrom(transfers) });
    }
    await batches.CompleteAsync();
}

static void Write(Span<byte> transfer, long payer, long payee, long amount, long nonce)
{
    BinaryPrimitives.WriteInt64LittleEndian(transfer, payer);
    BinaryPrimitives.WriteInt64LittleEndian(transfer[8..], payee);
    BinaryPrimitives.WriteInt64LittleEndian(transfer[16..], amount);
    BinaryPrimitives.WriteInt64LittleEndian(transfer[24..], nonce);
}

static async Task PrintAsync(IAsyncStreamReader<BatchResults> answers)
{
    await foreach (BatchResult result in answers.ReadAllAsync().SelectMany(message => message.Results))
    {
        string news = result.ResultCase switch
        {
            BatchResult.ResultOneofCase.Refused => $"refused: {result.Refused.Error}; expected {result.Refused.Expected}",
            BatchResult.ResultOneofCase.Finalized => "final",
            _ => $"{result.Executed?.Outcome}",
        };
        Console.WriteLine($"batch {result.Batch}, {result.Count} transfers from number {result.First}: {news}");
    }
}
