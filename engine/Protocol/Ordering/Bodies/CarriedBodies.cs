using Aurigraph.Consensus;
using Aurigraph.Consensus.Log;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Ordering.Bodies;

/// <summary>Takes the bodies out of the log in memory once their entries are applied and durable. A log retains thousands of entries, and
/// a body may have megabytes. A follower that still lacks such an entry gets the reference, and pulls the body.</summary>
/// <param name="core">The consensus core.</param>
/// <param name="step">Bytes of applied bodies to collect first, because each removal copies a part of the log.</param>
internal sealed class CarriedBodies(IOrderingCore core, ByteCount step)
{
    private long _appliedBytes;

    /// <summary>The core knows that this entry is applied.</summary>
    public void Applied(LogEntry entry)
    {
        _appliedBytes += (entry.Payload as BatchPayload)?.Reference.Bytes ?? 0;
        if (_appliedBytes < step.Bytes)
            return;
        _appliedBytes = 0;
        core.Lighten(LogIndex.Min(core.AppliedIndex, core.DurableIndex), BatchPayload.WithoutBody);
    }
}
