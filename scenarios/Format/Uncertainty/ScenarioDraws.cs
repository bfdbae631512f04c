using Aurigraph.Capacity.Draws;
using Aurigraph.Experiment;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Scenarios.Yaml;

namespace Aurigraph.Scenarios.Uncertainty;

/// <summary>Draws variants of a scenario. Each draw applies its values as overrides and reads the scenario again, so that everything that
/// depends on them changes, too.</summary>
internal sealed class ScenarioDraws : IScenarioDraws
{
    private static readonly SourceFile Drawn = new("draw", null, null, true);

    private readonly SourceNode _tree;
    private readonly PartFiles _parts;
    private readonly IReadOnlyList<DrawnInput> _inputs;

    /// <summary>Creates draws of a file with its overrides applied.</summary>
    public ScenarioDraws(SourceNode tree, IReadOnlyList<DrawnInput> inputs, PartFiles parts)
    {
        (_parts, _inputs) = (parts, inputs);
        Inputs = [.. inputs.Select(i => i.Input)];
        // Load parts with uncertain inputs once here, instead of at each draw.
        _tree = With(tree, inputs.Select(i => i.Input.Nominal), new ScenarioErrors());
    }

    /// <inheritdoc/>
    public IReadOnlyList<UncertainInput> Inputs { get; }

    /// <inheritdoc/>
    public ScenarioDraw At(IReadOnlyList<double?> point)
    {
        if (point.Count != _inputs.Count)
            throw new ArgumentException($"The scenario has {_inputs.Count} uncertain inputs, but the point has {point.Count} coordinates.",
                nameof(point));
        ScenarioErrors errors = new();
        SourceNode tree = With(_tree, _inputs.Select((input, i) => point[i] is { } share ? input.TextAt(share) : null), errors);
        var resolved = ResolvedScenario.Of(tree, new ReadContext(errors, _parts));
        return resolved is null ? new ScenarioDraw(null, errors.ToList()[0].ToString()) : new ScenarioDraw(resolved.Experiment, "");
    }

    /// <summary>Sets the inputs whose value is not null.</summary>
    private SourceNode With(SourceNode tree, IEnumerable<string?> values, ScenarioErrors errors)
    {
        ReadContext context = new(errors, _parts);
        foreach ((DrawnInput input, string? value) in _inputs.Zip(values).Where(i => i.Second is not null))
            tree = ScenarioOverride.Apply(tree, input.Input.Path, new ScalarNode(Drawn, 1, 1, value!, true), context);
        return tree;
    }
}
