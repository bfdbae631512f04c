using Aurigraph.Scenarios.Tables;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Traces;

/// <summary>A trace in steps of one length, as a scenario holds it.</summary>
/// <param name="Rates">The mean transactions per second in each step, from the first line on.</param>
/// <param name="Step">The length of a step.</param>
/// <param name="Reading">What was read.</param>
internal sealed record SteppedLoad(IReadOnlyList<double> Rates, Duration Step, TableReading Reading);
