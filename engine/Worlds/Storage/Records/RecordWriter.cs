using System.Buffers.Binary;
using System.Text;
using Aurigraph.Node.Operations;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Storage.Records;

/// <summary>Writes the payload of a record: numbers little-endian, texts as UTF-8 after their length. <see cref="RecordReader"/> reads it.
/// Reusable after <see cref="Clear"/>; not thread-safe.</summary>
internal sealed class RecordWriter
{
    private byte[] _buffer = new byte[512];
    private int _length;

    /// <summary>The bytes written so far.</summary>
    public ReadOnlySpan<byte> Written => _buffer.AsSpan(0, _length);

    /// <summary>Discards what was written.</summary>
    public void Clear() => _length = 0;

    public void Byte(byte value) => Next(1)[0] = value;

    public void Flag(bool value) => Byte(value ? (byte)1 : (byte)0);

    public void Int(int value) => BinaryPrimitives.WriteInt32LittleEndian(Next(sizeof(int)), value);

    public void Long(long value) => BinaryPrimitives.WriteInt64LittleEndian(Next(sizeof(long)), value);

    public void Zeros(int count) => Next(count).Clear();

    public void Node(NodeId node) => Int(node.Key);

    public void Id(BatchId id)
    {
        Node(id.Origin);
        Long(id.Incarnation);
        Long(id.Sequence);
    }

    public void Reference(BatchReference reference)
    {
        Id(reference.Id);
        reference.Digest.Write(Next(BatchDigest.Size));
        Int(reference.Count);
        Long(reference.Bytes);
    }

    /// <summary>Writes what the consensus protocol remembers: the number of its format, then the record; only 0 for null.</summary>
    public void State(ProtocolState? state)
    {
        Byte(state?.Number ?? 0);
        if (state is null)
            return;
        state.Write(Next(state.Size));
    }

    public void Mark(SnapshotMark mark)
    {
        Long(mark.Index.Value);
        Long(mark.Term.Value);
        MemberConfiguration configuration = mark.Configuration;
        Flag(configuration.IsEmpty);
        if (configuration.IsEmpty)
            return;
        Byte((byte)configuration.Rule);
        (NodeId Node, long Life)[] diskGenerations = [.. configuration.DiskGenerations];
        Byte((byte)((configuration.AutoLeave ? 1 : 0) | (diskGenerations.Length > 0 ? RecordReader.WithDiskGenerations : 0)));
        Nodes(configuration.Voters);
        Nodes(configuration.VotersOutgoing);
        Nodes(configuration.Learners);
        Nodes(configuration.LearnersNext);
        if (diskGenerations.Length == 0)
            return;
        Int(diskGenerations.Length);
        foreach ((NodeId node, long diskGeneration) in diskGenerations)
        {
            Node(node);
            Long(diskGeneration);
        }
    }

    /// <summary>Writes an entry, without the content of its body.</summary>
    /// <exception cref="NotSupportedException">The payload type has no disk format.</exception>
    public void Entry(LogEntry entry)
    {
        Long(entry.Term.Value);
        Long(entry.Index.Value);
        switch (entry.Payload)
        {
            case null:
                Byte((byte)PayloadKind.None);
                break;
            case BatchPayload batch:
                Byte((byte)(batch.Body is null ? PayloadKind.Reference : PayloadKind.Body));
                Reference(batch.Reference);
                break;
            case OperationPayload { Operation: var operation }:
                Byte((byte)PayloadKind.Operation);
                Operation(operation);
                break;
            case ConfigurationChange change:
                Byte((byte)PayloadKind.Configuration);
                Change(change);
                break;
            default:
                throw new NotSupportedException(
                    $"A {entry.Payload.GetType().Name} has no disk format. Add one to {nameof(RecordWriter)} and {nameof(RecordReader)}.");
        }
    }

    /// <summary>Adds room, which the caller must fill.</summary>
    private Span<byte> Next(int count)
    {
        int start = _length;
        _length += count;
        if (_length > _buffer.Length)
            Array.Resize(ref _buffer, 2 * _length);
        return _buffer.AsSpan(start, count);
    }

    private void Operation(StoreOperation operation)
    {
        Int(operation.Client);
        Long(operation.Number);
        Byte((byte)operation.Kind);
        Text(operation.Key);
        Text(operation.Value);
        Text(operation.Expected);
    }

    private void Change(ConfigurationChange change)
    {
        Byte((byte)change.Transition);
        Int(change.Steps.Count);
        foreach (MemberChange step in change.Steps)
        {
            Byte((byte)((byte)step.Kind | (step.DiskGeneration == 0 ? 0 : RecordReader.StepWithDiskGeneration)));
            Node(step.Node);
            if (step.DiskGeneration != 0)
                Long(step.DiskGeneration);
        }
        Int(change.Context.Length);
        change.Context.CopyTo(Next(change.Context.Length));
    }

    private void Nodes(IReadOnlyList<NodeId> nodes)
    {
        Int(nodes.Count);
        foreach (NodeId node in nodes)
            Node(node);
    }

    /// <summary>Writes a text after its length; a null has length -1.</summary>
    private void Text(string? text)
    {
        if (text is null)
        {
            Int(-1);
            return;
        }
        int length = Encoding.UTF8.GetByteCount(text);
        Int(length);
        Encoding.UTF8.GetBytes(text, Next(length));
    }
}
