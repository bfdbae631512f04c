using Aurigraph.Measurement.Learning;
using Aurigraph.Reports.Learning;

namespace Aurigraph.Reports.Tests.Learning;

/// <summary>Made-up results of learning from a network.</summary>
internal static class SampleNetwork
{
    public static readonly DateTimeOffset Start = new(2031, 3, 2, 14, 30, 0, TimeSpan.Zero);

    public static LearnedFiles Files { get; } =
        new("costs.yaml", "costs.html", null, "aurigraph-sim capacity etcd.yaml --set costs=costs.yaml");

    /// <summary>Five minutes, of which steps 20 to 22 are a gap.</summary>
    public static LearnedNetwork Short { get; } = Of(60, 5);

    /// <summary>48 hours, with large errors.</summary>
    public static LearnedNetwork Long { get; } = Of(5_760, 30) with
    {
        Errors = [new("tps", 0, 0, 0.1), new("finality", 0.3, -0.3, 0.25), new("cpu", 0.42, 0.4, 0.2), new("memory", 0.02, 0, 0.15)],
    };

    private static LearnedNetwork Of(int steps, int seconds) => new()
    {
        Scenario = "three-members",
        Software = "etcd",
        Costs =
        [
            new("messageConstant", "nanoseconds", 21_400, 18_000, 25_100, true, []),
            new("messagePerByte", "nanoseconds", 0.8, 0.05, 14, false, ["hashPerByte", "applyPerTransaction"]),
            new("memoryPerProcess", "bytes", 48e6, 45e6, 51e6, true, []),
        ],
        Steps = [.. Enumerable.Range(0, steps).Select(i => Step(Start.AddSeconds((i + 1) * seconds), (double)i / steps,
            isSteady: i < steps / 3 || i >= (steps / 3) + (steps / 20)))],
        FittedUntil = Start.AddSeconds(steps * 2 / 3 * seconds),
        Errors = [new("tps", 0, 0, 0.1), new("finality", 0.11, -0.1, 0.25), new("cpu", 0.06, 0.04, 0.2), new("memory", 0.02, 0, 0.15)],
        Open = ["All requests had one size, so the cost per byte is a guess. A few minutes with four times the size would settle it."],
        Notes = ["The scrapes have one gap."],
    };

    private static CheckedStep Step(DateTimeOffset end, double share, bool isSteady)
    {
        double tps = Math.Round(1_200 + (800 * Math.Sin(12 * share))), noise = 1 + (0.05 * Math.Sin(211 * share));
        var projected = new StepFigures(tps, 3 + (tps / 900), 0.1 + (tps / 2_000), 150e6 + (40e6 * share));
        return !isSteady ? new CheckedStep(end, false, default, default) : new CheckedStep(end, true,
            projected with { FinalityMs = projected.FinalityMs * 1.1 * noise, Cores = projected.Cores * noise }, projected);
    }
}
