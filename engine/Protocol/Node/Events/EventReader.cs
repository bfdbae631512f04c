using System.Buffers.Binary;
using System.Runtime.InteropServices;
using System.Text;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Transactions;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Node.Events;

/// <summary>Reads the fields of one event, in the order in which <see cref="EventWriter"/> writes them.</summary>
/// <param name="fields">The record behind its header.</param>
/// <param name="at">When the event happened, by the clock of the record.</param>
/// <param name="start">Start of the run by the same clock. All times are read as times since then; earlier ones as 0.</param>
/// <param name="drift">How much that clock gains on the clock of the run per unit of time. It is taken out of all times.</param>
public ref struct EventReader(ReadOnlySpan<byte> fields, VirtualTime at, VirtualTime start, double drift = 0)
{
    private readonly VirtualTime _start = start;
    private readonly double _drift = drift;
    private ReadOnlySpan<byte> _left = fields;

    /// <summary>When the event happened, from the start of the run.</summary>
    public VirtualTime Now { get; } = FromStart(at, start, drift);

    /// <summary>Reads a byte.</summary>
    public byte Byte() => Take(1)[0];

    /// <summary>Reads a flag.</summary>
    public bool Flag() => Byte() != 0;

    /// <summary>Reads 4 bytes.</summary>
    public int Int() => BinaryPrimitives.ReadInt32LittleEndian(Take(sizeof(int)));

    /// <summary>Reads 8 bytes.</summary>
    public long Long() => BinaryPrimitives.ReadInt64LittleEndian(Take(sizeof(long)));

    /// <summary>Reads a term.</summary>
    public Term Term() => new(Long());

    /// <summary>Reads a log index.</summary>
    public LogIndex Index() => new(Long());

    /// <summary>Reads an instant, as the time since the start of the run.</summary>
    public VirtualTime Time() => FromStart(new VirtualTime(Long()), _start, _drift);

    /// <summary>Reads a count and as many instants, in nanoseconds since the start of the run.</summary>
    public long[] Times()
    {
        long[] times = Longs();
        for (int i = 0; i < times.Length; i++)
            times[i] = FromStart(new VirtualTime(times[i]), _start, _drift).Nanoseconds;
        return times;
    }

    /// <summary>Reads a node ID; none is valid.</summary>
    public NodeId Node() =>
        NodeId.TryFromKey(Int(), out NodeId id) ? id : throw new FormatException("A journal record contains an invalid node ID.");

    /// <summary>Reads a text.</summary>
    public string Text() => Encoding.UTF8.GetString(Bytes());

    /// <summary>Reads bytes behind their number.</summary>
    public ReadOnlySpan<byte> Bytes() => Take(Int());

    /// <summary>Reads a count and as many numbers.</summary>
    public long[] Longs()
    {
        long[] values = new long[Int()];
        for (int i = 0; i < values.Length; i++)
            values[i] = Long();
        return values;
    }

    /// <summary>Reads a batch ID.</summary>
    public BatchId Id() => new(Node(), Long(), Long());

    /// <summary>Reads a batch reference.</summary>
    public BatchReference Reference()
    {
        BatchId id = Id();
        var digest = BatchDigest.Read(Take(BatchDigest.Size));
        return new BatchReference(id, digest, Int(), Long());
    }

    /// <summary>Reads a batch reference, or null where there is none.</summary>
    public BatchReference? ReferenceOrNone() => Flag() ? Reference() : null;

    /// <summary>Reads a batch with its transactions.</summary>
    public OriginBatch NewBatch()
    {
        long number = Long();
        VirtualTime closedAt = Time();
        long bytes = Long();
        var groups = new TransactionGroup[Int()];
        int count = 0;
        for (int i = 0; i < groups.Length; i++)
        {
            VirtualTime admittedAt = Time();
            groups[i] = new TransactionGroup(Times())
            {
                AdmittedAt = admittedAt,
                Shapes = MemoryMarshal.Cast<byte, TransactionShape>(Bytes()).ToArray(),
            };
            count += groups[i].Count;
        }
        return new OriginBatch(groups, count, bytes) { Number = number, ClosedAt = closedAt };
    }

    /// <summary>Reads the number and the reference of a batch that an earlier record describes.</summary>
    public OriginBatch KnownBatch()
    {
        long number = Long();
        BatchReference reference = Reference();
        return new OriginBatch([], reference.Count, reference.Bytes) { Number = number, Reference = reference };
    }

    /// <summary>Reads a state.</summary>
    public LedgerState State() => LedgerStateCodec.Read(Bytes());

    private NodeId[] Nodes()
    {
        var nodes = new NodeId[Int()];
        for (int i = 0; i < nodes.Length; i++)
            nodes[i] = Node();
        return nodes;
    }

    /// <summary>Reads the members of a cluster.</summary>
    public MemberConfiguration Configuration()
    {
        NodeId[][] lists = [Nodes(), Nodes(), Nodes(), Nodes()];
        bool autoLeave = Flag();
        var rule = (QuorumRule)Byte();
        var diskGenerations = new Dictionary<NodeId, long>();
        for (int left = Int(); left > 0; left--)
            diskGenerations[Node()] = Long();
        return MemberConfiguration.Of(lists[0], lists[1], lists[2], lists[3], autoLeave, rule,
            node => diskGenerations.GetValueOrDefault(node));
    }

    /// <summary>Reads entries, without bodies.</summary>
    public LogEntry[] Entries()
    {
        var entries = new LogEntry[Int()];
        for (int i = 0; i < entries.Length; i++)
        {
            Term term = Term();
            LogIndex index = Index();
            entries[i] = new LogEntry(term, index, Payload());
        }
        return entries;
    }

    private EntryPayload? Payload()
    {
        switch (Byte())
        {
            case 0:
                return null;
            case 1:
                BatchReference reference = Reference();
                return new BatchPayload(
                    reference, Flag() ? new BatchBody(reference, Aurigraph.Ordering.Batches.Payload.Described(reference.Bytes)) : null);
            case 3:
                return Change();
            default:
                return new OtherPayload((ulong)Long(), Long());
        }
    }

    private ConfigurationChange Change()
    {
        var transition = (ChangeTransition)Byte();
        ReadOnlySpan<byte> context = Bytes();
        var steps = new MemberChange[Int()];
        for (int i = 0; i < steps.Length; i++)
            steps[i] = new MemberChange((MemberChangeKind)Byte(), Node(), Long());
        return new ConfigurationChange(steps, transition, context);
    }

    private static VirtualTime FromStart(VirtualTime at, VirtualTime start, double drift)
    {
        long passed = Math.Max(0, at.Nanoseconds - start.Nanoseconds);
        return new VirtualTime(passed - (long)(passed * (drift / (1 + drift))));
    }

    private ReadOnlySpan<byte> Take(int count)
    {
        if ((uint)count > (uint)_left.Length)
            throw new FormatException("A journal record ends in the middle of a value.");
        ReadOnlySpan<byte> taken = _left[..count];
        _left = _left[count..];
        return taken;
    }

    private sealed class OtherPayload(ulong traceHash, long size) : EntryPayload
    {
        public override long Size => size;

        public override ulong TraceHash => traceHash;
    }
}
