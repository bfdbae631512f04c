using Aurigraph.Consensus.Messages;
using Aurigraph.Units;

namespace Aurigraph.Ordering.Appends;

/// <summary>An append that waits for bodies.</summary>
internal sealed class ParkedAppend(EntryMessage append, VirtualTime arrived)
{
    /// <summary>What is left of the append: its first entries may have entered the log already.</summary>
    public EntryMessage Append { get; set; } = append;

    /// <summary>When it arrived.</summary>
    public VirtualTime Arrived { get; } = arrived;

    /// <summary>The number of lost bodies when all bodies of this append were last seen here; null if they never were. While no further
    /// body is lost, nothing needs to be pulled for it.</summary>
    public long? CompleteAtLosses { get; set; }
}
