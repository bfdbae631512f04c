using System.Globalization;
using System.Text.RegularExpressions;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Reports.Comparison;

/// <summary>A rule for changes between two results that are not acceptable: <c>throughput.committedTps drops 5%</c>, <c>finality.p95 rises
/// 20ms</c>.</summary>
public sealed partial class ChangeRule
{
    private const string Expected =
        "METRIC drops|rises|changes VALUE was expected, for example \"throughput.committedTps drops 5%\" or \"finality.p95 rises 20ms\".";

    private static readonly Dictionary<string, double> Milliseconds =
        DurationText.Symbols.ToDictionary(unit => unit.Name, unit => unit.Nanoseconds / 1e6, StringComparer.Ordinal);
    private static readonly Dictionary<string, double> Bytes =
        new(StringComparer.Ordinal) { ["B"] = 1, ["KB"] = 1e3, ["MB"] = 1e6, ["GB"] = 1e9 };
    private static readonly Dictionary<string, double> Counts =
        new(StringComparer.Ordinal) { [""] = 1, ["K"] = 1e3, ["M"] = 1e6, ["G"] = 1e9 };
    private static readonly Dictionary<string, double> Rates = new(StringComparer.Ordinal) { [""] = 1, ["K"] = 1e3, ["M"] = 1e6,
        ["G"] = 1e9, ["/s"] = 1, ["K/s"] = 1e3, ["M/s"] = 1e6, ["G/s"] = 1e9 };
    private static readonly Dictionary<string, double> ByteRates =
        new(StringComparer.Ordinal) { ["B/s"] = 1, ["KB/s"] = 1e3, ["MB/s"] = 1e6, ["GB/s"] = 1e9 };

    private ChangeRule(string expression, string metric, ChangeDirection direction, double value, string unit) =>
        (Expression, Metric, Direction, Value, Unit) = (expression, metric, direction, value, unit);

    /// <summary>The rule as written.</summary>
    public string Expression { get; }

    /// <summary>The metric as written.</summary>
    public string Metric { get; }

    /// <summary>The forbidden direction.</summary>
    public ChangeDirection Direction { get; }

    /// <summary>The smallest change that counts, in <see cref="Unit"/>. With 0, any change in that direction counts.</summary>
    public double Value { get; }

    /// <summary><c>%</c> (relative to A) or a unit of the metric.</summary>
    public string Unit { get; }

    private bool AllowsNoise { get; init; }

    /// <summary>The rules for a user who gives none. Noise excuses no lost transaction. Nor does it excuse a lower knee: the seeds
    /// of a study also draw uncertain costs, so their range is too wide for that.</summary>
    public static IReadOnlyList<ChangeRule> Standard(ResultKind kind) => kind == ResultKind.Run
        ? [BeyondNoise("committedTps drops 5%"), BeyondNoise("finality.p95 rises 10%"), Parse("lost rises 0")]
        : [Parse("knee drops 5%")];

    /// <summary>Parses a rule.</summary>
    /// <exception cref="FormatException">The text is not a rule. The message says what was expected.</exception>
    public static ChangeRule Parse(string expression)
    {
        ArgumentNullException.ThrowIfNull(expression);
        Match match = Shape().Match(expression);
        if (!match.Success)
            throw new FormatException($"{expression}: this is not a rule. {Expected}");
        ChangeDirection direction = match.Groups["verb"].Value switch { "drops" => ChangeDirection.Drops, "rises" => ChangeDirection.Rises,
            _ => ChangeDirection.Changes };
        double value = double.Parse(match.Groups["value"].ValueSpan, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture);
        if (!double.IsFinite(value) || value > 1e15)
            throw new FormatException($"{expression}: {match.Groups["value"].Value} is too large. {Expected}");
        return new ChangeRule(expression, match.Groups["metric"].Value, direction, value, match.Groups["unit"].Value);
    }

    /// <summary>Applies the rule to a comparison.</summary>
    /// <returns>One outcome per figure that the metric refers to.</returns>
    /// <exception cref="FormatException">The metric is unknown, or does not have this unit.</exception>
    public IReadOnlyList<ChangeOutcome> Judge(ResultComparison comparison)
    {
        ArgumentNullException.ThrowIfNull(comparison);
        (IReadOnlyList<ComparedFigure> figures, string? error) = comparison.Find(Metric);
        if (error is not null)
            throw new FormatException($"{Expression}: {error}");
        double factor = Factor(figures.Count > 0 ? figures[0].Metric : Metric);
        return [.. figures.Select(f => Judge(f, factor, comparison.IsRepetition))];
    }

    /// <summary>Applies the rule to one figure.</summary>
    /// <exception cref="FormatException">The figure does not have the unit of the rule.</exception>
    internal ChangeOutcome Judge(ComparedFigure figure) => Judge(figure, Factor(figure.Metric), isRepetition: false);

    private static ChangeRule BeyondNoise(string expression)
    {
        ChangeRule rule = Parse(expression);
        return new ChangeRule(expression, rule.Metric, rule.Direction, rule.Value, rule.Unit) { AllowsNoise = true };
    }

    private ChangeOutcome Judge(ComparedFigure figure, double factor, bool isRepetition)
    {
        if (figure.A is not { } a || figure.B is not { } b)
        {
            bool both = figure.A is null && figure.B is null;
            return new ChangeOutcome(this, figure, !both, both ? $"{figure.Name} has no value in either result."
                : $"{figure.Name} has no value in {(figure.A is null ? "A" : "B")}, which counts as a change.");
        }
        double change = Unit == "%" ? figure.Relative!.Value : b - a;
        double towards = Direction switch { ChangeDirection.Drops => -change, ChangeDirection.Rises => change, _ => Math.Abs(change) };
        // Tolerance for rounding, so that a change of exactly the given size counts.
        bool applies = towards > 0 && towards >= Value * factor * (1 - 1e-12) && !(AllowsNoise && figure.IsWithinNoise);
        if (!figure.IsExact)
            return JudgeBounds(figure, applies, isRepetition);
        string relative = figure.IsRatio && Unit == "%" && a != 0 ? $", {NumberFormat.Change(change)} of A" : "";
        string moved = change == 0 ? "did not change"
            : figure.TextA == figure.TextB ? $"stayed near {figure.TextA} ({figure.Change}{relative})"
            : $"went from {figure.TextA} to {figure.TextB} ({figure.Change}{relative})";
        string noise = change == 0 || figure.Noise is null ? ""
            : $", {(figure.IsWithinNoise ? "within" : "beyond")} the noise of {figure.NoiseText}";
        return new ChangeOutcome(this, figure, applies, $"{figure.Name} {moved}{noise}.");
    }

    /// <summary>Passes only if the rule holds for all values above the lower bounds.</summary>
    private ChangeOutcome JudgeBounds(ComparedFigure figure, bool appliesAtBounds, bool isRepetition)
    {
        if (isRepetition && (figure.A, figure.IsAtLeastA) == (figure.B, figure.IsAtLeastB))
            return new ChangeOutcome(this, figure, false, $"{figure.Name} is {figure.TextA} in both runs, which measured the same.");
        bool isOpen = (figure.IsAtLeastB && Direction != ChangeDirection.Drops)
            || (figure.IsAtLeastA && Direction != ChangeDirection.Rises);
        bool isProven = appliesAtBounds && !(figure.B > figure.A ? figure.IsAtLeastA : figure.IsAtLeastB);
        bool applies = appliesAtBounds || isOpen;
        string doubt = applies && !isProven ? " A lower bound cannot rule out this change; a longer `drain` may give the exact value." : "";
        return new ChangeOutcome(this, figure, applies,
            $"{figure.Name} went from {figure.TextA} to {figure.TextB} ({figure.Change}).{doubt}");
    }

    private double Factor(string path)
    {
        if (Unit == "%")
            return 0.01;
        Dictionary<string, double> units = MetricTable.UnitOf(path) switch
        {
            MetricUnit.Milliseconds => Milliseconds,
            MetricUnit.Bytes => Bytes,
            MetricUnit.BytesPerSecond => ByteRates,
            MetricUnit.Rate => Rates,
            MetricUnit.Ratio => new(StringComparer.Ordinal) { [""] = 1 },
            _ => Counts,
        };
        if (units == Milliseconds && DurationText.UnitOf(Unit) is { } nanoseconds)
            return nanoseconds / 1e6;
        return units.TryGetValue(Unit, out double factor)
            ? factor
            : throw new FormatException(
                $"{Expression}: {(Unit.Length == 0 ? "the value has no unit" : $"{Unit} is not a unit of {Metric}")}; expected % or "
                    + $"{string.Join(", ", units.Keys.Select(u => u.Length == 0 ? "a plain number" : u))}.");
    }

    [GeneratedRegex(
        @"^\s*(?<metric>\S+)\s+(?<verb>drops|rises|changes)\s+(?:by\s+)?(?<value>[0-9]+(?:\.[0-9]+)?)\s*(?<unit>%|[\p{L}/]{1,12})?\s*$",
        RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Shape();
}

/// <summary>The outcome of a rule for one figure.</summary>
/// <param name="Rule">The rule.</param>
/// <param name="Figure">The figure.</param>
/// <param name="Applies">Whether the change is unacceptable. A figure that only one result has counts as a change. So does
/// a change that lower bounds cannot rule out.</param>
/// <param name="Text">The finding in one sentence.</param>
public sealed record ChangeOutcome(ChangeRule Rule, ComparedFigure Figure, bool Applies, string Text);
