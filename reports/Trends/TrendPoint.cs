namespace Aurigraph.Reports.Trends;

/// <summary>One result in a trend.</summary>
/// <param name="Id">ID of the result.</param>
/// <param name="At">When it was recorded.</param>
/// <param name="Version">Version of the program.</param>
/// <param name="Build">Hash of the program's code.</param>
/// <param name="ScenarioHash">Hash of the scenario without its seed.</param>
/// <param name="Seed">The seed.</param>
/// <param name="Value">The figure, in the unit of the result's document.</param>
/// <param name="IsAtLeast">Whether the value is only a lower bound.</param>
public sealed record TrendPoint(
    long Id, DateTimeOffset At, string Version, string Build, string ScenarioHash, ulong Seed, double Value, bool IsAtLeast = false);
