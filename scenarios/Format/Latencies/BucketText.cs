using Aurigraph.Scenarios.Tables;

namespace Aurigraph.Scenarios.Latencies;

/// <summary>The ends of a bucket of a histogram, as cells.</summary>
/// <param name="Lower">Where it begins; null if it begins where the bucket before it ends.</param>
/// <param name="Upper">Where it ends; null if it has no end.</param>
internal readonly record struct BucketText(Cell? Lower, Cell? Upper)
{
    private static readonly string[] Separators = ["->", "...", "..", " to ", "\u2013", "\u2014", "-"];

    /// <summary>Reads a cell such as <c>1-2 ms</c>, <c>[1, 2)</c>, <c>&lt;=5</c>, <c>100+</c> or <c>+Inf</c>; null for any other, such as a
    /// single number.</summary>
    public static BucketText? Of(Cell cell)
    {
        string text = cell.Text.Trim('[', ']', '(', ')', ' ');
        Cell? End(string end) => Numeral.Of(end.Trim()) is null ? null : cell with { Text = end.Trim() };
        if (IsEndless(text))
            return new BucketText(null, null);
        if (text is ['<' or '\u2264', ..])
            return End(text[1..].TrimStart('=')) is { } upper ? new BucketText(null, upper) : null;
        if (text is ['>' or '\u2265', ..] or [.., '+'])
            return End(text.Trim('>', '\u2265', '=', '+')) is { } lower ? new BucketText(lower, null) : null;
        string[] separators = cell.Text is ['[' or '(', ..] ? [";", ", ", ",", .. Separators] : Separators;
        foreach (string separator in separators)
        {
            if (text.Split(separator) is [var from, var to] && !from.EndsWith('e') && !from.EndsWith('E') && End(from) is { } first
                && (End(to) is not null || IsEndless(to)))
                return new BucketText(first, End(to));
        }
        return null;
    }

    private static bool IsEndless(string text) =>
        text.Trim(' ', '+').ToLowerInvariant() is "inf" or "infinity" or "\u221e" or "more" or "overflow";
}
