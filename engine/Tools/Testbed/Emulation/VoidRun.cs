using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Emulation;

/// <summary>Decides whether a run on emulated hardware says anything about its design. It does not if the nodes got more than their
/// budgets, or if the real machine or the load driver held them back. Pure.</summary>
/// <param name="IsOverloaded">Whether the nodes committed less than they were offered.</param>
/// <param name="Budget">The busiest of the emulated resources. Its utilisation can exceed 1 if it was not enforced.</param>
internal sealed record VoidRun(bool IsOverloaded, Bottleneck Budget)
{
    /// <summary>Samples of CPU time and the periods of quotas do not end exactly with the window.</summary>
    private const double UseMax = 1.1;

    // Guesses. Threads wait for a core well before the machine is full.
    private const double MachineShareMax = 0.8;
    private const double DiskShareMax = 0.5;
    private const double UnsentShareMax = 0.01;

    /// <summary>The share of this machine's cores that the run and the hypervisor took.</summary>
    public double MachineShare { get; init; }

    /// <summary>The share of the time in which the real disk was behind an emulated one.</summary>
    public double DiskShare { get; init; }

    /// <summary>The share of the load that the driver did not send.</summary>
    public double UnsentShare { get; init; }

    /// <summary>The warning that the run is void; null if it is not.</summary>
    public Warning? Warning => Reason is { } reason ? new(Warning.Void, reason) : null;

    private string? Reason
    {
        get
        {
            const string Remedy = "Use a larger --slowdown.";
            if (Budget.Utilisation > UseMax)
            {
                return $"{Budget.Where} used {NumberFormat.Percent(Budget.Utilisation)} of a budget that was not enforced. "
                    + "Limiting CPU time usually needs root.";
            }
            if (UnsentShare > UnsentShareMax)
                return $"The load driver did not send {NumberFormat.Percent(UnsentShare)} of the load. {Remedy}";
            if (!IsOverloaded || Budget.Utilisation >= Math.Max(LoadShares.Saturated, MachineShare))
                return null;
            if (MachineShare > MachineShareMax)
                return $"This machine was the limit, not the design: its cores were {NumberFormat.Percent(MachineShare)} busy. {Remedy}";
            return DiskShare > DiskShareMax ? $"The disk of this machine was slower than the emulated ones. {Remedy}" : null;
        }
    }
}
