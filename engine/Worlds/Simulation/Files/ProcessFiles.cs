using Aurigraph.Experiment.Faults;
using Aurigraph.Storage.Machines;

namespace Aurigraph.Simulation.Files;

/// <summary>The file calls of one simulated process. Paths are absolute, with either kind of slash.</summary>
/// <param name="disk">The disk.</param>
/// <param name="faults">Makes calls fail, or kills the process.</param>
/// <param name="time">Gives files their times.</param>
internal sealed class ProcessFiles(MemoryDisk disk, CallFaults faults, TimeProvider time) : IFileSystem
{
    // Values of errno in Linux.
    private const int InputOutputError = 5;
    private const int NoSpace = 28;

    private static readonly char[] Slashes = ['/', '\\'];

    private readonly HashSet<OpenFile> _open = [];

    /// <summary>The file of each handle that is not closed, in no order.</summary>
    public IEnumerable<MemoryFile> OpenFiles => _open.Select(handle => handle.Content);

    /// <summary>The bytes that the process has written to all files.</summary>
    public long BytesWritten { get; private set; }

    /// <summary>Learns of each call that changes the disk, with its path, before the call has any effect; null if nobody does.</summary>
    public Action<FileCall, string>? BeforeCall { get; set; }

    /// <inheritdoc/>
    public bool IsFile(string path) => Find(path) is MemoryFile;

    /// <inheritdoc/>
    public bool IsFolder(string path) => Find(path) is MemoryFolder;

    /// <inheritdoc/>
    public string? ParentOf(string path) => path.Length <= 1 ? null : path[..Math.Max(1, path.LastIndexOfAny(Slashes))];

    /// <inheritdoc/>
    public IEnumerable<string> NamesIn(string folder) => [.. FolderAt(folder).Entries.Keys];

    /// <inheritdoc/>
    public long LengthOf(string path) => (Find(path) as MemoryFile)?.Length ?? 0;

    /// <inheritdoc/>
    public DateTime LastWriteOf(string path) => FileAt(path).LastWrite;

    /// <inheritdoc/>
    public long FreeBytesOf(string folder) => disk.FreeBytes;

    /// <inheritdoc/>
    public long DiskBytesOf(string folder) => disk.Bytes;

    /// <inheritdoc/>
    public void RequireAccess(string dataFolder, bool writes)
    {
        // Simulated files have no owners.
    }

    /// <inheritdoc/>
    public IFile Open(string path, FileUse use, long reserved = 0)
    {
        bool exists = Find(path) is not null;
        if (exists && use == FileUse.CreateNew)
            throw new IOException($"The file '{path}' already exists.");
        if (!exists && use is FileUse.CreateNew or FileUse.ChangeOrCreate or FileUse.Replace)
            Add(path, new MemoryFile { LastWrite = time.GetUtcNow().UtcDateTime });
        var file = new OpenFile(this, path, FileAt(path), disk, faults, time);
        if (exists && use == FileUse.Replace)
            file.Length = 0;
        _open.Add(file);
        return file;
    }

    /// <inheritdoc/>
    /// <remarks>A simulated disk has one process at a time, so only that process can hold the lock already.</remarks>
    public IDisposable Lock(string path, bool creates) => Find(path) is MemoryFile file && OpenFiles.Contains(file)
        ? throw new IOException($"The file '{path}' is locked.")
        : Open(path, creates ? FileUse.ChangeOrCreate : FileUse.Read);

    /// <inheritdoc/>
    public void Rename(string path, string newPath)
    {
        _ = FileAt(path);
        BeforeCall?.Invoke(FileCall.Rename, path);
        BeforeGrowth(faults);
        FolderAt(ParentOf(path)!).Rename(NameOf(path), NameOf(newPath));
    }

    /// <inheritdoc/>
    public void Delete(string path)
    {
        BeforeCall?.Invoke(FileCall.Delete, path);
        faults.BeforeChange();
        if (Find(path) is not null)
            FolderAt(ParentOf(path)!).Remove(NameOf(path));
    }

    /// <inheritdoc/>
    public void CreateFolder(string path)
    {
        if (IsFolder(path))
            return;
        CreateFolder(ParentOf(path)!);
        Add(path, new MemoryFolder());
    }

    /// <inheritdoc/>
    public void DeleteFolder(string path)
    {
        if (FolderAt(path).Entries.Count > 0)
            throw new IOException($"The folder '{path}' is not empty.");
        Delete(path);
    }

    /// <inheritdoc/>
    public void SyncFolder(string path)
    {
        BeforeSyncOfNames(path);
        FolderAt(path).Sync();
    }

    /// <inheritdoc/>
    /// <remarks>Each folder may be a file system of its own, so only what is in it is synced.</remarks>
    public bool TrySyncAll(string folder)
    {
        BeforeSyncOfNames(folder);
        FolderAt(folder).SyncAll();
        return true;
    }

    private static string NameOf(string path) => path[(path.LastIndexOfAny(Slashes) + 1)..];

    private static IOException DiskFailure() => new("Input/output error", InputOutputError);

    /// <summary>Comes before a call that may need room on the disk.</summary>
    private static void BeforeGrowth(CallFaults faults, Action? part = null)
    {
        faults.BeforeChange(part);
        if (!faults.Fails(DiskRequests.Writes))
            return;
        part?.Invoke();
        throw new IOException("No space left on device", NoSpace);
    }

    private void BeforeSyncOfNames(string folder)
    {
        BeforeCall?.Invoke(FileCall.Sync, folder);
        faults.BeforeSyncOfNames(FolderAt(folder).PendingChanges);
        if (faults.Fails(DiskRequests.Syncs))
            throw DiskFailure();
    }

    private void Add(string path, object item)
    {
        MemoryFolder folder = FolderAt(ParentOf(path)!);
        BeforeCall?.Invoke(FileCall.Create, path);
        BeforeGrowth(faults);
        folder.Add(NameOf(path), item);
    }

    private object? Find(string path)
    {
        disk.CountCall();
        object? found = disk.Root;
        foreach (Range name in path.AsSpan().SplitAny(Slashes))
        {
            if (!path.AsSpan(name).IsEmpty)
                found = (found as MemoryFolder)?.Find(path.AsSpan(name));
        }
        return found;
    }

    private MemoryFile FileAt(string path) => Find(path) as MemoryFile ?? throw new FileNotFoundException($"There is no file '{path}'.");

    private MemoryFolder FolderAt(string path) =>
        Find(path) as MemoryFolder ?? throw new DirectoryNotFoundException($"There is no folder '{path}'.");

    private sealed class OpenFile(
        ProcessFiles files, string path, MemoryFile content, MemoryDisk disk, CallFaults faults, TimeProvider time) : IFile
    {
        private bool _isClosed;

        public long Length
        {
            get => Content.Length;
            set
            {
                files.BeforeCall?.Invoke(FileCall.Resize, path);
                BeforeGrowth(faults);
                Content.SetLength(value);
                Content.LastWrite = time.GetUtcNow().UtcDateTime;
            }
        }

        public MemoryFile Content => _isClosed ? throw new ObjectDisposedException("file") : content;

        public int Read(Span<byte> bytes, long offset)
        {
            int read = faults.Fails(DiskRequests.Reads) ? throw DiskFailure() : Content.Read(bytes, offset);
            disk.CountCall(read);
            Content.IsCached = true;
            return read;
        }

        public void Write(ReadOnlySpan<byte> bytes, long offset) => Write([bytes.ToArray()], offset);

        public void Write(IReadOnlyList<ReadOnlyMemory<byte>> pieces, long offset)
        {
            files.BeforeCall?.Invoke(FileCall.Write, path);
            BeforeGrowth(faults, () => Put(pieces, offset, faults.Draws.NextInt64(1 + pieces.Sum(piece => (long)piece.Length))));
            Put(pieces, offset, long.MaxValue);
        }

        public void Sync(bool withMetadata = false)
        {
            files.BeforeCall?.Invoke(FileCall.Sync, path);
            faults.BeforeChange();
            if (!faults.Fails(DiskRequests.Syncs))
            {
                Content.Sync();
                return;
            }
            Content.FailSync(faults.Draws);
            throw DiskFailure();
        }

        public void Uncache(long offset = 0, long length = 0) => Content.Uncache(offset, length == 0 ? long.MaxValue : offset + length);

        public void Dispose()
        {
            _isClosed = true;
            files._open.Remove(this);
        }

        private void Put(IReadOnlyList<ReadOnlyMemory<byte>> pieces, long offset, long bytesMax)
        {
            long done = 0;
            foreach (ReadOnlyMemory<byte> piece in pieces)
            {
                int taken = (int)Math.Min(piece.Length, bytesMax - done);
                Content.Write(piece.Span[..taken], offset + done);
                done += taken;
            }
            files.BytesWritten += done;
            (Content.IsCached, Content.WrittenTo) = (true, offset + done);
            Content.LastWrite = time.GetUtcNow().UtcDateTime;
        }
    }
}
