using System.Buffers.Binary;
using Aurigraph.Worlds.Journal;

namespace Aurigraph.Live.Journal;

/// <summary>Reads a journal while it is being written. Not thread-safe.</summary>
public sealed class JournalTail(string folder) : IDisposable
{
    private const int BlockSize = 1 << 18;
    private const int FirstReadBytes = 4096;
    private const int CheckInterval = 10;

    private byte[] _block = new byte[BlockSize];
    private string? _path;
    private FileStream? _file;
    private long _at;
    private long _reads;
    private bool _isClosed;

    /// <summary>Returns the records added since the last call. Records in a file that was started meanwhile may come a few calls
    /// later.</summary>
    public IReadOnlyList<JournalRecord> Read()
    {
        // Listing a folder costs more than reading. A closed file says that another may follow; one whose writer was killed does not.
        return Read(looksForNext: _isClosed || ++_reads % CheckInterval == 0);
    }

    /// <summary>Returns all records added since the last call, in whatever file. Call it after the writer has ended.</summary>
    public IReadOnlyList<JournalRecord> ReadToEnd() => Read(looksForNext: true);

    /// <inheritdoc/>
    public void Dispose() => _file?.Dispose();

    private List<JournalRecord> Read(bool looksForNext)
    {
        var records = new List<JournalRecord>();
        while (true)
        {
            if (_file is null && !OpenNext())
                return records;
            // Look for the next file before reading this one to its end: nothing is added to a file once the next one exists.
            bool isLast = !looksForNext || NextPath() is null;
            ReadFile(records);
            if (isLast || !OpenNext())
                return records;
        }
    }

    private bool OpenNext()
    {
        if (NextPath() is not { } next)
            return false;
        _file?.Dispose();
        _file = new FileStream(next, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete, 1);
        (_path, _at) = (next, 0);
        return true;
    }

    private string? NextPath() => !Directory.Exists(folder) ? null
        : Directory.EnumerateFiles(folder, $"*{MappedJournal.Extension}")
            .Where(p => _path is null || string.CompareOrdinal(p, _path) > 0).Min(StringComparer.Ordinal);

    private void ReadFile(List<JournalRecord> records)
    {
        // Start with a small read: usually there is little or nothing new.
        for (int wanted = FirstReadBytes; ; wanted = _block.Length)
        {
            int length = RandomAccess.Read(_file!.SafeFileHandle, _block.AsSpan(0, wanted), _at);
            _isClosed = length == 0;
            int used = 0;
            while (used + sizeof(int) <= length)
            {
                int size = BinaryPrimitives.ReadInt32LittleEndian(_block.AsSpan(used));
                if (size == 0)
                {
                    _at += used;
                    return;
                }
                if (sizeof(int) + size > _block.Length)
                    Array.Resize(ref _block, sizeof(int) + size);
                if (used + sizeof(int) + size > length)
                    break;
                records.Add(new JournalRecord(_block.AsSpan(used + sizeof(int), size).ToArray()));
                used += sizeof(int) + size;
            }
            _at += used;
            if (used == 0 && (wanted == _block.Length || length < sizeof(int)))
                return;
        }
    }
}
