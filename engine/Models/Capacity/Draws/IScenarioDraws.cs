using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Draws;

/// <summary>A scenario as a function of its uncertain inputs. Thread-safe.</summary>
public interface IScenarioDraws
{
    /// <summary>The uncertain inputs, in the order of the coordinates of a point.</summary>
    IReadOnlyList<UncertainInput> Inputs { get; }

    /// <summary>Returns the scenario with each input at a quantile of its distribution. Values derived from an input follow it.</summary>
    /// <param name="point">A quantile in [0, 1) for each input; null keeps its nominal value.</param>
    ScenarioDraw At(IReadOnlyList<double?> point);
}

/// <summary>The scenario of one draw.</summary>
/// <param name="Experiment">The experiment; null when the drawn values are not valid together.</param>
/// <param name="Error">The error; empty when the values are valid.</param>
public sealed record ScenarioDraw(ExperimentDefinition? Experiment, string Error);
