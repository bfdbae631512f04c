using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Text.Json.Nodes;
using Aurigraph.Experiment;
using Aurigraph.Scenarios.Uncertainty;
using Aurigraph.Scenarios.Yaml;

namespace Aurigraph.Scenarios.Shapes;

/// <summary>Uncertainty and source of a value of any type.</summary>
internal interface IStated
{
    /// <summary>Relative uncertainty: the true value may be this much higher or lower. Null if not stated.</summary>
    double? Uncertainty { get; }

    /// <summary>Where the value comes from; null if not stated.</summary>
    string? Source { get; }

    /// <summary>Whether this is the same value as another, without uncertainty and source. Those of the other then apply.</summary>
    bool Repeats(object? other);
}

/// <summary>Shape of a value of any type with an optional uncertainty.</summary>
internal interface IStatedShape
{
    /// <summary>Converts a value to an uncertain input that is higher or lower by the same factor. Null for a word such as
    /// <c>unlimited</c>.</summary>
    /// <param name="stated">A value of this shape.</param>
    /// <param name="uncertainty">Relative uncertainty; the factor is 1 plus this.</param>
    /// <param name="path">Path of the key.</param>
    /// <param name="at">Position of the value.</param>
    DrawnInput? Spread(IStated stated, double uncertainty, string path, SourceNode at);
}

/// <summary>A value with its uncertainty and source.</summary>
/// <param name="Value">The value.</param>
/// <param name="Uncertainty">Relative uncertainty: the true value may be this much higher or lower. Null if not stated.</param>
/// <param name="Source">Where the value comes from; null if not stated.</param>
internal sealed record Stated<T>(T Value, double? Uncertainty, string? Source) : IStated
{
    /// <inheritdoc/>
    public bool Repeats(object? other) =>
        Uncertainty is null && Source is null && other is Stated<T> stated && EqualityComparer<T>.Default.Equals(Value, stated.Value);
}

/// <summary>Shape of a value alone, or in a group with its uncertainty and source: <c>5us</c> or <c>{ value: 5us, uncertainty: 60%, source:
/// a guess }</c>.</summary>
internal sealed class StatedShape<T> : Shape<Stated<T>>, IStatedShape
{
    /// <summary>Marks the keys of such a group in the table of keys.</summary>
    public const string Mark = "(stated)";

    private readonly ScalarShape<T> _scalar;
    private readonly Key<T> _value;
    private readonly Key<double> _uncertainty = new("uncertainty", new PlainShape<double>(Quantities.Probability),
        "How far the true value may be above or below `value`, relative to it.") { DefaultNote = "none" };
    private readonly Key<string> _source = new("source", TextShape.Free, "Where the value comes from.") { DefaultNote = "none" };
    private readonly GroupShape _group;

    /// <summary>Declares both shapes.</summary>
    public StatedShape(ScalarShape<T> scalar)
    {
        _scalar = scalar;
        _value = new Key<T>("value", new PlainShape<T>(scalar), "The value.") { IsRequired = true };
        _group = new GroupShape("a value with its uncertainty", _value, _uncertainty, _source) { Flow = true };
    }

    /// <inheritdoc/>
    public override string Expected => $"{_scalar.Expected} or `{{ value: ..., uncertainty: 10% }}`";

    /// <inheritdoc/>
    public override string Term => $"{_scalar.Term} or group";

    /// <inheritdoc/>
    public override IEnumerable<(string Suffix, GroupShape Group)> Groups => [(Mark, _group)];

    /// <inheritdoc/>
    public DrawnInput? Spread(IStated stated, double uncertainty, string path, SourceNode at)
    {
        T value = ((Stated<T>)stated).Value;
        if (_scalar.Numbers is not { } line || line.Number(value) is not { } number)
            return null;
        double nominal = Unit.Nearest(number);
        (double low, double high) = (nominal / (1 + uncertainty), nominal * (1 + uncertainty));
        UncertainInput input = new()
        {
            Path = path,
            Nominal = line.Text(nominal),
            Low = line.Text(Rounded(low)),
            High = line.Text(Rounded(high)),
            Distribution = "loguniform",
            Source = stated.Source ?? "",
            File = at.File.Name,
            Line = at.File.IsOverride ? 0 : at.Line,
            Column = at.File.IsOverride ? 0 : at.Column,
        };
        return new DrawnInput(input, share => line.Text(InputDistributions.At(InputDistribution.LogUniform, low, nominal, high, share)));
    }

    /// <summary>Rounds to three digits. An uncertainty is never known more precisely.</summary>
    private static double Rounded(double value)
    {
        double step = Math.Pow(10, Math.Floor(Math.Log10(value)) - 2);
        double rounded = Math.Round(value / step) * step;
        // The product may be a little off, as in 0.30000000000000004. Its first three digits are right.
        return double.Parse(rounded.ToString("G3", CultureInfo.InvariantCulture), CultureInfo.InvariantCulture);
    }

    /// <inheritdoc/>
    public override bool TryRead(SourceNode node, string path, ReadContext context, [NotNullWhen(true)] out Stated<T>? value)
    {
        value = null;
        switch (node)
        {
            case MappingNode map when UncertainForm.IsRanged(node):
                value = _scalar.TryRead(node, path, context, out T? ranged)
                    ? new Stated<T>(ranged!, null, (map.Find(_source.Name) as ScalarNode)?.Text) : null;
                return value is not null;
            case MappingNode when _group.TryRead(node, path, context, out KeyValues? group):
                value = new Stated<T>(group.Get(_value), group.TryGet(_uncertainty, out double written) ? written : null,
                    group.GetOr(_source, null));
                return true;
            case MappingNode:
                return false;
            case ScalarNode { IsNull: false } when _scalar.TryRead(node, path, context, out T? scalar):
                value = new Stated<T>(scalar!, null, null);
                return true;
            case ScalarNode { IsNull: false }:
                return false;
            default:
                return Refuse(node, path, context);
        }
    }

    /// <inheritdoc/>
    public override OutputNode Write(Stated<T> value)
    {
        OutputNode scalar = _scalar.Write(value.Value);
        if (value is { Uncertainty: null, Source: null })
            return scalar;
        List<KeyValuePair<string, OutputNode>> entries = [new(_value.Name, scalar)];
        if (value.Uncertainty is { } uncertainty)
            entries.Add(new(_uncertainty.Name, _uncertainty.Shape.Write(uncertainty)));
        if (value.Source is { } source)
            entries.Add(new(_source.Name, _source.Shape.Write(source)));
        return new OutputMapping(entries, Flow: true);
    }

    /// <inheritdoc/>
    public override JsonObject Schema()
    {
        JsonObject scalar = _scalar.Schema();
        JsonArray forms = scalar.Count == 1 && scalar["anyOf"] is JsonArray inner ? [.. inner.Select(f => f!.DeepClone())] : [scalar];
        forms.Add(_group.Schema());
        return new JsonObject { ["anyOf"] = forms };
    }
}
