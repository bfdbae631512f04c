using Aurigraph.Measurement;

namespace Aurigraph.Reports.Capacity.Live;

/// <summary>The measurements of a live run next to the projection for its machine. It shows the error of projections in the last
/// comparison.</summary>
/// <param name="Scenario">The scenario that ran live.</param>
/// <param name="Date">The day on which the result was written (UTC).</param>
/// <param name="Machine">The machine of the run, according to its result.</param>
/// <param name="Figures">Projected and measured figures, in the order of the result; at least one.</param>
public sealed record LiveComparison(string Scenario, DateOnly Date, MachineEnvironment Machine, IReadOnlyList<ProjectedFigure> Figures)
{
    /// <summary>Whether the projection was fitted to a pilot run; null if the result does not say.</summary>
    public bool? Pilot { get; init; }
}
