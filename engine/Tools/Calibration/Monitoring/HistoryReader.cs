using Aurigraph.Calibration.Monitoring.Sources;
using Aurigraph.Calibration.Monitoring.Steps;
using Aurigraph.Experiment;
using Aurigraph.Scenarios;
using Aurigraph.Scenarios.Mappings;

namespace Aurigraph.Calibration.Monitoring;

/// <summary>Reads what a running network did from Prometheus, or from an export of its answers.</summary>
public static class HistoryReader
{
    /// <summary>Reads the part of the requested range that has data. At least one step of the result is steady.</summary>
    /// <param name="request">What to read.</param>
    /// <param name="experiment">The scenario of the network, for its nodes and containers.</param>
    /// <param name="cancellation">Ends the wait for a server.</param>
    /// <exception cref="MonitoringException">The request, the mapping or the data cannot be used.</exception>
    /// <exception cref="OperationCanceledException">It was cancelled.</exception>
    public static NetworkHistory Read(HistoryRequest request, ExperimentDefinition experiment, CancellationToken cancellation)
    {
        if (!MappingFile.TryRead(request.Mapping, out MetricMapping? mapping, out IReadOnlyList<ScenarioError> errors))
            throw new MonitoringException(string.Join('\n', errors));
        double now = DateTimeOffset.UtcNow.ToUnixTimeMilliseconds() / 1e3;
        double? from = MomentText.Read("--from", request.From, now);
        double? to = MomentText.Read("--to", request.To, now);
        if (from >= (to ?? now))
        {
            throw new MonitoringException($"The range from {MomentText.Of(from.Value)} to {MomentText.Of(to ?? now)} is empty. "
                + "Give a --from that is before --to.");
        }
        if (request.ExportFile is { } target)
            ExportedAnswers.CheckTarget(target, [request.Source, request.Mapping, request.CredentialsFile]);
        AnswerSet answers;
        if (request.Source.Contains("://", StringComparison.Ordinal))
        {
            using PrometheusClient client = new(request.Source, request.CredentialsFile, request.Headers, cancellation);
            answers = ServerAnswers.Read(client, mapping, from, Math.Min(to ?? now, now), now, request.FirstPatience);
        }
        else
            answers = ExportedAnswers.Read(request.Source, mapping, from, to);
        cancellation.ThrowIfCancellationRequested();
        NetworkHistory history = new HistoryBuilder(answers, mapping, experiment.Deployment).Build();
        if (request.ExportFile is { } file)
            ExportedAnswers.Write(file, answers);
        return history;
    }
}
