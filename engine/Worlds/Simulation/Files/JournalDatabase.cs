using System.Buffers.Binary;
using System.Text;
using Aurigraph.Storage.Machines;
using Aurigraph.Storage.States;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Files;

/// <summary>Stands in for RocksDB and LevelDB, which are native and cannot run in a simulation. It holds all rows in memory, and appends
/// each commit to one file. So commits are atomic, and kills, power cuts and failed writes reach it as they reach the other files.
/// <para>Like the two libraries, it has the files <c>CURRENT</c> and <c>MANIFEST-*</c>, and copies what it finds into a new file when it
/// opens. Like LevelDB, it leaves the sync of that file's name to its caller.</para></summary>
internal sealed class JournalDatabase : IKeyValueDatabase
{
    private const string Manifest = "MANIFEST-000001";
    private const string Journal = "000002.log";

    // A commit is the length and the CRC-32C of its changes, and then those. Each is a flag, two lengths and two byte strings.
    private const int CommitHeader = 8;
    private const int ChangeHeader = 9;

    /// <summary>The journal is written anew when it has grown by this much more than it had then.</summary>
    private const long GrowthMax = 1 << 20;

    private readonly StorePath _folder;
    private readonly SortedRows _rows;
    private readonly List<RowChange> _staged = [];
    private IFile _journal;
    private long _end;
    private long _freshBytes;
    private int _openImages;
    private bool _isClosed;

    private JournalDatabase(StorePath folder, SortedRows rows)
    {
        (_folder, _rows) = (folder, rows);
        _journal = WriteAnew();
    }

    /// <summary>Whether it answers lookups that must not wait for the disk. In a run it does not, so that each takes its time.</summary>
    public bool HasCache { get; set; }

    /// <summary>Whether an image has not been disposed of. In a real database, it would keep old data on the disk.</summary>
    public bool HasOpenImages => Volatile.Read(ref _openImages) > 0;

    /// <summary>Whether a file has its content from this stand-in, so that damage to it says nothing about a real engine.</summary>
    public static bool Owns(string name) => name is Manifest or Journal or "CURRENT";

    /// <summary>Opens the database in a folder, or creates one.</summary>
    /// <exception cref="IOException">A file call failed.</exception>
    public static JournalDatabase Open(StorePath folder)
    {
        if (!folder.Child("CURRENT").IsFile)
        {
            Replace(folder.Child(Manifest), []).Dispose();
            folder.SyncFolder();
            Replace(folder.Child("CURRENT"), Encoding.ASCII.GetBytes(Manifest + "\n")).Dispose();
            folder.SyncFolder();
        }
        return new JournalDatabase(folder, Read(folder));
    }

    /// <summary>Reads the commits in a folder, up to the first that is incomplete.</summary>
    /// <exception cref="IOException">A read failed.</exception>
    public static SortedRows Read(StorePath folder)
    {
        var rows = new SortedRows();
        ReadOnlySpan<byte> rest = folder.Child(Journal).IsFile ? folder.Child(Journal).ReadBytes() : [];
        while (rest.Length >= CommitHeader && BinaryPrimitives.ReadInt32LittleEndian(rest) is > 0 and int length
            && length <= rest.Length - CommitHeader
            && Crc32C.Of(rest.Slice(CommitHeader, length)) == BinaryPrimitives.ReadUInt32LittleEndian(rest[sizeof(int)..]))
        {
            rows.Apply(Decode(rest.Slice(CommitHeader, length)));
            rest = rest[(CommitHeader + length)..];
        }
        return rows;
    }

    /// <inheritdoc/>
    public byte[]? Get(ReadOnlySpan<byte> key) => _rows.Get(key);

    /// <inheritdoc/>
    public void Visit(ReadOnlySpan<byte> from, ReadOnlySpan<byte> until, KeyVisitor visitor) => _rows.Visit(from, until, visitor);

    /// <inheritdoc/>
    public LookupCost ReadNumbers(ReadOnlySpan<byte> keys, int keySize, Span<long> numbers, long absent)
    {
        int count = keys.Length / keySize, width = numbers.Length / Math.Max(1, count);
        for (int i = 0; i < count; i++)
            AccountRow.Read(Get(keys.Slice(i * keySize, keySize)), numbers.Slice(i * width, width), absent);
        return default;
    }

    /// <inheritdoc/>
    public bool TryReadCachedNumbers(ReadOnlySpan<byte> key, Span<long> numbers, long absent)
    {
        if (!HasCache)
            return false;
        ObjectDisposedException.ThrowIf(_isClosed, this);
        AccountRow.Read(Get(key), numbers, absent);
        return true;
    }

    /// <inheritdoc/>
    public IKeyValueImage TakeImage()
    {
        Interlocked.Increment(ref _openImages);
        return new Image(this, _rows.Copy());
    }

    /// <inheritdoc/>
    public void Load(InitialRows rows)
    {
        rows.Visit(Put);
        Commit(isSynced: false);
    }

    /// <inheritdoc/>
    public void Put(ReadOnlySpan<byte> key, ReadOnlySpan<byte> value) =>
        _staged.Add(new RowChange(IsPut: true, key.ToArray(), value.ToArray()));

    /// <inheritdoc/>
    public void Remove(ReadOnlySpan<byte> key) => Clear(key, [.. key, 0]);

    /// <inheritdoc/>
    public void Clear(ReadOnlySpan<byte> from, ReadOnlySpan<byte> until) =>
        _staged.Add(new RowChange(IsPut: false, from.ToArray(), until.ToArray()));

    /// <inheritdoc/>
    public void ClearNow(ReadOnlySpan<byte> from, ReadOnlySpan<byte> until)
    {
        Clear(from, until);
        Commit(isSynced: false);
    }

    /// <inheritdoc/>
    public long Commit(bool isSynced)
    {
        if (_end > (2 * _freshBytes) + GrowthMax)
        {
            _journal.Dispose();
            _journal = WriteAnew();
            _folder.SyncFolder();
        }
        byte[] commit = Encode(_staged);
        _journal.Write([commit], _end);
        _end += commit.Length;
        if (isSynced)
            _journal.Sync();
        _rows.Apply(_staged);
        _staged.Clear();
        return commit.Length;
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _isClosed = true;
        _journal.Dispose();
    }

    /// <summary>Gives a file a new, durable content. Its name is not synced.</summary>
    private static IFile Replace(StorePath path, byte[] content)
    {
        StorePath fresh = path with { Text = path.Text + ".tmp" };
        IFile file = fresh.Open(FileUse.Replace);
        file.Write([content], 0);
        file.Sync();
        fresh.RenameTo(path);
        return file;
    }

    /// <summary>No changes take no bytes.</summary>
    private static byte[] Encode(IReadOnlyCollection<RowChange> changes)
    {
        if (changes.Count == 0)
            return [];
        int length = changes.Sum(change => ChangeHeader + change.Key.Length + change.Other.Length);
        byte[] commit = new byte[CommitHeader + length];
        Span<byte> rest = commit.AsSpan(CommitHeader);
        foreach ((bool isPut, byte[] key, byte[] other) in changes)
        {
            rest[0] = isPut ? (byte)1 : (byte)0;
            BinaryPrimitives.WriteInt32LittleEndian(rest[1..], key.Length);
            BinaryPrimitives.WriteInt32LittleEndian(rest[(1 + sizeof(int))..], other.Length);
            key.CopyTo(rest[ChangeHeader..]);
            other.CopyTo(rest[(ChangeHeader + key.Length)..]);
            rest = rest[(ChangeHeader + key.Length + other.Length)..];
        }
        BinaryPrimitives.WriteInt32LittleEndian(commit, length);
        BinaryPrimitives.WriteUInt32LittleEndian(commit.AsSpan(sizeof(int)), Crc32C.Of(commit.AsSpan(CommitHeader)));
        return commit;
    }

    private static List<RowChange> Decode(ReadOnlySpan<byte> rest)
    {
        List<RowChange> changes = [];
        while (!rest.IsEmpty)
        {
            int keyEnd = ChangeHeader + BinaryPrimitives.ReadInt32LittleEndian(rest[1..]);
            int end = keyEnd + BinaryPrimitives.ReadInt32LittleEndian(rest[(1 + sizeof(int))..]);
            changes.Add(new RowChange(rest[0] == 1, rest[ChangeHeader..keyEnd].ToArray(), rest[keyEnd..end].ToArray()));
            rest = rest[end..];
        }
        return changes;
    }

    private IFile WriteAnew()
    {
        byte[] content = Encode(_rows.AsChanges());
        _end = _freshBytes = content.Length;
        return Replace(_folder.Child(Journal), content);
    }

    private sealed class Image(JournalDatabase database, SortedRows rows) : IKeyValueImage
    {
        private SortedRows? _rows = rows;

        private SortedRows Rows => _rows ?? throw new ObjectDisposedException("image");

        public byte[]? Get(ReadOnlySpan<byte> key) => Rows.Get(key);

        public void Visit(ReadOnlySpan<byte> from, ReadOnlySpan<byte> until, KeyVisitor visitor) => Rows.Visit(from, until, visitor);

        public void Dispose()
        {
            if (Interlocked.Exchange(ref _rows, value: null) is not null)
                Interlocked.Decrement(ref database._openImages);
        }
    }
}
