using System.Buffers.Binary;
using System.Text;
using Aurigraph.Node.Operations;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Storage.Records;

/// <summary>Reads what <see cref="RecordWriter"/> wrote. The checksums were verified before, so a value that does not fit means that
/// another version of the program wrote it.</summary>
/// <param name="bytes">The payload of a record.</param>
internal ref struct RecordReader(ReadOnlySpan<byte> bytes)
{
    /// <summary>Flag of a member configuration: the disk generations of members follow.</summary>
    public const int WithDiskGenerations = 2;

    /// <summary>Flag of a membership change: the disk generation of the node follows.</summary>
    public const int StepWithDiskGeneration = 0x80;

    private readonly ReadOnlySpan<byte> _bytes = bytes;
    private int _at;

    /// <summary>Whether the whole payload has been read.</summary>
    public readonly bool IsAtEnd => _at == _bytes.Length;

    public byte Byte() => Take(1)[0];

    public bool Flag() => Byte() != 0;

    public int Int() => BinaryPrimitives.ReadInt32LittleEndian(Take(sizeof(int)));

    public long Long() => BinaryPrimitives.ReadInt64LittleEndian(Take(sizeof(long)));

    public NodeId Node() => NodeId.TryFromKey(Int(), out NodeId id) ? id : throw new FormatException("A record has an invalid node ID.");

    public BatchId Id() => new(Node(), Long(), Long());

    public BatchReference Reference() => new(Id(), BatchDigest.Read(Take(BatchDigest.Size)), Int(), Long());

    /// <summary>Reads what the consensus protocol remembers; null if there is nothing.</summary>
    public ProtocolState? State()
    {
        byte number = Byte();
        if (number == 0)
            return null;
        OrderingProtocol protocol = OrderingProtocols.OfState(number)
            ?? throw new FormatException($"A record holds the state of an unknown consensus protocol, with number {number}.");
        ProtocolState state = protocol.ReadState(_bytes[_at..]);
        Take(state.Size);
        return state;
    }

    public SnapshotMark Mark()
    {
        var index = new LogIndex(Long());
        var term = new Term(Long());
        if (Flag())
            return new SnapshotMark(index, term, MemberConfiguration.Empty);
        var rule = (QuorumRule)Byte();
        byte flags = Byte();
        NodeId[][] lists = [Nodes(), Nodes(), Nodes(), Nodes()];
        var diskGenerations = new Dictionary<NodeId, long>();
        for (int left = (flags & WithDiskGenerations) == 0 ? 0 : Count(12); left > 0; left--)
            diskGenerations[Node()] = Long();
        return new SnapshotMark(
            index, term,
            MemberConfiguration.Of(lists[0], lists[1], lists[2], lists[3], (flags & 1) != 0, rule,
                node => diskGenerations.GetValueOrDefault(node)));
    }

    /// <summary>Reads an entry, and whether its body is content of the record.</summary>
    public LogEntry Entry(out bool hasBody)
    {
        var term = new Term(Long());
        var index = new LogIndex(Long());
        var kind = (PayloadKind)Byte();
        hasBody = kind == PayloadKind.Body;
        return new LogEntry(term, index, kind switch
        {
            PayloadKind.None => null,
            PayloadKind.Reference or PayloadKind.Body => new BatchPayload(Reference(), null),
            PayloadKind.Operation => new OperationPayload(
                new StoreOperation(Int(), Long(), (StoreOperationKind)Byte(), Text()!, Text(), Text())),
            PayloadKind.Configuration => Change(),
            _ => throw new FormatException($"An entry has a payload of the unknown kind {(byte)kind}."),
        });
    }

    /// <summary>Reads the length of a list whose items take at least <paramref name="size"/> bytes each. Throws if the record is too short
    /// for it.</summary>
    public int Count(int size)
    {
        int count = Int();
        if (count < 0 || (long)count * size > _bytes.Length - _at)
            throw new FormatException($"A record claims {count} items of at least {size} bytes, but has {_bytes.Length - _at} bytes left.");
        return count;
    }

    private ConfigurationChange Change()
    {
        var transition = (ChangeTransition)Byte();
        var steps = new MemberChange[Count(5)];
        for (int i = 0; i < steps.Length; i++)
        {
            byte kind = Byte();
            steps[i] = new MemberChange((MemberChangeKind)(kind & ~StepWithDiskGeneration), Node(),
                (kind & StepWithDiskGeneration) == 0 ? 0 : Long());
        }
        return new ConfigurationChange(steps, transition, Take(Count(1)));
    }

    private NodeId[] Nodes()
    {
        var nodes = new NodeId[Count(sizeof(int))];
        for (int i = 0; i < nodes.Length; i++)
            nodes[i] = Node();
        return nodes;
    }

    private string? Text()
    {
        int length = Int();
        return length < 0 ? null : Encoding.UTF8.GetString(Take(length));
    }

    public void Skip(int count) => Take(count);

    private ReadOnlySpan<byte> Take(int count)
    {
        if (count > _bytes.Length - _at)
            throw new FormatException($"A record ends after {_bytes.Length} bytes, in the middle of a value.");
        ReadOnlySpan<byte> taken = _bytes.Slice(_at, count);
        _at += count;
        return taken;
    }
}
