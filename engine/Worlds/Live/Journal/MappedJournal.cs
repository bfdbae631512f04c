using System.Buffers.Binary;
using System.IO.MemoryMappedFiles;
using Aurigraph.Live.Time;
using Aurigraph.Worlds.Journal;
using Microsoft.Win32.SafeHandles;

namespace Aurigraph.Live.Journal;

/// <summary>A journal in memory-mapped files. Adding a record costs a copy and no system call. Added records survive a crash of the
/// process, but not of the machine. Each incarnation has its own files; when a file is full, it starts the next one. A record is its length
/// (4 bytes) followed by its content. A length of 0 ends a file.</summary>
public sealed class MappedJournal : IJournalFile, IDisposable
{
    internal const string Extension = ".journal";

    /// <summary>Usual size of a file. Its pages count against the memory limit of the container while it is mapped.</summary>
    private const int FileSize = 2 << 20;
    private const int LengthSize = sizeof(int);

    private readonly string _prefix;
    private int _number;
    private FileStream? _file;
    private MemoryMappedFile? _map;
    private MemoryMappedViewAccessor? _view;
    private int _size;
    private int _at;

    /// <summary>Creates the first file of a new incarnation.</summary>
    /// <param name="folder">Folder of the journal; created if missing.</param>
    public MappedJournal(string folder)
    {
        Directory.CreateDirectory(folder);
        _prefix = Path.Combine(folder, $"{MonotonicClock.Instance.Now.Nanoseconds:x16}");
        Open(FileSize);
    }

    /// <inheritdoc/>
    public void Add(ReadOnlySpan<byte> record)
    {
        int needed = LengthSize + record.Length;
        if (_at + needed > _size - LengthSize)
        {
            Close();
            Open(Math.Max(FileSize, needed + LengthSize));
        }
        Span<byte> length = stackalloc byte[LengthSize];
        BinaryPrimitives.WriteInt32LittleEndian(length, record.Length);
        SafeMemoryMappedViewHandle memory = _view!.SafeMemoryMappedViewHandle;
        memory.WriteSpan((ulong)(_at + LengthSize), record);
        memory.WriteSpan<byte>((ulong)_at, length);
        _at += needed;
    }

    /// <inheritdoc/>
    public void Dispose() => Close();

    /// <summary>Reads the records of all incarnations in a folder, in order.</summary>
    /// <exception cref="InvalidDataException">A file is damaged.</exception>
    public static IEnumerable<JournalRecord> Read(string folder)
    {
        if (!Directory.Exists(folder))
            yield break;
        foreach (string path in Directory.EnumerateFiles(folder, $"*{Extension}").Order(StringComparer.Ordinal))
        {
            byte[] bytes = ReadShared(path);
            for (int at = 0; at + LengthSize <= bytes.Length;)
            {
                int length = BinaryPrimitives.ReadInt32LittleEndian(bytes.AsSpan(at));
                if (length == 0)
                    break;
                at += LengthSize;
                if (length < JournalRecord.HeaderSize || length > bytes.Length - at)
                    throw new InvalidDataException(
                        $"{path} is damaged: at byte {at}, a record of {length} bytes begins, but {bytes.Length - at} bytes are left.");
                yield return new JournalRecord(bytes.AsMemory(at, length));
                at += length;
            }
        }
    }

    /// <summary>Windows opens a file that its writer still holds only if the reader allows writing.</summary>
    private static byte[] ReadShared(string path)
    {
        using var file = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete, 1);
        byte[] bytes = new byte[file.Length];
        // A writer that closes the file meanwhile cuts off only zeros.
        int length = file.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false);
        return length == bytes.Length ? bytes : bytes[..length];
    }

    private void Open(int size)
    {
        _size = size;
        _file = new FileStream($"{_prefix}-{++_number:000000}{Extension}", FileMode.CreateNew, FileAccess.ReadWrite, FileShare.Read);
        _file.SetLength(size);
        _map = MemoryMappedFile.CreateFromFile(
            _file, null, 0, MemoryMappedFileAccess.ReadWrite, HandleInheritability.None, leaveOpen: true);
        _view = _map.CreateViewAccessor(0, size);
        _at = 0;
    }

    private void Close()
    {
        _view?.Dispose();
        _map?.Dispose();
        if (_file is { } file)
        {
            file.SetLength(_at);
            file.Dispose();
        }
        _file = null;
    }
}
