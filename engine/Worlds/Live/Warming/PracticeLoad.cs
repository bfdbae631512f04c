using System.Net;
using System.Security.Cryptography;
using Aurigraph.Experiment;
using Aurigraph.Live.Endpoints;
using Aurigraph.Live.Load;
using Aurigraph.Live.Load.Channels;
using Aurigraph.Live.Network;
using Aurigraph.Live.Time;
using Aurigraph.Live.Transactions;
using Aurigraph.Units;

namespace Aurigraph.Live.Warming;

/// <summary>Sends made-up transfers to a <see cref="PracticeNode"/> in this process, so that the runtime optimises the code of HTTP or
/// gRPC before real clients depend on it. The ports are on the loopback interface, and only this process knows their token.</summary>
/// <param name="experiment">The scenario, which names the protocol of the clients.</param>
/// <param name="keys">Sign and check the transfers; null if they are not signed.</param>
/// <param name="warn">Gets the cause if the practice fails, which costs only speed.</param>
internal sealed class PracticeLoad(ExperimentDefinition experiment, AccountKeys? keys, Action<string> warn)
{
    /// <summary>A little more than the calls after which the runtime of a node optimises a method.</summary>
    public const int TransfersOfNode = 1_100;

    /// <summary>The same for the other commands, which include the load driver.</summary>
    public const int TransfersOfDriver = 2_100;

    /// <summary>Guess: a process with less spare memory than this cannot afford the code and the buffers of a client.</summary>
    public static readonly ByteCount Memory = new(100_000_000);

    private const int OpenMax = 400;
    private const int TokenLength = 32;

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(5);
    private static readonly ByteCount TransferBytes = new(250);

    private readonly ExperimentDefinition _plain = experiment with
    {
        Application = null,
        Workload = experiment.Workload with { Mix = null, TransactionSize = TransferBytes },
        Batching = experiment.Batching with { MaxDelay = Duration.Zero },
        Live = experiment.Live with { Slowdown = 1 },
    };

    /// <summary>Sends each transfer in a message of its own, unless the clients use the load driver's protocol.</summary>
    /// <param name="transfers">Their number.</param>
    /// <param name="limit">Ends the practice early.</param>
    /// <returns>How many were reported as final.</returns>
    public async Task<long> RunAsync(int transfers, CancellationToken limit)
    {
        Acknowledgements final = new();
        try
        {
            if (_plain.Workload.Protocol != ClientProtocol.Driver && !limit.IsCancellationRequested)
                await ServeAsync(transfers, final, limit).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (limit.IsCancellationRequested)
        {
            // The runtime compiles the rest under the real load.
        }
        catch (Exception failure) when (failure is EndpointsUnavailableException or ConnectionException)
        {
            Warn(failure.Message);
        }
        return final.Count;
    }

    private static async Task SendAsync(OriginDriver driver, int transfers, CancellationToken limit)
    {
        await driver.ConnectAsync(limit).ConfigureAwait(false);
        while (driver.Submitted < transfers || driver.Open > 0)
        {
            limit.ThrowIfCancellationRequested();
            if (driver.Submitted < transfers && driver.Open < OpenMax)
                driver.Submit([MonotonicClock.Instance.Now.Nanoseconds], content: default, answers: null);
            else
                await Task.Delay(Pause, limit).ConfigureAwait(false);
        }
    }

    private async Task ServeAsync(int transfers, Acknowledgements final, CancellationToken limit)
    {
        var node = new PracticeNode(_plain, keys is null ? null : new TransferVerifier(keys));
        var settings = new EndpointSettings
        {
            Address = IPAddress.Loopback,
            Port = 0,
            GrpcPort = _plain.Workload.Protocol.IsGrpc() ? 0 : null,
            Token = RandomNumberGenerator.GetHexString(TokenLength),
            Failed = failure => Warn(failure.Message),
        };
        await using NodeEndpoints server = await NodeEndpoints.StartAsync(node, settings, limit).ConfigureAwait(false);
        var address = new NodeAddress(settings.Address.ToString(), server.Port);
        var client = new PublicEndpoint(_plain, node.Id, address, settings.Token, security: null, peakTps: 0);
        await using var driver = new OriginDriver(node.Id, client.OpenAsync, new TransferSource(_plain, keys, driver: 1),
            new ByteCount(ClientTraffic.MessageBytesMax), journal: null, final, LoadDriver.LatenessMax, Warn);
        await SendAsync(driver, transfers, limit).ConfigureAwait(false);
    }

    private void Warn(string cause) => warn($"warming up failed, so the first requests will be slow: {cause}");
}
