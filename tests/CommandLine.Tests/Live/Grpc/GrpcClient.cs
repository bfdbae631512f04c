using System.Net.Http;
using Aurigraph.V11;
using Grpc.Net.Client;

namespace Aurigraph.CommandLine.Tests.Live.Grpc;

/// <summary>A client that this project generates from transactions.proto alone.</summary>
internal sealed class GrpcClient : IDisposable
{
    private readonly GrpcChannel _channel;

    public GrpcClient(int port)
    {
        _channel = GrpcChannel.ForAddress($"http://127.0.0.1:{port}",
            new GrpcChannelOptions { HttpHandler = new SocketsHttpHandler { UseProxy = false }, DisposeHttpClient = true });
        Calls = new Transactions.TransactionsClient(_channel);
    }

    public Transactions.TransactionsClient Calls { get; }

    /// <summary>A time after which a call has surely hung.</summary>
    public static DateTime Deadline => DateTime.UtcNow.AddMinutes(2);

    public static SubmitRequest Transfer(ulong nonce, ulong payer = 7) =>
        new() { Transfer = new Transfer { FromAddress = payer, ToAddress = 8, Amount = 1, Nonce = nonce } };

    public void Dispose() => _channel.Dispose();
}
