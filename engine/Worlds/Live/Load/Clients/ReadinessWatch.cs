using System.Net.Http;
using System.Text.Json.Nodes;
using Aurigraph.Experiment;
using Aurigraph.Live.Load.Channels;
using Aurigraph.Units;

namespace Aurigraph.Live.Load.Clients;

/// <summary>Keeps asking a node whether it is ready, and whether it leads. Thread-safe.</summary>
/// <param name="node">The node.</param>
/// <param name="endpoint">Its HTTP port.</param>
internal sealed class ReadinessWatch(NodeId node, PublicEndpoint endpoint)
{
    private static readonly Uri Route = new("/q/health/ready", UriKind.Relative);

    private volatile Answer _latest = Answer.None;
    private volatile bool _isSilent;

    /// <summary>The latest answer. A node that gives none is not ready.</summary>
    public Answer Latest => _latest;

    /// <summary>Whether the node has left the latest question without any answer for a while.</summary>
    public bool IsSilent => _isSilent;

    /// <summary>Asks until it is cancelled.</summary>
    public async Task RunAsync(CancellationToken stop)
    {
        // Clients of the leader must find a new one soon. For the checks of a gateway, an answer need only be fresh.
        Duration pause = GatewayChecks.Interval / (endpoint.Experiment.Workload.ToLeader ? 20 : 4) * endpoint.Experiment.Live.Slowdown;
        using HttpClient client = endpoint.NewHttpClient();
        client.Timeout = (GatewayChecks.AnswerTimeout * endpoint.Experiment.Live.Slowdown).ToTimeSpan();
        while (!stop.IsCancellationRequested)
        {
            Task<Answer> question = AskAsync(client, stop);
            await ((Task)question.WaitAsync(pause.ToTimeSpan(), stop)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            _isSilent = !question.IsCompleted;
            _latest = await question.ConfigureAwait(false);
            _isSilent &= ReferenceEquals(_latest, Answer.None);
            await Task.Delay(pause.ToTimeSpan(), stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task<Answer> AskAsync(HttpClient client, CancellationToken stop)
    {
        try
        {
            using HttpResponseMessage response = await client.GetAsync(Route, stop).ConfigureAwait(false);
            string text = await response.Content.ReadAsStringAsync(stop).ConfigureAwait(false);
            if (JsonNode.Parse(text) is not JsonObject body || body["checks"] is not JsonArray { Count: > 0 } checks)
                return Answer.None;
            JsonNode? data = checks[0]?["data"];
            return new Answer(response.IsSuccessStatusCode, $"{data?["leaderId"]}" == node.ToString(), (long?)data?["commitIndex"] ?? 0);
        }
        catch (Exception failure) when (PublicEndpoint.IsFailure(failure))
        {
            return Answer.None;
        }
    }

    /// <summary>What a node says of itself.</summary>
    /// <param name="IsReady">Whether clients should come to it.</param>
    /// <param name="Leads">Whether it takes itself for the leader.</param>
    /// <param name="CommitIndex">The last entry that it knows to be committed.</param>
    internal sealed record Answer(bool IsReady, bool Leads, long CommitIndex)
    {
        public static Answer None { get; } = new(IsReady: false, Leads: false, 0);
    }
}
