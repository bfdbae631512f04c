using System.Buffers;
using System.Buffers.Binary;
using System.Runtime.InteropServices;
using System.Text;
using Aurigraph.Node.Operations;
using Aurigraph.Node.Records;
using Aurigraph.Node.Transactions;
using Aurigraph.Units;

namespace Aurigraph.Node.Ledger;

/// <summary>Encodes the state for checkpoints, and the state with the balances of all accounts for snapshots. Little-endian; starts with a
/// version.</summary>
public static class LedgerStateCodec
{
    /// <summary>It begins with the totals of the records, so that the receiver of a snapshot knows at once where they start.</summary>
    private const byte Version = 4;

    /// <summary>The version without records. A state that has none is still written in it, so that earlier releases read it.</summary>
    private const byte VersionWithoutRecords = 3;

    /// <summary>The version without contracts. A state that has none is still written in it, so that earlier releases read it.</summary>
    private const byte VersionWithoutContracts = 2;

    /// <summary>The version without recent transfers.</summary>
    private const byte FirstVersion = 1;

    /// <summary>Flag of a configuration that includes the disk generations of its members.</summary>
    private const int WithDiskGenerations = 2;

    /// <summary>Encodes a state.</summary>
    public static byte[] Write(LedgerState state)
    {
        var writer = new Writer();
        Write(writer, state);
        return writer.ToArray();
    }

    /// <summary>Encodes a state and all balances.</summary>
    internal static byte[] Write(LedgerState state, AccountBook accounts)
    {
        var writer = new Writer();
        Write(writer, state);
        for (int page = 0; page < accounts.Pages.Count; page++)
            writer.Bytes(MemoryMarshal.AsBytes(accounts.Page(page)));
        return writer.ToArray();
    }

    /// <summary>Decodes a state.</summary>
    /// <exception cref="FormatException">The bytes are not a state, or have an unsupported version.</exception>
    public static LedgerState Read(ReadOnlySpan<byte> bytes) => Read(bytes, out _);

    /// <summary>Decodes the totals of the records from the first bytes of a state.</summary>
    /// <exception cref="FormatException">There are too few bytes.</exception>
    internal static RecordTotals RecordsIn(ReadOnlySpan<byte> start)
    {
        var reader = new Reader(start);
        return Records(ref reader, reader.Byte());
    }

    /// <summary>Decodes a state and all balances.</summary>
    /// <exception cref="FormatException">The bytes are not a state followed by the balances of all accounts.</exception>
    internal static (LedgerState State, AccountBook Accounts) Read(ReadOnlySpan<byte> bytes, AccountSettings settings)
    {
        LedgerState state = Read(bytes, out int at);
        var accounts = new AccountBook(settings);
        if (bytes.Length - at != settings.Words * sizeof(long))
            throw new FormatException(
                $"A snapshot has {bytes.Length - at} bytes of balances, "
                + $"but {settings.Count} accounts need {settings.Words * sizeof(long)}.");
        for (int page = 0; page < accounts.Pages.Count; page++)
        {
            int length = accounts.Page(page).Length * sizeof(long);
            accounts.LoadPage(page, bytes.Slice(at, length));
            at += length;
        }
        return (state, accounts);
    }

    private static LedgerState Read(ReadOnlySpan<byte> bytes, out int end)
    {
        var reader = new Reader(bytes);
        byte version = reader.Byte();
        if (version is < FirstVersion or > Version)
            throw new FormatException($"A state of version {version} was found; this program reads versions {FirstVersion} to {Version}.");
        RecordTotals records = Records(ref reader, version);
        var applied = new LogIndex(reader.Long());
        var term = new Term(reader.Long());
        ulong hash = (ulong)reader.Long();
        var marks = new OriginMark[reader.Count(20)];
        for (int i = 0; i < marks.Length; i++)
            marks[i] = new OriginMark(reader.Node(), reader.Long(), reader.Long());
        MemberConfiguration? configuration = reader.Byte() == 0 ? null : Configuration(ref reader);
        StoreState store = Store(ref reader);
        IReadOnlyList<Transfer> recent = version == FirstVersion ? [] : Recent(ref reader);
        ContractStore contracts = version <= VersionWithoutContracts ? ContractStore.Empty : Contracts(ref reader);
        end = reader.At;
        return new LedgerState(applied, hash, marks)
        {
            Term = term,
            Configuration = configuration,
            Store = store,
            Recent = recent,
            Contracts = contracts,
            Records = records,
        };
    }

    private static void Write(Writer writer, LedgerState state)
    {
        byte version = state.Records.Count > 0 ? Version : state.Contracts.Count > 0 ? VersionWithoutRecords : VersionWithoutContracts;
        writer.Byte(version);
        if (version == Version)
        {
            writer.Long(state.Records.Count);
            writer.Long(state.Records.Bytes);
            writer.Long((long)state.Records.Hash);
        }
        writer.Long(state.Applied.Value);
        writer.Long(state.Term.Value);
        writer.Long((long)state.Hash);
        writer.Int(state.Marks.Count);
        foreach (OriginMark mark in state.Marks)
        {
            writer.Node(mark.Origin);
            writer.Long(mark.Incarnation);
            writer.Long(mark.Sequence);
        }
        writer.Byte(state.Configuration is null ? (byte)0 : (byte)1);
        if (state.Configuration is { } configuration)
            Write(writer, configuration);
        writer.Int(state.Store.Values.Count);
        foreach ((string key, string value) in state.Store.Values)
        {
            writer.Text(key);
            writer.Text(value);
        }
        writer.Int(state.Store.Clients.Count);
        foreach ((int client, AppliedOperation last) in state.Store.Clients)
        {
            writer.Int(client);
            writer.Long(last.Number);
            writer.Byte(last.Result.TookPlace ? (byte)1 : (byte)0);
            writer.Byte(last.Result.Held is null ? (byte)0 : (byte)1);
            if (last.Result.Held is { } held)
                writer.Text(held);
        }
        writer.Int(state.Recent.Count);
        foreach (Transfer transfer in state.Recent)
        {
            writer.Long(transfer.From);
            writer.Long(transfer.To);
            writer.Long(transfer.Amount);
            writer.Long((long)transfer.Nonce);
        }
        if (version == VersionWithoutContracts)
            return;
        writer.Int(state.Contracts.Count);
        foreach (byte[] code in state.Contracts.Codes)
        {
            writer.Int(code.Length);
            writer.Bytes(code);
        }
    }

    private static RecordTotals Records(ref Reader reader, byte version) =>
        version == Version ? new RecordTotals(reader.Long(), reader.Long(), (ulong)reader.Long()) : default;

    private static ContractStore Contracts(ref Reader reader)
    {
        ContractStore contracts = ContractStore.Empty;
        int count = reader.Count(5);
        for (int i = 0; i < count; i++)
            contracts = contracts.With(reader.Bytes());
        return contracts.Count == count
            ? contracts
            : throw new FormatException($"A state claims {count} contracts, but only {contracts.Count} are distinct and fit.");
    }

    private static Transfer[] Recent(ref Reader reader)
    {
        var recent = new Transfer[reader.Count(Transfer.MinSize)];
        for (int i = 0; i < recent.Length; i++)
            recent[i] = new Transfer(reader.Long(), reader.Long(), reader.Long(), (ulong)reader.Long());
        return recent;
    }

    private static StoreState Store(ref Reader reader)
    {
        StoreState store = StoreState.Empty;
        var values = store.Values.ToBuilder();
        for (int left = reader.Count(8); left > 0; left--)
        {
            string key = reader.Text();
            values[key] = reader.Text();
        }
        var clients = store.Clients.ToBuilder();
        for (int left = reader.Count(14); left > 0; left--)
        {
            int client = reader.Int();
            long number = reader.Long();
            bool tookPlace = reader.Byte() != 0;
            clients[client] = new AppliedOperation(number, new StoreResult(tookPlace, reader.Byte() == 0 ? null : reader.Text()));
        }
        return new StoreState(values.ToImmutable(), clients.ToImmutable());
    }

    private static void Write(Writer writer, MemberConfiguration configuration)
    {
        writer.Byte((byte)configuration.Rule);
        (NodeId Node, long Life)[] diskGenerations = [.. configuration.DiskGenerations];
        writer.Byte((byte)((configuration.AutoLeave ? 1 : 0) | (diskGenerations.Length > 0 ? WithDiskGenerations : 0)));
        foreach (IReadOnlyList<NodeId> nodes in new[]
        {
            configuration.Voters, configuration.VotersOutgoing, configuration.Learners, configuration.LearnersNext,
        })
        {
            writer.Int(nodes.Count);
            foreach (NodeId node in nodes)
                writer.Node(node);
        }
        if (diskGenerations.Length == 0)
            return;
        writer.Int(diskGenerations.Length);
        foreach ((NodeId node, long diskGeneration) in diskGenerations)
        {
            writer.Node(node);
            writer.Long(diskGeneration);
        }
    }

    private static MemberConfiguration Configuration(ref Reader reader)
    {
        var rule = (QuorumRule)reader.Byte();
        byte flags = reader.Byte();
        var lists = new NodeId[4][];
        for (int i = 0; i < lists.Length; i++)
        {
            lists[i] = new NodeId[reader.Count(4)];
            for (int k = 0; k < lists[i].Length; k++)
                lists[i][k] = reader.Node();
        }
        var diskGenerations = new Dictionary<NodeId, long>();
        for (int left = (flags & WithDiskGenerations) == 0 ? 0 : reader.Count(12); left > 0; left--)
        {
            NodeId node = reader.Node();
            diskGenerations[node] = reader.Long();
        }
        return MemberConfiguration.Of(
            lists[0], lists[1], lists[2], lists[3], (flags & 1) != 0, rule, node => diskGenerations.GetValueOrDefault(node));
    }

    private sealed class Writer
    {
        private readonly ArrayBufferWriter<byte> _buffer = new();

        public byte[] ToArray() => _buffer.WrittenSpan.ToArray();

        public void Byte(byte value) => _buffer.Write([value]);

        public void Int(int value)
        {
            BinaryPrimitives.WriteInt32LittleEndian(_buffer.GetSpan(sizeof(int)), value);
            _buffer.Advance(sizeof(int));
        }

        public void Long(long value)
        {
            BinaryPrimitives.WriteInt64LittleEndian(_buffer.GetSpan(sizeof(long)), value);
            _buffer.Advance(sizeof(long));
        }

        public void Node(NodeId node) => Int(node.Key);

        public void Text(string text)
        {
            byte[] bytes = Encoding.UTF8.GetBytes(text);
            Int(bytes.Length);
            _buffer.Write(bytes);
        }

        public void Bytes(ReadOnlySpan<byte> bytes) => _buffer.Write(bytes);
    }

    private ref struct Reader(ReadOnlySpan<byte> bytes)
    {
        private readonly ReadOnlySpan<byte> _bytes = bytes;

        public int At { get; private set; }

        public byte Byte() => Take(1)[0];

        public int Int() => BinaryPrimitives.ReadInt32LittleEndian(Take(sizeof(int)));

        public long Long() => BinaryPrimitives.ReadInt64LittleEndian(Take(sizeof(long)));

        public NodeId Node() =>
            NodeId.TryFromKey(Int(), out NodeId id) ? id : throw new FormatException("A state contains an invalid node ID.");

        public string Text() => Encoding.UTF8.GetString(Bytes());

        public ReadOnlySpan<byte> Bytes() => Take(Count(1));

        /// <summary>Reads a number of items, and checks that enough bytes are left for items of this minimum size.</summary>
        public int Count(int size)
        {
            int count = Int();
            if (count < 0 || (long)count * size > _bytes.Length - At)
                throw new FormatException(
                    $"A state claims {count} items of at least {size} bytes each, but only {_bytes.Length - At} bytes are left.");
            return count;
        }

        private ReadOnlySpan<byte> Take(int count)
        {
            if (count > _bytes.Length - At)
                throw new FormatException($"A state ends after {_bytes.Length} bytes, in the middle of a value.");
            ReadOnlySpan<byte> taken = _bytes.Slice(At, count);
            At += count;
            return taken;
        }
    }
}
