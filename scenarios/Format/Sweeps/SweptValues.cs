using Aurigraph.Experiment.Sweeps;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Scenarios.Yaml;

namespace Aurigraph.Scenarios.Sweeps;

/// <summary>Converts the values of a key to numbers with one unit, so that they can be drawn and computed with.</summary>
internal static class SweptValues
{
    /// <summary>Kinds of quantities, with the unit that results use for them and its size in the base unit.</summary>
    private static readonly (Unit Kind, string Unit, decimal Factor)[] Kinds =
    [
        (Unit.Number, "", 1), (Unit.LooseCount, "", 1), (Unit.Time, "ms", 1_000_000), (Unit.Cost, "ms", 1_000_000),
        (Unit.Size, "bytes", 1), (Unit.Rate, "per second", 1), (Unit.NetworkBandwidth, "bits per second", 1),
        (Unit.DiskBandwidth, "bytes per second", 1), (Unit.Ratio, "", 1),
    ];

    /// <summary>Returns the key, and its value in each combination.</summary>
    /// <param name="path">The key.</param>
    /// <param name="nodes">Its values; null where a combination does not set it.</param>
    public static (SweptKey Key, IReadOnlyList<SweptValue?> Values) Of(string path, IReadOnlyList<SourceNode?> nodes)
    {
        string?[] texts = [.. nodes.Select(n => n is null ? null : SourceText.Inline(n))];
        foreach ((Unit kind, string unit, decimal factor) in Kinds)
        {
            if (Numbers(texts, kind, factor) is { } numbers)
                return (new SweptKey(path, unit),
                    [.. texts.Zip(numbers, (text, number) => text is null ? null : new SweptValue(text, number))]);
        }
        return (new SweptKey(path, ""), [.. texts.Select(text => text is null ? null : new SweptValue(text, null))]);
    }

    /// <summary>The values as numbers; null if one of them has another unit or is no number.</summary>
    private static double?[]? Numbers(string?[] texts, Unit kind, decimal factor)
    {
        double?[] numbers = new double?[texts.Length];
        for (int i = 0; i < texts.Length; i++)
        {
            if (texts[i] is not { } text)
                continue;
            if (kind.Parse(text, out decimal value) is not null)
                return null;
            numbers[i] = Unit.Nearest(value / factor);
        }
        return numbers;
    }
}
