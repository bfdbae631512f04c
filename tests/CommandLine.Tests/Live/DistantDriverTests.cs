using System.Diagnostics;
using Aurigraph.Live.Load;
using Aurigraph.Live.Network;
using Aurigraph.Live.Nodes;
using Aurigraph.Live.Time;
using Aurigraph.Units;
using Microsoft.Extensions.Logging.Abstractions;

namespace Aurigraph.CommandLine.Tests.Live;

[Trait("Category", "live")]
[Collection(LiveCollection.Name)]
public sealed class DistantDriverTests
{
    private static readonly NodeId First = NodeId.Business(1);

    [Theory]
    [InlineData(-1_000_000)]
    [InlineData(1_000_000)]
    public async Task A_deployed_node_measures_finality_by_its_own_clock(int driverAheadSeconds)
    {
        await using RunningNodes nodes = await SmallNetwork.StartAsync();
        await nodes.UntilReadyAsync(First);
        int size = (int)nodes.Experiment.Workload.TransactionSize.Bytes;
        using ClientConnection driver = await ClientConnection.ConnectAsync(LiveNode.EndPointOf(nodes.Addresses.Peers(First)), First,
            new ClientOptions { Cluster = nodes.Experiment.Live.Cluster, ScenarioDigest = nodes.Digest, HandshakeTimeout = Stuck.After },
            new ClientSessions(_ => { }, size, NullLogger.Instance), CancellationToken.None);
        long due = Math.Max(0, (MonotonicClock.Instance.Now + Duration.FromSeconds(driverAheadSeconds)).Nanoseconds);

        var waited = Stopwatch.StartNew();
        driver.Send(ClientFrames.Submit, (byte[])[.. ClientFrames.WriteSubmit(1, [due]), .. new byte[size]]);
        await nodes.UntilAsync(async () => await nodes.SumAsync("aurigraph_finality_seconds_count", First) == 1, "a final transfer");

        Assert.InRange(await nodes.SumAsync("aurigraph_finality_seconds_sum", First), 1e-6, waited.Elapsed.TotalSeconds);
    }
}
