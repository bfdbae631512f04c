namespace Aurigraph.History;

/// <summary>The figures that a list shows. Null if they were not measured.</summary>
/// <param name="CommittedTps">Committed transactions per second.</param>
/// <param name="FinalityP95">95th percentile of finality, ms.</param>
/// <param name="KneeTps">Highest sustained load of a capacity study with one scenario, transactions per second.</param>
/// <param name="FinalityP95IsAtLeast">Whether that percentile is only a lower bound.</param>
public sealed record KeyFigures(double? CommittedTps, double? FinalityP95, double? KneeTps, bool FinalityP95IsAtLeast = false);
