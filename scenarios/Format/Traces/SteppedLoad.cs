using Aurigraph.Scenarios.Tables;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Traces;

/// <summary>A trace in steps of one length, as a scenario holds it.</summary>
/// <param name="Rates">The mean transactions per second in each step, from the first line on.</param>
/// <param name="Step">The length of a step.</param>
/// <param name="Reading">What was read.</param>
internal sealed record SteppedLoad(IReadOnlyList<double> Rates, Duration Step, TableReading Reading)
{
    /// <summary>The highest rate after the last step, with its time; the default if the steps cover the whole file.</summary>
    public (double Rate, Duration At) LaterPeak { get; init; }
}
