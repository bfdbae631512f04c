namespace Aurigraph.Capacity.Claims;

/// <summary>A figure of a scenario.</summary>
/// <param name="Value">In the unit of its metric.</param>
/// <param name="Low">Low end of its interval; null without an interval.</param>
/// <param name="High">High end of its interval; null without an interval.</param>
/// <param name="Sum">The calculation, such as "4 x 12 + 4 x 11 + 6 x 6 = 128"; empty when there is none.</param>
public sealed record ClaimFigure(double Value, double? Low = null, double? High = null, string Sum = "");
