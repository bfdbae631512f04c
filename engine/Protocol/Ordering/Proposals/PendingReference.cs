using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Ordering.Proposals;

/// <summary>A reference that waits at the leader for its turn or for its body.</summary>
internal sealed class PendingReference(BatchReference reference, VirtualTime arrived)
{
    /// <summary>The batch.</summary>
    public BatchReference Reference { get; } = reference;

    /// <summary>When the reference arrived.</summary>
    public VirtualTime Arrived { get; } = arrived;

    /// <summary>When the leader last requested the body; zero if never.</summary>
    public VirtualTime PulledAt { get; private set; }

    /// <summary>How often the leader requested the body.</summary>
    public int Pulls { get; private set; }

    /// <summary>Records that the leader requests the body.</summary>
    public void Pull(VirtualTime now)
    {
        Pulls++;
        PulledAt = now;
    }
}
