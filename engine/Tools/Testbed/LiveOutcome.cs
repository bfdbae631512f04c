using Aurigraph.Measurement;

namespace Aurigraph.Testbed;

/// <summary>Result of a live run.</summary>
/// <param name="Result">The measurements.</param>
/// <param name="Usage">CPU use of the processes over time.</param>
public sealed record LiveOutcome(RunResult Result, ProcessorUsage Usage)
{
    /// <summary>The share of the machine that others took in the measurement window, from 0 to 1; 0 if it is not known.</summary>
    public double ForeignShare { get; init; }
}
