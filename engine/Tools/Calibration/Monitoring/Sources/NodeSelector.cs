using System.Text.RegularExpressions;
using Aurigraph.Units;

namespace Aurigraph.Calibration.Monitoring.Sources;

/// <summary>The metric and the conditions on labels of a mapping's <c>nodes</c>.</summary>
internal sealed partial class NodeSelector
{
    private readonly string _metric;
    private readonly List<(string Label, string Test, string Value, string Text)> _conditions;

    /// <summary>Reads a plain selector such as <c>up{job="ledger"}</c>.</summary>
    public NodeSelector(string text)
    {
        _metric = text.Split('{')[0].Trim();
        _conditions = [.. Condition().Matches(text)
            .Select(m => (m.Groups["label"].Value, m.Groups["test"].Value, Unquoted(m.Groups["value"].Value), m.Value))];
    }

    /// <summary>The labels by which it selects.</summary>
    public IEnumerable<string> Labels =>
        _conditions.Select(c => c.Label).Where(label => label != "__name__").Distinct(StringComparer.Ordinal);

    /// <summary>Whether it has the metric and all conditions of another selector.</summary>
    public bool IsWithin(NodeSelector other) => _metric == other._metric
        && other._conditions.TrueForAll(wide => _conditions.Exists(c => (c.Label, c.Test, c.Value) == (wide.Label, wide.Test, wide.Value)));

    /// <summary>Its text with one value of a label.</summary>
    public string With(string label, string value)
    {
        string quoted = value.Replace("\\", "\\\\", StringComparison.Ordinal).Replace("\"", "\\\"", StringComparison.Ordinal);
        IEnumerable<string> kept = _conditions.Where(c => c.Label != label).Select(c => c.Text);
        return _metric + "{" + string.Join(',', kept.Append($"{label}=\"{quoted}\"")) + "}";
    }

    /// <summary>The series whose labels meet the conditions.</summary>
    /// <exception cref="MonitoringException">A regular expression cannot be read.</exception>
    public IEnumerable<RangeSeries> Among(IEnumerable<RangeSeries> series)
    {
        foreach ((string label, string test, string value, string text) in _conditions.Where(c => c.Label != "__name__"))
        {
            Regex? pattern = test is "=~" or "!~" ? Pattern(value, text) : null;
            series = series.Where(s => (pattern?.IsMatch(s.Label(label)) ?? s.Label(label) == value) == (test[0] == '='));
        }
        return series;
    }

    private static Regex Pattern(string value, string condition)
    {
        try
        {
            return new Regex($"^(?:{value})$", RegexOptions.NonBacktracking | RegexOptions.CultureInvariant, Regex.InfiniteMatchTimeout);
        }
        catch (Exception e) when (e is ArgumentException or NotSupportedException)
        {
            throw new MonitoringException($"nodes: the pattern of `{PrintableText.Of(condition)}` cannot be applied to an export. "
                + "Correct it, or select with `=`.");
        }
    }

    private static string Unquoted(string text) => text[0] == '`' ? text[1..^1] : Escape().Replace(text[1..^1], "${sign}");

    [GeneratedRegex("""
        (?<label>\w+)\s*(?<test>=~|!~|!=|=)\s*(?<value>"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|`[^`]*`)
        """, RegexOptions.None, Timeout.Infinite)]
    private static partial Regex Condition();

    [GeneratedRegex(@"\\(?<sign>.)", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex Escape();
}
