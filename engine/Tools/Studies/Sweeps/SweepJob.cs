using System.Text.Json.Nodes;
using Aurigraph.Reports.Summary;
using Aurigraph.Runs.Jobs;
using Aurigraph.Scenarios;

namespace Aurigraph.Studies.Sweeps;

/// <summary>One run of a sweep. Its result is the summary, without real times and the machine.</summary>
/// <param name="Scenario">The resolved scenario, which includes the seed.</param>
public sealed record SweepJob(string Scenario) : IJob<JsonObject>
{
    /// <inheritdoc/>
    public JsonObject Run(CancellationToken cancellation)
    {
        ScenarioReading reading = ScenarioReader.ReadText(Scenario, "resolved.yaml");
        if (!reading.IsValid)
            throw new InvalidOperationException($"A resolved scenario is invalid: {reading.Errors[0]}");
        return (JsonObject)JsonNode.Parse(SummaryDocument.Text(new SimulationJob(reading.Experiment).Run(cancellation)))!;
    }
}
