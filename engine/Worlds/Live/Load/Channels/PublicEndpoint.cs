using System.Net.Http;
using System.Text.Json;
using System.Text.Json.Nodes;
using Aurigraph.Experiment;
using Aurigraph.Live.Network;
using Aurigraph.Live.Nodes;
using Aurigraph.Live.Time;
using Aurigraph.Node.Ports;
using Aurigraph.Units;
using Grpc.Core;
using Grpc.Net.Client;

namespace Aurigraph.Live.Load.Channels;

/// <summary>Where a node serves a public protocol, and what its clients must bring.</summary>
/// <param name="experiment">The scenario.</param>
/// <param name="node">The node.</param>
/// <param name="http">Its HTTP port. The node says there which port it has for gRPC.</param>
/// <param name="token">The token of the network; null for none.</param>
/// <param name="security">Checks the node's certificate; null without TLS.</param>
/// <param name="peakTps">The highest rate that the driver sends to this node, in transactions per second.</param>
internal sealed class PublicEndpoint(
    ExperimentDefinition experiment, NodeId node, NodeAddress http, string? token, NetworkSecurity? security, double peakTps)
{
    /// <summary>The shortest of so many requests is the round trip. The others may have waited for a core or for the compiler.</summary>
    private const int RoundTripSamples = 8;

    /// <summary>How long the first requests to a node may take together.</summary>
    public static readonly TimeSpan ConnectTimeout = TimeSpan.FromSeconds(30);

    public ExperimentDefinition Experiment => experiment;

    /// <summary>The size of a transaction with its signature, in bytes.</summary>
    public int Size { get; } = (int)experiment.TransferBytes;

    /// <summary>Whether an exception says that the node cannot be reached, or does not answer as a node does.</summary>
    public static bool IsFailure(Exception problem) => problem
        is HttpRequestException or RpcException or IOException or JsonException or OperationCanceledException or ConnectionException;

    /// <summary>Says in a few words what has failed.</summary>
    public static string CauseOf(Exception failure) =>
        failure is RpcException { InnerException: null } call ? call.Status.Detail : failure.GetBaseException().Message;

    /// <summary>Reads the <c>reason</c> of a refusal; null if the transaction itself was not judged.</summary>
    public static RejectionReason? ReasonOf(string? word) => Enum.TryParse(word, ignoreCase: true, out RejectionReason read) ? read : null;

    /// <inheritdoc cref="OpenChannel"/>
    public async Task OpenAsync(IChannelEvents events, CancellationToken cancellation)
    {
        using var patience = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        patience.CancelAfter(ConnectTimeout);
        try
        {
            using HttpClient asking = NewHttpClient();
            JsonObject info = await ReadInfoAsync(asking, patience.Token).ConfigureAwait(false);
            int port = experiment.Workload.Protocol.IsGrpc() ? GrpcPortIn(info) : http.Port;
            PublicChannel channel = experiment.Workload.Protocol switch
            {
                ClientProtocol.Http => new PollingChannel(this, events, new HttpCalls(Client(port))),
                ClientProtocol.Grpc => new PollingChannel(this, events, new UnaryCalls(() => Grpc(port))),
                _ => await BatchesAsync(events, port, asking, info, patience.Token).ConfigureAwait(false),
            };
            await channel.OpenAsync(patience.Token).ConfigureAwait(false);
        }
        catch (Exception failure) when (IsFailure(failure))
        {
            cancellation.ThrowIfCancellationRequested();
            throw new ConnectionException(RefusalKind.Silence,
                $"{node} at {UriOf(http.Port)} takes no transactions over {experiment.Workload.Protocol.Name()} ({CauseOf(failure)})",
                failure);
        }
    }

    /// <summary>Makes a client for the node's HTTP port, without a time-out. The caller disposes of it.</summary>
    public HttpClient NewHttpClient() => Client(http.Port);

    /// <summary>Asks the node for its gRPC port. What it throws is a failure by <see cref="IsFailure"/>.</summary>
    public async Task<int> ReadGrpcPortAsync(CancellationToken cancellation)
    {
        using HttpClient asking = NewHttpClient();
        return GrpcPortIn(await ReadInfoAsync(asking, cancellation).ConfigureAwait(false));
    }

    private static int GrpcPortIn(JsonObject info) =>
        (int?)info["network"]?["ports"]?["grpc"] ?? throw new HttpRequestException("it serves no gRPC");

    /// <summary>Opens the streams that the rate needs at the measured round trip. Half of the node's streams are left to others.</summary>
    private async Task<PublicChannel> BatchesAsync(
        IChannelEvents events, int port, HttpClient client, JsonObject info, CancellationToken cancellation)
    {
        var roundTrip = Duration.FromSeconds(ConnectTimeout.TotalSeconds);
        long needed = long.MaxValue;
        for (int sample = 0; sample < RoundTripSamples && needed > 1; sample++)
        {
            VirtualTime asked = MonotonicClock.Instance.Now;
            using HttpResponseMessage reply =
                await client.GetAsync(new Uri("/q/health/live", UriKind.Relative), cancellation).ConfigureAwait(false);
            roundTrip = Duration.Min(roundTrip, MonotonicClock.Instance.Now - asked);
            needed = ClientStreams.BatchStreams(experiment, peakTps, roundTrip);
        }
        int most = Math.Max(1, ((int?)info["transactions"]?["batch_streams"] ?? 0) / 2);
        return new BatchChannel(this, events, Grpc(port), (int)Math.Min(needed, most));
    }

    private async Task<JsonObject> ReadInfoAsync(HttpClient client, CancellationToken cancellation)
    {
        using HttpResponseMessage reply =
            await client.GetAsync(new Uri("/api/v11/info", UriKind.Relative), cancellation).ConfigureAwait(false);
        var info = JsonNode.Parse(await reply.Content.ReadAsStringAsync(cancellation).ConfigureAwait(false)) as JsonObject;
        if (!reply.IsSuccessStatusCode)
            throw new HttpRequestException($"{info?["error"] ?? reply.ReasonPhrase}");
        if (info?["network"] is not JsonObject network || $"{network["node_id"]}" != node.ToString()
            || $"{network["network_id"]}" != experiment.Live.Cluster)
            throw new HttpRequestException("another node or program answers there");
        if ((int?)info["transactions"]?["transaction_bytes"] + (int?)info["transactions"]?["signature_bytes"] != Size)
            throw new HttpRequestException("its transactions have another size");
        return info;
    }

    private Uri UriOf(int port) => NodeClients.UriOf(http with { Port = port }, security);

    /// <summary>Makes a channel to the node's gRPC port. The caller disposes of it.</summary>
    public GrpcChannel Grpc(int port) =>
        GrpcChannel.ForAddress(UriOf(port), new GrpcChannelOptions { HttpClient = Client(port), DisposeHttpClient = true });

    private HttpClient Client(int port) => NodeClients.Create(node, http with { Port = port }, token, security, Timeout.InfiniteTimeSpan);
}
