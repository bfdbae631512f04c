using Aurigraph.Consensus;
using Aurigraph.Consensus.Log;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Ordering.Bodies;

/// <summary>Takes the bodies out of the log in memory once their entries are applied and durable. A log retains thousands of entries, and
/// a body may have megabytes. A follower that still lacks such an entry gets the reference, and pulls the body.</summary>
/// <remarks>Invariant: an entry that carries a body in the log has a reference to its bytes.</remarks>
/// <param name="core">The consensus core.</param>
/// <param name="step">Bytes of applied bodies to collect first, because each removal copies a part of the log.</param>
internal sealed class CarriedBodies(IOrderingCore core, ByteCount step)
{
    // The bodies whose entries have given them up since the core's output was last sent.
    [KeptAtRest]
    private readonly List<BatchBody> _removed = [];

    private long _appliedBytes;

    /// <summary>The core knows that this entry is applied.</summary>
    public void Applied(LogEntry entry)
    {
        _appliedBytes += (entry.Payload as BatchPayload)?.Reference.Bytes ?? 0;
        if (_appliedBytes < step.Bytes)
            return;
        _appliedBytes = 0;
        core.Lighten(LogIndex.Min(core.AppliedIndex, core.DurableIndex), Remove);
    }

    /// <summary>Returns the bytes of the removed bodies. That waits for the core's output, whose appends may still carry them.</summary>
    public void OutputSent()
    {
        foreach (BatchBody body in _removed)
            body.Return();
        _removed.Clear();
    }

    private LogEntry Remove(LogEntry entry)
    {
        if (BatchPayload.BodyOf(entry) is { } body && BodyLoan.Covers(body.Payload.Content))
            _removed.Add(body);
        return BatchPayload.WithoutBody(entry);
    }
}
