using Aurigraph.Measurement;

namespace Aurigraph.Testbed;

/// <summary>Result of a live run.</summary>
/// <param name="Result">The measurements.</param>
/// <param name="Usage">CPU use of the processes over time.</param>
public sealed record LiveOutcome(RunResult Result, ProcessorUsage Usage)
{
    /// <summary>The share of the machine that others took in the measurement window, from 0 to 1; 0 if it is not known.</summary>
    public double ForeignShare { get; init; }

    /// <summary>Cores that went to no process of the run in that window: to the kernel, a hypervisor or other programs. Not negative; that
    /// of the worst machine.</summary>
    public double OutsideCores { get; init; }
}
