using Aurigraph.Applications.Records;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Transactions;
using Aurigraph.Units;

namespace Aurigraph.Node.Batching;

/// <summary>Keeps the records that the open batch names within <see cref="RecordLimits.BatchBytesMax"/>. Pure.</summary>
/// <param name="settings">The settings of a node whose application has records.</param>
internal sealed class BatchRecords(NodeSettings settings)
{
    private readonly NamedRecords _named = new(settings.Application!, settings.Schedule);

    [KeptAtRest(0)]
    private long _bytes;

    /// <summary>Counts as many of the first transactions of a group as fit, and returns their number. An empty batch takes at least
    /// one.</summary>
    /// <param name="group">The transactions.</param>
    /// <param name="countMax">The most that may be taken; at most the size of the group.</param>
    /// <param name="committed">An entry that is committed already.</param>
    public int Take(TransactionGroup group, int countMax, LogIndex committed)
    {
        ReadOnlySpan<TransactionShape> shapes = group.Shapes.Span;
        ReadOnlySpan<byte> content = group.Content.Span;
        for (int count = 0; count < Math.Min(countMax, shapes.Length); count++)
        {
            (int length, int kind) = (content.IsEmpty ? 0 : shapes[count].Bytes, shapes[count].Kind);
            double keys = content.IsEmpty ? MeanKeysOf(kind) : Call.KeysIn(content[..length]);
            long bytes = (long)_named.BytesOf(kind, keys, committed.Value);
            if (_bytes > 0 && _bytes + bytes > RecordLimits.BatchBytesMax)
                return count;
            _bytes += bytes;
            content = content[length..];
        }
        return countMax;
    }

    /// <summary>The batch has closed.</summary>
    public void Clear() => _bytes = 0;

    private double MeanKeysOf(int kind) => settings.Mix?.Kinds.ElementAtOrDefault(kind)?.Records.Named ?? 0;
}
