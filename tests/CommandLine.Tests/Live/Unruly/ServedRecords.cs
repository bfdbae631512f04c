using System.Collections.Concurrent;
using System.Net.Http;
using System.Net.Sockets;
using Aurigraph.Applications.Records;
using Aurigraph.CommandLine.Tests.Live.Grpc;
using Aurigraph.Live.Endpoints;
using Aurigraph.Live.Intake;
using Aurigraph.Live.Tests.Endpoints;
using Aurigraph.Live.Time;
using Aurigraph.Node.Intake;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Records;
using Aurigraph.Node.Transactions;
using Aurigraph.Units;
using Aurigraph.Worlds.Intake;
using Aurigraph.Worlds.Load;

namespace Aurigraph.CommandLine.Tests.Live.Unruly;

/// <summary>The endpoints of a node whose records the test sets, with well-behaved clients and any number of raw connections.</summary>
internal sealed class ServedRecords : IAsyncDisposable
{
    public const int LargestBytes = RecordLimits.ValueBytesCeiling;

    private readonly List<RawConnection> _raw = [];
    private readonly ConcurrentQueue<Exception> _failures = [];
    private NodeEndpoints _endpoints = null!;

    private ServedRecords(long memory) => Memory = new ConnectionMemory(memory);

    public ConnectionMemory Memory { get; }

    public ConcurrentDictionary<string, byte[]> Records { get; } = [];

    public HttpClient Http { get; } = new(new SocketsHttpHandler { UseProxy = false }) { Timeout = Stuck.After };

    public GrpcClient Grpc { get; private set; } = null!;

    public static async Task<ServedRecords> StartAsync(long memory, EndpointSettings? settings = null, CallMemory? calls = null)
    {
        ServedRecords served = new(memory);
        var self = NodeId.Business(1);
        AdmissionGate gate = new(self, 1_000_000, Duration.FromSeconds(1_000), new SubmitterProbe());
        FakeNodeView view = new(self)
        {
            Connections = served.Memory,
            Entrance = new NodeEntrance(self, gate, _ => { }, () => true, MonotonicClock.Instance)
                { Calls = calls ?? CallMemory.Unlimited() },
            Accounts = new AccountQueries(ReadAccounts, () => null) { ReadRecord = served.ReadRecord },
        };
        view.Identity = view.Identity with { Calls = new CallRules(1_000, 0, 64_000) { Kinds = 1, Records = new(LargestBytes, 1) } };
        served._endpoints = await NodeEndpoints.StartAsync(
            view, PatientSettings.Of(settings) with { GrpcPort = 0, Failed = served._failures.Enqueue });
        served.Http.BaseAddress = served._endpoints.Address;
        served.Grpc = new GrpcClient(served._endpoints.GrpcPort!.Value);
        return served;
    }

    public static string PathOf(string key) => $"/api/v11/records?key={Uri.EscapeDataString(key)}";

    public static async Task UntilAsync(Func<bool> condition, string what)
    {
        using CancellationTokenSource deadline = new(Stuck.After);
        while (!condition())
        {
            Assert.False(deadline.IsCancellationRequested, $"This did not happen: {what}");
            await Task.Delay(5, CancellationToken.None);
        }
    }

    /// <summary>Opens a connection of HTTP/1.1, and sends text on it.</summary>
    public async Task<RawConnection> SendAsync(string text)
    {
        RawConnection connection = await OpenAsync(_endpoints.Port);
        await UnlessClosedAsync(() => connection.SendAsync(text));
        return connection;
    }

    /// <summary>Opens a connection of HTTP/2 that takes one window of each reply, and makes the same call several times.</summary>
    public async Task<RawConnection> CallAsync(
        string method, byte[] body, bool isComplete, int calls = 1, int paddingBytes = 0, int window = 65_535)
    {
        RawConnection connection = await OpenAsync(_endpoints.GrpcPort!.Value);
        await UnlessClosedAsync(async () =>
        {
            await connection.BeginGrpcAsync(window);
            for (int call = 0; call < calls; call++)
                await connection.CallAsync(method, body, isComplete, paddingBytes);
        });
        return connection;
    }

    /// <summary>Also checks that no request has failed inside the node, and that all memory is given back.</summary>
    public async ValueTask DisposeAsync()
    {
        _raw.ForEach(connection => connection.Dispose());
        Http.Dispose();
        Grpc.Dispose();
        await _endpoints.DisposeAsync();
        Assert.Empty(_failures);
        await UntilAsync(() => Memory.Held == 0, "all memory is given back");
    }

    private static void ReadAccounts(long[] accounts, Action<AccountReading[]?> answer) =>
        answer(Array.ConvertAll(accounts, account => new AccountReading(account, null, new LogIndex(20))));

    /// <summary>The node may close a rude client at any time.</summary>
    private static async Task UnlessClosedAsync(Func<Task> send)
    {
        Exception? failure = await Record.ExceptionAsync(send);
        Assert.True(failure is null or SocketException, $"{failure}");
    }

    /// <summary>Like a store, it returns a new copy each time.</summary>
    private void ReadRecord(string key, Action<RecordReading?> answer) =>
        answer(new RecordReading(Records.TryGetValue(key, out byte[]? value) ? value.ToArray() : default(ReadOnlyMemory<byte>?), new(20)));

    private async Task<RawConnection> OpenAsync(int port)
    {
        _raw.Add(await RawConnection.OpenAsync(port));
        return _raw[^1];
    }
}
