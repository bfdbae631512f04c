using System.Globalization;
using Aurigraph.Measurement.Learning;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Tables;
using Aurigraph.Units;

namespace Aurigraph.Reports.Learning;

/// <summary>What was learned from a running network, in the sentences and tables that the page and the terminal share.</summary>
internal static class LearnedWords
{
    public const string LoadIsInput = "The load is an input, so the projected TPS differs only where the model cannot carry it.";

    /// <summary>The load of the steady steps, in TPS; null if none has one.</summary>
    public static (double Mean, double Low, double High)? LoadOf(LearnedNetwork learned) =>
        learned.Steps.Where(step => step.IsSteady).Select(step => step.Measured.Tps).OfType<double>().ToList() is [_, ..] rates
            ? (rates.Average(), rates.Min(), rates.Max()) : null;

    /// <summary>The load that was read. No backtest can show that it is wrong by a factor, so the reader must.</summary>
    public static string Load(LearnedNetwork learned, LoadOrigin? origin) => LoadOf(learned) is not var (mean, low, high)
        ? "No load was read."
        : $"Check the load that was read: a mean of {NumberFormat.Short(mean)} TPS"
            + (NumberFormat.Short(low) == NumberFormat.Short(high) ? "."
                : $", from {NumberFormat.Short(low)} to {NumberFormat.Short(high)}.")
            + (origin is null ? "" : $" It is {origin.Counter}.");

    /// <summary>Whether the network is well described, and then how many costs the data determines.</summary>
    public static string Verdict(LearnedNetwork learned, LoadOrigin? origin) =>
        (origin?.Doubt is null ? "" : "The load is in doubt, and so is every cost. ")
        + $"{Described(learned, origin)} {Determined(learned)}.";

    /// <summary>What was fitted to which range, and what was held out.</summary>
    public static string Basis(LearnedNetwork learned)
    {
        if (learned.Steps is not [var first, ..])
            return "The range has no steps.";
        int unsteady = learned.Steps.Count(step => !step.IsSteady);
        return $"{Counted.Of(learned.Steps.Count, "step")} from {Time(first.End - StepOf(learned))} to {Time(learned.Steps[^1].End)} UTC"
            + (unsteady == 0 ? "" : $"; {NumberFormat.Count(unsteady)} with a gap, a restart or an election "
                + $"{(unsteady == 1 ? "is" : "are")} left out")
            + $". The projections were fitted until {Time(learned.FittedUntil)}, and the rest was held out. The costs use the whole range.";
    }

    /// <summary>The length of a step; zero if there are fewer than two.</summary>
    public static TimeSpan StepOf(LearnedNetwork learned) =>
        learned.Steps is [var first, var second, ..] ? second.End - first.End : default;

    /// <summary>A failed check is the verdict here, so it is not repeated as a caveat.</summary>
    public static Caveats CaveatsOf(LearnedNetwork learned) => Caveats.OfCosts(learned.Software, failedCheck: null);

    /// <summary>The large errors, the worst first; null if there is none.</summary>
    public static string? LargeErrors(LearnedNetwork learned) => learned.IsWellDescribed ? null
        : "projected " + Listed([.. learned.Errors.Where(error => error.IsLarge).OrderByDescending(e => e.MeanAbsolute / e.Limit)
            .Select(error => $"{LearnedFigure.For(error).Name} is off by {NumberFormat.Percent(error.MeanAbsolute)}")]);

    public static ReportTable Errors(LearnedNetwork learned) => new("errors", "Errors on the held-out part",
        "Projected minus measured, relative to measured; a positive bias means that the projection is too high",
        [new("Figure", ColumnKind.Head), new("Mean error", ColumnKind.Strong), new("Bias", ColumnKind.Number),
            new("Limit", ColumnKind.Number), new("Verdict", ColumnKind.Verdict)],
        [.. learned.Errors.Select(error => new[]
        {
            LearnedFigure.For(error).Title, NumberFormat.Percent(error.MeanAbsolute), NumberFormat.Change(error.Bias),
            NumberFormat.Percent(error.Limit), error.IsLarge ? "fails" : "holds",
        })]);

    public static ReportTable Costs(LearnedNetwork learned) => new("costs", Determined(learned),
        "Keys of the cost table, with idle costs per second; a cost that is not determined is mostly a guess, and keeps a wide interval",
        [new("Cost", ColumnKind.Head), new("Value", ColumnKind.Strong), new("90 % interval", ColumnKind.Number), new("Determined")],
        [.. learned.Costs.Select(cost => new[]
        {
            cost.Key, Amount(cost, cost.Value), NumberFormat.Range(Amount(cost, cost.Low), Amount(cost, cost.High)),
            (cost.IsDetermined ? "yes" : "no") + (cost.MixedWith.Count > 0 ? $"; mixed with {Listed(cost.MixedWith)}" : ""),
        })]);

    private static string Described(LearnedNetwork learned, LoadOrigin? origin)
    {
        if (learned.Errors.Count == 0)
            return "It is unknown how well this network is described: no held-out step could be compared.";
        if (learned.IsWellDescribed)
        {
            PastError most = learned.Errors.MaxBy(error => error.MeanAbsolute)!;
            return (origin?.Doubt is null ? "This network is well described: the" : "With the load as it was read, the")
                + $" largest mean error is {NumberFormat.Percent(most.MeanAbsolute)}, in {LearnedFigure.For(most).Name}.";
        }
        return $"This network is not well described: {LargeErrors(learned)}.";
    }

    private static string Determined(LearnedNetwork learned)
    {
        int known = learned.Costs.Count(cost => cost.IsDetermined);
        string all = Counted.Of(learned.Costs.Count, "cost");
        return known == 0 ? $"The data determines only sums of its {all}, which hold for loads like the observed ones"
            : $"The data determines {NumberFormat.Count(known)} of {all}";
    }

    private static string Listed(IReadOnlyList<string> items) =>
        items.Count == 1 ? items[0] : $"{string.Join(", ", items.SkipLast(1))} and {items[^1]}";

    private static string Time(DateTimeOffset time) => time.UtcDateTime.ToString("yyyy-MM-dd HH:mm:ss", CultureInfo.InvariantCulture);

    private static string Amount(LearnedCost cost, double value)
    {
        string[] units = cost.Unit == "bytes" ? ["B", "KB", "MB", "GB"] : ["ns", "us", "ms", "s"];
        (double scale, string unit) =
            value switch { >= 1e9 => (1e9, units[3]), >= 1e6 => (1e6, units[2]), >= 1e3 => (1e3, units[1]), _ => (1, units[0]) };
        string digits = (value / scale) switch { >= 100 => "0", >= 10 => "0.#", >= 1 => "0.##", _ => "0.###" };
        return $"{(value / scale).ToString(digits, CultureInfo.InvariantCulture)} {unit}";
    }
}
