namespace Aurigraph.Worlds.Journal;

/// <summary>What the event loop of a node has used, and the node's share of the garbage collection of its process.</summary>
/// <param name="LoopNanoseconds">CPU time of the loop; 0 where the system does not tell.</param>
/// <param name="AllocatedBytes">Bytes allocated on the managed heap.</param>
/// <param name="PauseNanoseconds">Time for which collections stopped the process.</param>
public readonly record struct RuntimeUse(long LoopNanoseconds, long AllocatedBytes, long PauseNanoseconds)
{
    /// <summary>Adds the counters.</summary>
    public static RuntimeUse operator +(RuntimeUse left, RuntimeUse right) => left.With(right, (a, b) => a + b);

    /// <summary>Combines each counter with the same counter of another reading.</summary>
    public RuntimeUse With(RuntimeUse other, Func<long, long, long> combine) => new(
        combine(LoopNanoseconds, other.LoopNanoseconds),
        combine(AllocatedBytes, other.AllocatedBytes),
        combine(PauseNanoseconds, other.PauseNanoseconds));
}
