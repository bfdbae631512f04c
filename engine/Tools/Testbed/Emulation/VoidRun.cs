using Aurigraph.Measurement;
using Aurigraph.Units;
using static System.FormattableString;

namespace Aurigraph.Testbed.Emulation;

/// <summary>Decides whether a run on emulated hardware says anything about its design. It does not if the nodes got more than their
/// budgets, if a budget was too small to enforce, or if the real machine or the load driver held the nodes back. Pure.</summary>
/// <param name="IsOverloaded">Whether the nodes committed less than they were offered.</param>
/// <param name="Budget">The busiest of the emulated resources. Its utilisation can exceed 1 if it was not enforced.</param>
internal sealed record VoidRun(bool IsOverloaded, Bottleneck Budget)
{
    /// <summary>The smallest budget, in cores of this machine, that may decide a run. Threads that have waited for their quota find the
    /// caches of the processor cold. That was measured to cost a container up to 0.0008 cores, which is a tenth of this.</summary>
    public const double CoresMin = 0.008;

    /// <summary>Samples of CPU time and the periods of quotas do not end exactly with the window.</summary>
    private const double UseMax = 1.1;

    // Guesses. Threads wait for a core well before the machine is full.
    private const double MachineShareMax = 0.8;
    private const double DiskShareMax = 0.5;
    private const double UnsentShareMax = 0.01;

    /// <summary>The slowdown of the run.</summary>
    public double Slowdown { get; init; } = 1;

    /// <summary>Whether the kernel had quotas for the nodes.</summary>
    public bool HasQuotas { get; init; }

    /// <summary>The use of the cores of each container, host and event loop, with its budget in cores of this machine.</summary>
    public IReadOnlyList<(Bottleneck Use, double Cores)> CoreBudgets { get; init; } = [];

    /// <summary>The busiest thread. It can prove that a budget was exceeded, but not that one was full, because other threads may share its
    /// work.</summary>
    public ThreadUse? Thread { get; init; }

    /// <summary>The share of this machine's cores that the run and the hypervisor took.</summary>
    public double MachineShare { get; init; }

    /// <summary>The share of the time in which the real disk was behind an emulated one.</summary>
    public double DiskShare { get; init; }

    /// <summary>The share of the load that the driver did not send.</summary>
    public double UnsentShare { get; init; }

    /// <summary>The warning that the run is void; null if it is not.</summary>
    public Warning? Warning => (HasQuotas ? TooSmall ?? Exceeded : Exceeded ?? TooSmall) is { } reason ? new(Warning.Void, reason)
        : TooFast is { } limit ? new(Warning.Void, $"{limit} Use a larger --slowdown.") { NeedsLargerSlowdown = true } : null;

    private string? TooSmall
    {
        get
        {
            (Bottleneck Use, double Cores)[] full =
                [.. CoreBudgets.Where(budget => budget.Cores < CoresMin && budget.Use.Utilisation >= LoadShares.Saturated)];
            if (full.Length == 0)
                return null;
            (Bottleneck use, double cores) = full.MinBy(budget => budget.Cores);
            double slowdownMax = Math.Floor(Math.Round(Slowdown * cores / CoresMin, digits: 6));
            return Invariant($"The budget of {use.Where} is {cores:0.#####} cores of this machine, which is too small to enforce. ")
                + (slowdownMax >= 1 ? Invariant($"Use a --slowdown of at most {slowdownMax}.") : "Give it more cores.");
        }
    }

    private string? Exceeded => Budget.Utilisation > UseMax ? Excess(Budget.Where, Budget.Utilisation)
        : Thread is { Share: > UseMax } thread ? Excess($"The thread `{thread.Name}` of {thread.Container}", thread.Share) : null;

    private string? TooFast
    {
        get
        {
            if (UnsentShare > UnsentShareMax)
                return $"The load driver did not send {NumberFormat.Percent(UnsentShare)} of the load.";
            if (!IsOverloaded || Budget.Utilisation >= Math.Max(LoadShares.Saturated, MachineShare))
                return null;
            if (MachineShare > MachineShareMax)
                return $"This machine was the limit, not the design: its cores were {NumberFormat.Percent(MachineShare)} busy.";
            // A store that cannot merge fast enough holds up its writes, which then look like those of a slow disk.
            bool waitsForMerges = Thread is { Merges: true, Share: >= LoadShares.Saturated };
            return DiskShare > DiskShareMax && !waitsForMerges ? "The disk of this machine was slower than the emulated ones." : null;
        }
    }

    private string Excess(string user, double share) => $"{user} used {NumberFormat.Percent(share)} of " + (HasQuotas
        ? "its budget. A quota is exact only over many of its periods, and is lifted while a node starts. Use a longer `duration`."
        : $"a budget that was not enforced, because the run had no control groups. The warning {Warning.NoBudgets} says how to get them.");
}
