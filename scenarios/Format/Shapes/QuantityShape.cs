using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Text.Json.Nodes;
using Aurigraph.Scenarios.Yaml;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Shapes;

/// <summary>Shape of a number within a range, with a unit if its kind has one. It may also accept one word, such as <c>auto</c>.</summary>
internal sealed class QuantityShape<T> : ScalarShape<T>
{
    private readonly Unit _unit;
    private readonly Func<decimal, T> _make;
    private readonly Func<T, decimal> _value;

    /// <summary>Declares a shape.</summary>
    /// <param name="unit">Kind of quantity.</param>
    /// <param name="make">Converts from the base unit.</param>
    /// <param name="value">Converts to the base unit.</param>
    public QuantityShape(Unit unit, Func<decimal, T> make, Func<T, decimal> value)
    {
        (_unit, _make, _value) = (unit, make, value);
    }

    private decimal Min { get; init; }

    private bool MinExcluded { get; init; }

    private decimal Max { get; init; } = 1e18m;

    private bool MaxExcluded { get; init; }

    private string? Word { get; init; }

    private T? WordValue { get; init; }

    private string Name { get; init; } = "";

    private bool DrawsWhole { get; init; }

    /// <inheritdoc/>
    public override string Expected => Name.Length > 0 ? Name : Word is null ? _unit.Expected : $"`{Word}` or {_unit.Expected}";

    /// <inheritdoc/>
    public override string Term => (Word is null ? "" : $"`{Word}` or ")
        + _unit.Noun[(_unit.Noun.IndexOf(' ', StringComparison.Ordinal) + 1)..];

    /// <inheritdoc/>
    public override NumberLine<T> Numbers => new(
        value => Word is not null && EqualityComparer<T>.Default.Equals(value, WordValue) ? null : _value(value),
        number => _unit.Format(Within(Drawn(number))));

    /// <summary>Restricts the range; both ends are included.</summary>
    public QuantityShape<T> Between(T min, T max) => Copy(_value(min), false, _value(max), false, Word, WordValue, Name);

    /// <summary>Excludes zero.</summary>
    public QuantityShape<T> Positive() => Copy(0, true, Max, MaxExcluded, Word, WordValue, Name);

    /// <summary>Sets the largest value.</summary>
    public QuantityShape<T> AtMost(T max) => Copy(Min, MinExcluded, _value(max), false, Word, WordValue, Name);

    /// <summary>Sets an upper limit that is itself excluded.</summary>
    public QuantityShape<T> Below(T max) => Copy(Min, MinExcluded, _value(max), true, Word, WordValue, Name);

    /// <summary>Also accepts a word, for a value that is not a number.</summary>
    public QuantityShape<T> Or(string word, T value) => Copy(Min, MinExcluded, Max, MaxExcluded, word, value, Name);

    /// <summary>Replaces the description of expected values in messages.</summary>
    public QuantityShape<T> Named(string expected) => Copy(Min, MinExcluded, Max, MaxExcluded, Word, WordValue, expected);

    /// <summary>Rounds draws from an uncertain value to whole numbers, unless they are below 1.</summary>
    public QuantityShape<T> DrawnWhole() =>
        new(_unit, _make, _value)
        {
            Min = Min,
            MinExcluded = MinExcluded,
            Max = Max,
            MaxExcluded = MaxExcluded,
            Word = Word,
            WordValue = WordValue,
            Name = Name,
            DrawsWhole = true,
        };

    /// <inheritdoc/>
    public override bool TryReadValue(SourceNode node, string path, ReadContext context, [MaybeNull] out T value)
    {
        value = default;
        if (node is not ScalarNode scalar || scalar.IsNull)
            return Refuse(node, path, context);
        if (Word is not null && scalar.Text == Word)
        {
            value = WordValue!;
            return true;
        }
        if (!scalar.Plain && _unit.TakesBareNumbers && decimal.TryParse(scalar.Text, out _))
        {
            context.Errors.Add(node, path, $"\"{scalar.Text}\" is text; write the number without quotes");
            return false;
        }
        string? error = _unit.Parse(scalar.Text, out decimal number) ?? RangeError(scalar.Text, number);
        if (error is not null)
        {
            if (Word is not null && NearestName.Of(scalar.Text, [Word]) is not null)
                error = $"`{ScalarNode.Shorten(scalar.Text)}` is not known; did you mean `{Word}`?";
            context.Errors.Add(node, path, error);
            return false;
        }
        value = _make(number);
        return true;
    }

    /// <inheritdoc/>
    public override OutputNode Write(T value) =>
        new OutputScalar(Word is not null && EqualityComparer<T>.Default.Equals(value, WordValue) ? Word : _unit.Format(_value(value)),
            false);

    /// <inheritdoc/>
    public override JsonObject ValueSchema()
    {
        List<JsonObject> forms = [];
        if (Word is not null)
            forms.Add(new JsonObject { ["const"] = Word });
        if (_unit.TakesBareNumbers)
        {
            JsonObject number = new() { ["type"] = _unit.IsWhole ? "integer" : "number" };
            number[MinExcluded ? "exclusiveMinimum" : "minimum"] = JsonValue.Create(Min);
            if (Max < 1e18m)
                number[MaxExcluded ? "exclusiveMaximum" : "maximum"] = JsonValue.Create(Max);
            forms.Add(number);
        }
        if (_unit != Unit.Integer && _unit != Unit.Number)
            forms.Add(new JsonObject { ["type"] = "string", ["pattern"] = _unit.Pattern });
        return forms.Count == 1 ? forms[0] : new JsonObject { ["anyOf"] = new JsonArray([.. forms]) };
    }

    /// <summary>Rounds a drawn number to six digits, so that it is short and the same on every machine.</summary>
    private decimal Drawn(double number)
    {
        decimal exact = decimal.Parse(number.ToString("E5", CultureInfo.InvariantCulture), NumberStyles.Float,
            CultureInfo.InvariantCulture);
        return _unit.IsWhole || (DrawsWhole && exact >= 1) ? Math.Round(exact) : exact;
    }

    /// <summary>Limits a drawn number to the range of the key. Rounding or a normal distribution may exceed it.</summary>
    private decimal Within(decimal number)
    {
        decimal step = _unit.IsWhole ? 1 : 0.000001m;
        return Math.Clamp(number, MinExcluded ? Min + step : Min, MaxExcluded ? Max - step : Max);
    }

    private string? RangeError(string text, decimal number)
    {
        string shown = ScalarNode.Shorten(text);
        if (number < Min || (MinExcluded && number == Min))
            return $"`{shown}` is too small; it must be {(MinExcluded ? "above" : "at least")} {_unit.Format(Min)}";
        if (number > Max || (MaxExcluded && number == Max))
            return $"`{shown}` is too large; it must be {(MaxExcluded ? "below" : "at most")} {_unit.Format(Max)}{PercentHint(text)}";
        return null;
    }

    /// <summary>A whole number in the place of a ratio is probably a percentage without its sign.</summary>
    private string PercentHint(string text) =>
        _unit == Unit.Ratio && int.TryParse(text, CultureInfo.InvariantCulture, out int percent) && percent <= 100 * Max
            ? $"; did you mean `{text}%`?"
            : "";

    private QuantityShape<T> Copy(decimal min, bool minExcluded, decimal max, bool maxExcluded, string? word, T? wordValue, string name) =>
        new(_unit, _make, _value)
        {
            Min = min,
            MinExcluded = minExcluded,
            Max = max,
            MaxExcluded = maxExcluded,
            Word = word,
            WordValue = wordValue,
            Name = name,
            DrawsWhole = DrawsWhole,
        };
}
