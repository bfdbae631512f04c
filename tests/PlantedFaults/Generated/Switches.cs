using System.Runtime.CompilerServices;

namespace Aurigraph.PlantedFaults.Tests.Generated;

/// <summary>The switches that generated mutants ask while one seed runs. A simulation has one thread, so each thread has its own.</summary>
/// <param name="on">By the number of a mutant: whether it is on.</param>
/// <param name="reached">Receives, by the number of a mutant, whether its switch was asked.</param>
/// <param name="stepsMax">After so many questions the run counts as endless.</param>
public sealed class Switches(bool[] on, bool[] reached, long stepsMax)
{
    private const long AllocatedBytesMax = 4_000_000_000;
    private const int StepsPerLook = 1 << 16;

    private static readonly TimeSpan LongestWait = TimeSpan.FromSeconds(30);

    /// <summary>A loop whose steps grow ever longer would need hours to reach the limit of steps. A seed takes about a second.</summary>
    private static readonly TimeSpan LongestRun = TimeSpan.FromSeconds(20);

    [ThreadStatic]
    private static Switches? _current;

    private readonly long _allocatedBefore = GC.GetAllocatedBytesForCurrentThread();
    private readonly long _began = TimeProvider.System.GetTimestamp();
    private bool _hasMutated;

    /// <summary>How often a switch was asked.</summary>
    public long Steps { get; private set; }

    /// <summary>Whether the run was ended because it looped, recursed, waited or allocated without end.</summary>
    public bool IsEndless { get; private set; }

    /// <summary>Called by mutated code. Every loop in it asks a switch, so this can end a run that would hang.</summary>
    /// <exception cref="InvalidOperationException">The run is endless.</exception>
    public static bool IsOn(int mutant) => _current is { } switches && switches.Ask(mutant);

    /// <summary>Runs code on this thread with these switches.</summary>
    public T Around<T>(Func<T> run)
    {
        _current = this;
        Thread thread = Thread.CurrentThread;
        long stepsBefore = -1;
        // A mutant may wait for a signal that never comes, and then asks no switch.
        using var watch = new Timer(_ =>
        {
            if (Interlocked.Exchange(ref stepsBefore, Steps) == Steps && thread.ThreadState.HasFlag(ThreadState.WaitSleepJoin))
            {
                IsEndless = true;
                thread.Interrupt();
            }
        }, null, LongestWait, LongestWait);
        try
        {
            return run();
        }
        finally
        {
            _current = null;
        }
    }

    private bool Ask(int mutant)
    {
        reached[mutant] = true;
        if (++Steps % StepsPerLook == 0)
        {
            IsEndless |= Steps > stepsMax || GC.GetAllocatedBytesForCurrentThread() - _allocatedBefore > AllocatedBytesMax
                || (_hasMutated && TimeProvider.System.GetElapsedTime(_began) > LongestRun);
        }
        _hasMutated |= on[mutant];
        IsEndless |= on[mutant] && !RuntimeHelpers.TryEnsureSufficientExecutionStack();
        return IsEndless ? throw new InvalidOperationException("The run does not end.") : on[mutant];
    }
}
