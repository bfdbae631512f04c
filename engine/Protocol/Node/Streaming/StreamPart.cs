using Aurigraph.Node.Batches;
using Aurigraph.Node.Operations;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Node.Streaming;

/// <summary>Consecutive entries of the committed stream that a subscriber checks, archives and relays together. Usually this is a whole
/// message. Larger messages have several parts, so that several cores can check them.</summary>
internal sealed class StreamPart
{
    private readonly OwnBodies _own;
    private long _transactions;
    private long _hashedBytes;
    private bool _isMaterialised;
    private int _holders = 1;

    /// <summary>Takes the entries of a message from a position on, up to a gap or until there are enough bytes.</summary>
    public StreamPart(StreamBatch message, int first, long enough, OwnBodies own)
    {
        _own = own;
        LogEntry[] all = message.Entries as LogEntry[] ?? [.. message.Entries];
        int end = first;
        do
            Add(all[end++], message.Content);
        while (end < all.Length && Bytes < enough && all[end].Index == Last.Next);
        Entries = end - first == all.Length ? all : all[first..end];
        Message = Entries == all ? message : new StreamBatch(Entries, message.Applied, message.Content, message.CommittedAt);
    }

    /// <summary>The entries; at least one.</summary>
    public LogEntry[] Entries { get; }

    /// <summary>A message with exactly these entries.</summary>
    public StreamBatch Message { get; }

    /// <summary>The index of the first entry.</summary>
    public LogIndex First => Entries[0].Index;

    /// <summary>The index of the last entry.</summary>
    public LogIndex Last { get; private set; }

    /// <summary>Bytes that count against the window.</summary>
    public long Bytes { get; private set; }

    /// <summary>The number of bodies.</summary>
    public int Bodies { get; private set; }

    /// <summary>Bytes of the bodies.</summary>
    public long BodyBytes { get; private set; }

    /// <summary>Bytes of operations on the key-value store.</summary>
    public long OperationBytes { get; private set; }

    /// <summary>Whether the check of the bodies is done.</summary>
    public bool IsChecked { get; set; }

    /// <summary>Whether a body does not match its reference.</summary>
    public bool IsInvalid { get; private set; }

    /// <summary>The compute job that checks the bodies.</summary>
    public ComputeJob Check =>
        new(ComputeKind.CheckDigest, _transactions, _hashedBytes, 1, _isMaterialised ? (_, _) => CheckDigests() : null)
        {
            Bodies = Bodies,
        };

    /// <summary>Keeps the bodies in memory until one more call of <see cref="Release"/>.</summary>
    public void Hold() => _holders++;

    /// <summary>Returns the bytes of bodies that leave memory: all of them for the last holder, otherwise 0. The last holder also gives
    /// them back to their pool.</summary>
    public long Release()
    {
        if (--_holders > 0)
            return 0;
        Message.ReturnBodies();
        return BodyBytes;
    }

    private void CheckDigests() =>
        IsInvalid = Entries.Any(e => e.Payload is BatchPayload { Body: { IsMaterialised: true } body } && !_own.IsIntact(body));

    private void Add(LogEntry entry, StreamContent content)
    {
        Last = entry.Index;
        Bytes += StreamBatch.BytesOf(entry, content);
        if (entry.Payload is OperationPayload)
            OperationBytes += entry.Size;
        if (entry.Payload is not BatchPayload batch || content != StreamContent.Full)
            return;
        Bodies++;
        BodyBytes += batch.Reference.Bytes;
        _hashedBytes += _own.ChecksumOf(batch.Reference) is null ? batch.Reference.Bytes : 0;
        _transactions += batch.Reference.Count;
        _isMaterialised |= batch.Body is { IsMaterialised: true };
    }
}
