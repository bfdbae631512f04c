using System.IO.Enumeration;
using Aurigraph.Units;
using Microsoft.Win32.SafeHandles;

namespace Aurigraph.Storage.Machines;

/// <summary>The real files of this machine.</summary>
internal sealed class LocalFiles : IFileSystem
{
    // With the default options, .NET may ask the system about each file.
    private static readonly EnumerationOptions NamesOnly = new() { AttributesToSkip = FileAttributes.None, IgnoreInaccessible = false };

    /// <inheritdoc/>
    public bool IsFile(string path) => File.Exists(path);

    /// <inheritdoc/>
    public bool IsFolder(string path) => Directory.Exists(path);

    /// <inheritdoc/>
    public string? ParentOf(string path) => new DirectoryInfo(path).Parent?.FullName;

    /// <inheritdoc/>
    public IEnumerable<string> NamesIn(string folder) =>
        new FileSystemEnumerable<string>(folder, (ref entry) => entry.FileName.ToString(), NamesOnly);

    /// <inheritdoc/>
    public long LengthOf(string path) => InputFile.LengthOf(path);

    /// <inheritdoc/>
    public DateTime LastWriteOf(string path) => File.GetLastWriteTimeUtc(path);

    /// <inheritdoc/>
    public long FreeBytesOf(string folder) => new DriveInfo(Path.GetFullPath(folder)).AvailableFreeSpace;

    /// <inheritdoc/>
    public long DiskBytesOf(string folder) => new DriveInfo(Path.GetFullPath(folder)).TotalSize;

    /// <inheritdoc/>
    public void RequireAccess(string dataFolder, bool writes) => FolderAccess.Require(dataFolder, writes);

    /// <inheritdoc/>
    public IFile Open(string path, FileUse use, long reserved = 0)
    {
        (FileMode mode, FileAccess access) = use switch
        {
            FileUse.Read or FileUse.Scan => (FileMode.Open, FileAccess.Read),
            // Only Windows needs the right to write for a sync.
            FileUse.Sync => (FileMode.Open, OperatingSystem.IsWindows() ? FileAccess.ReadWrite : FileAccess.Read),
            FileUse.Change => (FileMode.Open, FileAccess.ReadWrite),
            FileUse.ChangeOrCreate => (FileMode.OpenOrCreate, FileAccess.Write),
            FileUse.Replace => (FileMode.Create, FileAccess.Write),
            _ => (FileMode.CreateNew, FileAccess.ReadWrite),
        };
        FileOptions options = use == FileUse.Scan ? FileOptions.SequentialScan : FileOptions.None;
        return new LocalFile(File.OpenHandle(path, mode, access, FileShare.ReadWrite | FileShare.Delete, options, reserved), path);
    }

    /// <inheritdoc/>
    public IDirectWriter? NewDirectWriter() => FileCalls.HasDirectWrites ? new DirectWriter() : null;

    /// <inheritdoc/>
    public IDisposable Lock(string path, bool creates) => creates
        ? new FileStream(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None)
        : new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.None);

    /// <inheritdoc/>
    public void Rename(string path, string newPath) => File.Move(path, newPath, overwrite: true);

    /// <inheritdoc/>
    public void Delete(string path) => File.Delete(path);

    /// <inheritdoc/>
    public void CreateFolder(string path) => Directory.CreateDirectory(path);

    /// <inheritdoc/>
    public void DeleteFolder(string path) => Directory.Delete(path);

    /// <inheritdoc/>
    public void SyncFolder(string path) => FileCalls.SyncFolder(path);

    /// <inheritdoc/>
    public bool TrySyncAll(string folder)
    {
        if (OperatingSystem.IsLinux())
            FileCalls.SyncFileSystem(folder);
        return OperatingSystem.IsLinux();
    }

    private sealed class LocalFile(SafeFileHandle file, string path) : IFile
    {
        public long Length
        {
            get => RandomAccess.GetLength(file);
            set => RandomAccess.SetLength(file, value);
        }

        /// <summary>The system may return fewer bytes, for example those before a bad sector. That must not look like the end of the
        /// file.</summary>
        public int Read(Span<byte> bytes, long offset)
        {
            int done = 0;
            while (done < bytes.Length && RandomAccess.Read(file, bytes[done..], offset + done) is > 0 and int read)
                done += read;
            return done;
        }

        public void Write(ReadOnlySpan<byte> bytes, long offset) => RandomAccess.Write(file, bytes, offset);

        public void Write(IReadOnlyList<ReadOnlyMemory<byte>> pieces, long offset) => RandomAccess.Write(file, pieces, offset);

        public void Sync(bool withMetadata = false) => FileCalls.Sync(file, path, isDataOnly: !withMetadata);

        public void Uncache(long offset = 0, long length = 0) => FileCalls.Uncache(file, offset, length);

        public void Dispose() => file.Dispose();
    }
}
