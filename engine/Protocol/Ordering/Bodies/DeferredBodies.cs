using Aurigraph.Consensus.Log;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Ordering.Bodies;

/// <summary>Keeps small bodies off the disk until their entries are written, so that one sync serves both. Pure.</summary>
/// <remarks>Invariant: the first write that names a deferred body takes it along. The core counts and confirms an entry only after that
/// write, so nothing is acknowledged before entry and body are durable.</remarks>
internal sealed class DeferredBodies(OrderingSettings settings, BodyTable bodies)
{
    /// <summary>These bytes bypass the <see cref="WriteBudget"/>, and a vote may wait for them. So they are half of its minimum.</summary>
    internal const long BytesMax = 500_000;

    private readonly List<HeldBody> _named = [];
    private readonly long _bytesMax = settings.Constants.Of(NodeConstant.DeferredBodyBytes, BytesMax);

    /// <summary>Defers a checked body. Returns false if it needs a write of its own.</summary>
    public bool TryDefer(HeldBody held)
    {
        long bytes = held.Reference.Bytes;
        if (bytes > settings.SmallBody.Bytes || bodies.DeferredBytes + bytes > _bytesMax)
            return false;
        bodies.SetDeferral(held, Deferral.AwaitsEntry);
        return true;
    }

    /// <summary>Returns the bodies that must be written with these entries.</summary>
    public HeldBody[] TakeFor(EntrySlice entries)
    {
        if (bodies.DeferredBytes == 0)
            return [];
        foreach (LogEntry entry in entries)
        {
            if (entry.Payload is not BatchPayload batch || bodies.Find(batch.Reference.Id) is not { Deferral: Deferral.AwaitsEntry } held)
                continue;
            bodies.SetDeferral(held, Deferral.AwaitsSync);
            _named.Add(held);
        }
        HeldBody[] taken = [.. _named];
        _named.Clear();
        return taken;
    }

    /// <summary>A body has become durable with its entry.</summary>
    public void OnStored(HeldBody held)
    {
        bodies.SetDeferral(held, Deferral.None);
        bodies.MarkDurable(held.Reference.Id);
    }
}

/// <summary>How far a body is on its way to the disk together with its entry.</summary>
internal enum Deferral : byte
{
    /// <summary>It is not deferred, or no longer.</summary>
    None,

    /// <summary>It is checked, and only in memory.</summary>
    AwaitsEntry,

    /// <summary>The disk has it and its entry, but they are not durable yet.</summary>
    AwaitsSync,
}
