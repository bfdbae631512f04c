using System.Globalization;
using Aurigraph.Experiment;
using Aurigraph.Measurement;

namespace Aurigraph.Capacity.Search;

/// <summary>
/// The service level of a study when the user states none: the finality thresholds that all scenarios have in common, or else the usual
/// level. If a network misses the usual level even when idle, for example over long distances, the limit is twice the finality of the
/// slowest idle network. The same level applies to all scenarios of a study.
/// </summary>
/// <param name="Conditions">The conditions that a load must meet.</param>
/// <param name="Reason">A clause that says why it is not the usual level; empty when it is.</param>
public sealed record DefaultServiceLevel(IReadOnlyList<Threshold> Conditions, string Reason)
{
    private const double IdleTimes = 2;
    private static readonly Threshold UsualFinality = new("finality.p95 < 200ms", "finality.p95", "<", 200);
    private static readonly Threshold NothingLost = new("lost == 0", "lost", "==", 0);

    /// <summary>The level that applies when nothing else determines it.</summary>
    public static DefaultServiceLevel Standard { get; } = new([UsualFinality, NothingLost], "");

    /// <summary>The conditions as text.</summary>
    public string Text => string.Join(", ", Conditions.Select(c => c.Expression));

    /// <summary>Determines the level from the thresholds of the scenarios.</summary>
    /// <param name="scenarios">All scenarios of the study, at least one.</param>
    public static DefaultServiceLevel Of(IReadOnlyList<ExperimentDefinition> scenarios)
    {
        ArgumentNullException.ThrowIfNull(scenarios);
        List<Threshold> shared = [.. scenarios[0].Thresholds.Where(IsLimitOfFinality)
            .Where(limit => scenarios.Skip(1)
                .All(s => s.Thresholds.Any(t => (t.Metric, t.Comparison, t.Limit) == (limit.Metric, limit.Comparison, limit.Limit))))];
        return shared.Count == 0 ? Standard : new DefaultServiceLevel([.. shared, NothingLost],
            $"these are the finality thresholds of {(scenarios.Count == 1 ? "the scenario" : "all scenarios")}");
    }

    /// <summary>Returns this level, or a less strict one if an idle network cannot meet the usual level.</summary>
    /// <param name="idle">The finality of each scenario when almost idle. Scenarios that could not be tested are left out.</param>
    public DefaultServiceLevel Given(IReadOnlyList<(string Scenario, Distribution Finality)> idle)
    {
        ArgumentNullException.ThrowIfNull(idle);
        List<(string Scenario, double P95)> times =
            [.. idle.Where(i => i.Finality.P95 is not null && !i.Finality.IsAtLeast(95)).Select(i => (i.Scenario, i.Finality.P95!.Value))];
        if (this != Standard || times.TrueForAll(t => t.P95 < UsualFinality.Limit))
            return this;
        (string scenario, double slowest) = times.MaxBy(t => t.P95);
        double limit = TwoDigits(IdleTimes * slowest);
        return new DefaultServiceLevel(
            [new Threshold(Text($"finality.p95 < {limit}ms"), UsualFinality.Metric, UsualFinality.Comparison, limit), NothingLost],
            Text($"even with almost no load, {scenario} already takes {slowest:0} ms, so no load can meet the usual ")
                + Text($"{UsualFinality.Limit:0} ms; the limit is about twice the idle time"));

        static string Text(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);
    }

    private static bool IsLimitOfFinality(Threshold threshold) => threshold is { Limit: > 0, LimitedFinality: not null };

    /// <summary>Rounds to two significant digits. The argument is at least the usual limit, so it has three digits or more.</summary>
    private static double TwoDigits(double milliseconds)
    {
        double unit = Math.Pow(10, Math.Floor(Math.Log10(milliseconds)) - 1);
        return Math.Round(milliseconds / unit) * unit;
    }
}
