using Aurigraph.Capacity.Draws;
using Aurigraph.Experiment;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Scenarios.Yaml;

namespace Aurigraph.Scenarios.Uncertainty;

/// <summary>Draws variants of a scenario. A draw applies its values as overrides, reads the nodes that they changed, and then checks and
/// builds the whole experiment, so that everything that depends on them changes, too.</summary>
internal sealed class ScenarioDraws : IScenarioDraws
{
    private static readonly SourceFile Drawn = new("draw", null, null, true);

    private readonly PartFiles _parts;
    private readonly IReadOnlyList<DrawnInput> _inputs;
    private readonly ScalarNode[] _nominalValues;
    private readonly Variant _nominal;
    private readonly Lazy<KnownValues> _known;

    /// <summary>Draws often differ from the one before in one or two inputs, so each starts from that. Any variant would give the same
    /// result, so threads may overwrite each other's.</summary>
    private volatile Variant _last;

    /// <summary>Creates draws of a file with its overrides applied.</summary>
    public ScenarioDraws(SourceNode tree, IReadOnlyList<DrawnInput> inputs, PartFiles parts)
    {
        (_parts, _inputs) = (parts, inputs);
        Inputs = [.. inputs.Select(i => i.Input)];
        _nominalValues = [.. Inputs.Select(i => Scalar(i.Nominal))];
        // Load parts with uncertain inputs once here, instead of at each draw.
        ReadContext context = new(new ScenarioErrors(), parts);
        for (int i = 0; i < inputs.Count; i++)
            tree = ScenarioOverride.Apply(tree, Inputs[i].Path, _nominalValues[i], context);
        _last = _nominal = new Variant(new double?[inputs.Count], tree);
        _known = new(ReadNominal);
    }

    /// <inheritdoc/>
    public IReadOnlyList<UncertainInput> Inputs { get; }

    /// <inheritdoc/>
    public ScenarioDraw At(IReadOnlyList<double?> point)
    {
        ReadContext context = new(new ScenarioErrors(), _parts) { Known = _known.Value };
        Variant variant = Moved(_last, point, context);
        if (context.Errors.Count == 0)
            _last = variant;
        return Resolved(variant, context);
    }

    /// <summary>The same as <see cref="At"/>, but without anything that is known from other draws. Tests and benchmarks compare the
    /// two.</summary>
    public ScenarioDraw ReadInFull(IReadOnlyList<double?> point)
    {
        ReadContext context = new(new ScenarioErrors(), _parts);
        return Resolved(Moved(_nominal, point, context), context);
    }

    private static ScalarNode Scalar(string text) => new(Drawn, 1, 1, text, true);

    private static ScenarioDraw Resolved(Variant variant, ReadContext context) => ResolvedScenario.Of(variant.Tree, context) is { } resolved
        ? new ScenarioDraw(resolved.Experiment, "") : new ScenarioDraw(null, context.Errors.ToList()[0].ToString());

    private KnownValues ReadNominal()
    {
        KnownValues known = new();
        _ = ResolvedScenario.Of(_nominal.Tree, new ReadContext(new ScenarioErrors(), _parts) { Known = known });
        known.Close();
        return known;
    }

    /// <summary>Sets the inputs in which a point differs from a variant.</summary>
    private Variant Moved(Variant from, IReadOnlyList<double?> point, ReadContext context)
    {
        if (point.Count != _inputs.Count)
            throw new ArgumentException($"The scenario has {_inputs.Count} uncertain inputs, but the point has {point.Count} coordinates.",
                nameof(point));
        SourceNode tree = from.Tree;
        for (int i = 0; i < _inputs.Count; i++)
        {
            if (point[i] == from.Point[i])
                continue;
            ScalarNode value = point[i] is { } share ? Scalar(_inputs[i].TextAt(share)) : _nominalValues[i];
            tree = ScenarioOverride.Apply(tree, Inputs[i].Path, value, context);
        }
        return new Variant([.. point], tree);
    }

    /// <summary>The tree with each input at its coordinate of a point.</summary>
    private sealed record Variant(double?[] Point, SourceNode Tree);
}
