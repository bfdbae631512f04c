using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Draws;

/// <summary>Assigns dimensions of a common cube to the inputs of several scenarios. Inputs with the same key, range and source are the same
/// unknown fact and share a dimension, so that scenarios can be compared draw by draw.</summary>
public sealed class SharedDimensions
{
    private readonly Dictionary<(string Path, string Span, string Source), int> _dimensions = [];

    /// <summary>Assigns dimensions to the inputs of the given scenarios.</summary>
    public SharedDimensions(IEnumerable<IScenarioDraws> scenarios)
    {
        foreach (UncertainInput input in scenarios.SelectMany(s => s.Inputs))
            _dimensions.TryAdd(Statement(input), _dimensions.Count);
    }

    /// <summary>The dimension of an input.</summary>
    /// <exception cref="KeyNotFoundException">None of the scenarios has this input.</exception>
    public int Of(UncertainInput input) => _dimensions[Statement(input)];

    private static (string Path, string Span, string Source) Statement(UncertainInput input) => (input.Path, input.Span, input.Source);
}
