using System.Diagnostics;
using System.Net.Http;
using Aurigraph.Experiment;
using Aurigraph.Live.Nodes;
using Aurigraph.Live.Services;
using Aurigraph.Measurement;
using Aurigraph.Testbed.Processes;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Hosts;

/// <summary>Lets the export of a live run finish before its node stops. Unlike a node that an operator runs, this one never starts
/// again.</summary>
internal static class ExportEnd
{
    private const string WarningCode = "live.export-incomplete";

    /// <summary>A guess: enough for a short outage or a backlog of some rounds.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    /// <summary>For a run whose ledger may still have grown when its nodes stopped.</summary>
    public static Warning Unsettled { get; } =
        new(WarningCode, "The run ended before the cluster had settled, so PostgreSQL may lack the last batches.");

    /// <summary>Waits until PostgreSQL has all that the exporting node has applied, but 20 s at most.</summary>
    /// <param name="experiment">The scenario, with its addresses.</param>
    /// <param name="host">The nodes on this machine.</param>
    /// <returns>A warning if it lacks something; null also if no node of this host exports.</returns>
    public static async Task<Warning?> AwaitAsync(ExperimentDefinition experiment, INodeProcess host)
    {
        if (experiment.Live.Services.Postgres?.ExporterIn(experiment.Deployment) is not { } node || !host.Nodes.Contains(node))
            return null;
        NodeAddress address = new AddressBook(experiment).Http(node);
        Uri metrics = new UriBuilder(Uri.UriSchemeHttp, address.Host, address.Port, "/q/metrics").Uri;
        using var client = new HttpClient(new SocketsHttpHandler { AllowAutoRedirect = false, UseProxy = false }) { Timeout = Timeout };
        for (var waited = Stopwatch.StartNew(); host.IsUp(node); await Task.Delay(Pause).ConfigureAwait(false))
        {
            if (await ShortfallAsync(client, metrics, node).ConfigureAwait(false) is not { } shortfall)
                return null;
            if (waited.Elapsed > Patience)
                return new Warning(WarningCode,
                    $"PostgreSQL may lack part of the ledger: {Patience.TotalSeconds:0} s after the run, {shortfall}.");
        }
        return new Warning(WarningCode, $"PostgreSQL may lack part of the ledger: {node}, which exports it, was down when the run ended.");
    }

    private static async Task<string?> ShortfallAsync(HttpClient client, Uri metrics, NodeId node)
    {
        string[] lines;
        try
        {
            lines = (await client.GetStringAsync(metrics).ConfigureAwait(false)).Split('\n');
        }
        catch (Exception silence) when (silence is HttpRequestException or OperationCanceledException)
        {
            return $"{node}, which exports it, did not answer";
        }
        string? ValueOf(string metric, string label) => lines.FirstOrDefault(
            l => l.StartsWith(metric + "{", StringComparison.Ordinal) && l.Contains(label, StringComparison.Ordinal))?.Split(' ')[^1];
        string? lag = ValueOf(ServiceMetrics.ExportLag, "");
        if (lag is null || ValueOf(ServiceMetrics.Up, $"\"{Service.PostgresName}\"") != "1")
            return $"{node} could not write to it. With --keep, the node's log tells why";
        return lag == "0" ? null : $"{node} was still {lag} log entries behind. Lower the load, or use a faster server";
    }
}
