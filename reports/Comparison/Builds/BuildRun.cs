using Aurigraph.Measurement;

namespace Aurigraph.Reports.Comparison.Builds;

/// <summary>One live run of a comparison of two builds.</summary>
/// <param name="IsOfThisBuild">Whether this build ran, and not the other one.</param>
/// <param name="Summary">Its result.</param>
/// <param name="Speed">The speed of the machine in its window, as the comparing build sampled it; null if it has no sample.</param>
public sealed record BuildRun(bool IsOfThisBuild, ResultFile Summary, MachineSpeed? Speed)
{
    /// <summary>Returns a metric of runs; null if it was not measured, or is only a lower bound.</summary>
    public double? Figure(string metric) => Summary.IsAtLeast(metric) ? null : Summary.Figure(metric, scenario: "");
}
