namespace Aurigraph.Worlds.Journal;

/// <summary>What single threads of a node have used, and the node's share of the garbage collection of its process.</summary>
/// <param name="LoopNanoseconds">CPU time of the loop; 0 where the system does not tell.</param>
/// <param name="AllocatedBytes">Bytes allocated on the managed heap.</param>
/// <param name="PauseNanoseconds">Time for which collections stopped the process.</param>
/// <param name="WriterNanoseconds">CPU time of the writers of log, archive and checkpoints; 0 where the system does not tell.</param>
public readonly record struct RuntimeUse(long LoopNanoseconds, long AllocatedBytes, long PauseNanoseconds, long WriterNanoseconds = 0)
{
    /// <summary>Adds the counters.</summary>
    public static RuntimeUse operator +(RuntimeUse left, RuntimeUse right) => left.With(right, (a, b) => a + b);

    /// <summary>Combines each counter with the same counter of another reading.</summary>
    public RuntimeUse With(RuntimeUse other, Func<long, long, long> combine) => new(
        combine(LoopNanoseconds, other.LoopNanoseconds),
        combine(AllocatedBytes, other.AllocatedBytes),
        combine(PauseNanoseconds, other.PauseNanoseconds),
        combine(WriterNanoseconds, other.WriterNanoseconds));
}
