using System.Text.Json.Nodes;
using Aurigraph.Measurement;
using Aurigraph.Reports.Summary;

namespace Aurigraph.Reports.Comparison.Builds;

/// <summary>One live run of a comparison of two builds.</summary>
/// <param name="IsOfThisBuild">Whether this build ran, and not the other one.</param>
/// <param name="Summary">Its result.</param>
/// <param name="Speed">The speed of the machine in its window, as the comparing build sampled it; null if it has no sample.</param>
public sealed record BuildRun(bool IsOfThisBuild, ResultFile Summary, MachineSpeed? Speed)
{
    /// <summary>Whether the build reports what its nodes spend on a transaction. Release 0.4.0 and earlier ones do not.</summary>
    public bool HasCpuFigures => Summary.Document.ContainsKey("cpu");

    /// <summary>Returns a metric of runs; null if it was not measured, or is only a lower bound.</summary>
    public double? Figure(string metric) => Summary.IsAtLeast(metric) ? null : Summary.Figure(metric, scenario: "");

    /// <summary>Returns the run with figures that its build does not report.</summary>
    public BuildRun With(CpuFigures cpu)
    {
        JsonNode document = Summary.Document.DeepClone();
        document["cpu"] = SpeedDocument.Of(cpu);
        return this with { Summary = ResultFile.Of(Summary.Path, Summary.Name, document.ToJsonString()) };
    }
}
