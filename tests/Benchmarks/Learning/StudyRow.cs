namespace Aurigraph.Benchmarks.Learning;

/// <summary>A measurement of a study, as a row of its ledger.</summary>
/// <param name="Name">Unique in its table for one seed.</param>
/// <param name="Scenario">The scenario that projects it, relative to the ledger.</param>
/// <param name="Overrides">What changes in that scenario.</param>
/// <param name="Metric">A figure of the summary.</param>
/// <param name="Measured">Its measured value.</param>
/// <param name="Unit">The unit of that value.</param>
/// <param name="System">What was measured; without commas.</param>
/// <param name="Note">Without commas.</param>
internal sealed record StudyRow(
    string Name, string Scenario, IReadOnlyList<string> Overrides, string Metric, double Measured, string Unit, string System, string Note);
