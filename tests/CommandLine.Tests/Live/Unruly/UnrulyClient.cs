using System.Net.Sockets;
using Aurigraph.CommandLine.Tests.Hosting;
using Aurigraph.V11;
using Google.Protobuf;

namespace Aurigraph.CommandLine.Tests.Live.Unruly;

/// <summary>Again and again, connects to a node, asks for something at random, and then reads, trickles, stalls or breaks off.</summary>
/// <param name="seed">Decides what it does.</param>
/// <param name="nodes">The ports of the nodes.</param>
internal sealed class UnrulyClient(int seed, IReadOnlyList<NodePorts> nodes)
{
    private static readonly string[] OtherPaths =
        ["/q/metrics", "/q/health", "/api/v11/info", "/api/v11/stats", "/api/v11/consensus/nodes", "/api/v11/transactions.proto"];

    private readonly Random _random = new(seed);

    /// <summary>Returns the number of its connections.</summary>
    public async Task<int> RunAsync(CancellationToken stop)
    {
        int visits = 0;
        for (; !stop.IsCancellationRequested; visits++)
        {
            using var visit = CancellationTokenSource.CreateLinkedTokenSource(stop);
            // Most visits are short, and a few outlast the node's patience.
            visit.CancelAfter(TimeSpan.FromSeconds(0.2 * Math.Pow(400, Math.Pow(_random.NextDouble(), 2))));
            try
            {
                await VisitAsync(nodes[_random.Next(nodes.Count)], visit.Token);
            }
            catch (Exception e) when (e is SocketException or OperationCanceledException)
            {
                // The node has closed the connection, or the client has broken it off.
                await Task.Delay(_random.Next(1_000), stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        }
        return visits;
    }

    private string Key() =>
        _random.Next(4) == 0 ? Shelf.Small(_random.Next(Shelf.SmallCount)) : Shelf.Large(_random.Next(Shelf.LargeCount));

    private async Task VisitAsync(NodePorts node, CancellationToken stop)
    {
        bool isGrpc = node.Grpc is not null && _random.Next(3) > 0;
        using RawConnection connection = await RawConnection.OpenAsync(isGrpc ? node.Grpc!.Value : node.Http, stop);
        if (_random.Next(2) == 0)
            connection.EndAbruptly();
        await (isGrpc ? CallAsync(connection, stop) : connection.SendAsync(Requests(), stop));
        switch (_random.Next(4))
        {
            case 0:
                await connection.ReadAsync(long.MaxValue, stop);
                break;
            case 1:
                for (int bytes = 1 << _random.Next(8, 17); await connection.ReadAsync(bytes, stop) == bytes;)
                    await Task.Delay(100, stop);
                break;
            default:
                await connection.ReadAsync(_random.Next(2) * _random.Next(300_000), stop);
                await Task.Delay(Timeout.Infinite, stop);
                break;
        }
    }

    private string Requests() => _random.Next(8) switch
    {
        0 => $"GET /q/health HTTP/1.1\r\nHost: node\r\nX: {new string('x', 15_000)}\r\n",
        1 => "POST /api/v11/transactions HTTP/1.1\r\nHost: node\r\nContent-Type: application/json\r\nContent-Length: 64000\r\n\r\n"
            + new string(' ', _random.Next(64_000)),
        2 => string.Concat(_random.GetItems(OtherPaths, 200).Select(RawConnection.Get)),
        _ => string.Concat(Enumerable.Range(0, _random.Next(1, 4)).Select(_ => RawConnection.Get(ServedRecords.PathOf(Key())))),
    };

    private async Task CallAsync(RawConnection connection, CancellationToken stop)
    {
        await connection.BeginGrpcAsync(window: _random.GetItems([0, 65_535, 1 << 30], 1)[0], stop);
        int habit = _random.Next(8);
        for (int calls = (int)Math.Pow(101, _random.NextDouble()); calls > 0; calls--)
        {
            (string method, byte[] body, bool isComplete) = habit switch
            {
                0 => ("GetAccounts", RawConnection.Framed(new AccountsRequest { Addresses = { new ulong[1_000] } }), true),
                1 => (_random.GetItems(["GetStatus", "Submit", "SubmitBatches"], 1)[0], Hoarding.UnfinishedMessage, false),
                2 => ("SubmitBatches", RawConnection.Framed(new Batch { Transactions = ByteString.CopyFrom(new byte[60_000]) }), false),
                _ => ("GetRecord", RawConnection.Framed(new RecordRequest { Key = Key() }), true),
            };
            await connection.CallAsync(method, body, isComplete, stop: stop);
        }
    }
}
