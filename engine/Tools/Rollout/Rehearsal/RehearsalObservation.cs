using Aurigraph.Measurement;

namespace Aurigraph.Rollout.Rehearsal;

/// <summary>Observations from one run.</summary>
/// <param name="Result">Result of the run, including thresholds.</param>
/// <param name="Metrics">Names of the metrics that nodes provided, as in the monitoring.</param>
/// <param name="Answers">Answers of the HTTP endpoints; null if they were not tested in this run.</param>
public sealed record RehearsalObservation(RunResult Result, IReadOnlyList<string> Metrics, IReadOnlyList<EndpointAnswer>? Answers);

/// <summary>An answer from an HTTP endpoint.</summary>
/// <param name="Node">The node.</param>
/// <param name="Path">Path of the endpoint, such as <c>/q/health/ready</c>.</param>
/// <param name="Status">HTTP status; 0 if there was no answer.</param>
/// <param name="Expected">Expected HTTP status.</param>
/// <param name="Wrong">Another problem with the answer; null if there is none.</param>
public sealed record EndpointAnswer(string Node, string Path, int Status, int Expected = 200, string? Wrong = null)
{
    /// <summary>Whether the answer is correct.</summary>
    public bool IsRight => Status == Expected && Wrong is null;
}
