using Aurigraph.Experiment;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Units;

namespace Aurigraph.Scenarios;

/// <summary>Reads thresholds of the form METRIC OP VALUE.</summary>
public static class ThresholdReader
{
    /// <summary>Reads a threshold.</summary>
    /// <param name="text">For example <c>finality.p95 &lt; 200ms</c>.</param>
    /// <param name="threshold">The threshold, with its limit in the unit of the summary; null on errors.</param>
    /// <returns>Null on success, otherwise the error.</returns>
    public static string? Read(string text, out Threshold? threshold) => Read(text,
        "finality.p95 < 200ms", m => MetricTable.Find(m)?.Metric, MetricTable.Fault, (written, _) => written, out threshold);

    /// <summary>Reads a limit on a figure of a capacity study.</summary>
    /// <param name="text">For example <c>knee &gt;= 20K/s</c>.</param>
    /// <param name="threshold">The limit, with the whole path of the figure; null on errors.</param>
    /// <returns>Null on success, otherwise the error.</returns>
    public static string? ReadOfStudy(string text, out Threshold? threshold) => Read(text,
        "knee >= 20K/s", MetricTable.FindOfStudy, FaultOfStudy, (_, metric) => metric.Path, out threshold);

    /// <summary>A rate as thresholds have it, if the text has another usual spelling, such as <c>5K TPS</c>; otherwise the text.</summary>
    public static string RespelledRate(string text) => Shapes.Unit.LooseRate.Respelled(text);

    private static string FaultOfStudy(string metric)
    {
        string[] names = ["knee", .. MetricTable.OfStudy.Select(m => m.Path)];
        return $"`{Yaml.ScalarNode.Shorten(metric)}` is no figure of a capacity study{NearestName.Hint(metric, names)} "
            + $"(there are {NearestName.List(names)})";
    }

    private static string? Read(string text, string example, Func<string, Metric?> find, Func<string, string> fault,
        Func<string, Metric, string> name, out Threshold? threshold)
    {
        threshold = null;
        if (text.Length > 500)
            return "a threshold has at most 500 characters";
        if (Split(text) is not var (metric, comparison, value))
            return $"`{Yaml.ScalarNode.Shorten(text)}` is not a threshold; METRIC OP VALUE was expected, such as `{example}`, " +
                "where OP is one of `<`, `<=`, `>`, `>=`, `==`";
        if (find(metric) is not { } found)
            return fault(metric);
        if (Limit(found.Unit, value, out double limit) is { } error)
            return $"{error}, because `{metric}` is {UnitName(found.Unit)}";
        threshold = new Threshold(text.Trim(), name(metric, found), comparison, limit);
        return null;
    }

    private static string? Limit(MetricUnit unit, string text, out double limit)
    {
        string? error = MetricFigure.Read(unit, text, out limit);
        if (error is not null || unit != MetricUnit.Ratio || limit <= 1)
            return error;
        limit = 0;
        return $"`{text}` is above 1; write a ratio from 0 to 1 or a percentage such as `85%`";
    }

    private static string UnitName(MetricUnit unit) => unit switch
    {
        MetricUnit.Milliseconds => "a time",
        MetricUnit.Bytes => "a number of bytes",
        MetricUnit.Rate => "a rate in transactions per second",
        MetricUnit.BytesPerSecond => "a rate in bytes per second",
        MetricUnit.Ratio => "a ratio",
        _ => "a plain number",
    };

    private static (string Metric, string Comparison, string Value)? Split(string text)
    {
        (int first, int last) = (text.AsSpan().IndexOfAny('<', '>', '='), text.AsSpan().LastIndexOfAny('<', '>', '='));
        if (first < 0)
            return null;
        (string metric, string comparison, string value) = (text[..first].Trim(), text[first..(last + 1)], text[(last + 1)..].Trim());
        return comparison is "<" or "<=" or ">" or ">=" or "==" && IsWord(metric) && IsWord(value) ? (metric, comparison, value) : null;
    }

    private static bool IsWord(string text) => text.Length > 0 && !text.Any(char.IsWhiteSpace);
}
