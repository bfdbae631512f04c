namespace Aurigraph.Storage.Machines;

/// <summary>Files and folders, with no more promises than POSIX gives. A write is durable only once its file is synced, and a new,
/// renamed or deleted name only once its folder is. Thread-safe.</summary>
/// <remarks>All members throw <see cref="IOException"/> or <see cref="UnauthorizedAccessException"/> if the system refuses.</remarks>
public interface IFileSystem
{
    /// <summary>Whether a path names a file.</summary>
    bool IsFile(string path);

    /// <summary>Whether a path names a folder.</summary>
    bool IsFolder(string path);

    /// <summary>The folder that contains a path; null for a root.</summary>
    string? ParentOf(string path);

    /// <summary>The names of the files and folders in a folder. Callers must not rely on their order.</summary>
    IEnumerable<string> NamesIn(string folder);

    /// <summary>The length of a regular file in bytes; 0 if there is no such file.</summary>
    long LengthOf(string path);

    /// <summary>When a file was last written, by the machine's clock, in UTC.</summary>
    DateTime LastWriteOf(string path);

    /// <summary>The free room on the disk of a folder, in bytes.</summary>
    long FreeBytesOf(string folder);

    /// <summary>The size of the disk of a folder, in bytes.</summary>
    long DiskBytesOf(string folder);

    /// <summary>Checks that this process may use a data folder and the node's files in it. What does not exist passes.</summary>
    /// <exception cref="StoreFailedException">An access is denied.</exception>
    void RequireAccess(string dataFolder, bool writes);

    /// <summary>Opens a file.</summary>
    /// <param name="path">The file.</param>
    /// <param name="use">What is done with it.</param>
    /// <param name="reserved">With <see cref="FileUse.CreateNew"/>: the bytes to reserve on the disk.</param>
    /// <exception cref="FileNotFoundException">The file is missing, and <paramref name="use"/> does not create it.</exception>
    IFile Open(string path, FileUse use, long reserved = 0);

    /// <summary>Creates a writer that bypasses the page cache; null if the system has no such writes.</summary>
    IDirectWriter? NewDirectWriter() => null;

    /// <summary>Locks a file against other processes until the result is disposed, or this process ends.</summary>
    /// <param name="path">The file.</param>
    /// <param name="creates">Whether to create it if it is missing. If not, reading access is enough.</param>
    IDisposable Lock(string path, bool creates);

    /// <summary>Gives a file another name in the same folder, atomically. A file with that name is replaced.</summary>
    void Rename(string path, string newPath);

    /// <summary>Deletes a file, if it exists. Those who have it open can still read it.</summary>
    void Delete(string path);

    /// <summary>Creates a folder and its missing parents, unless it exists.</summary>
    void CreateFolder(string path);

    /// <summary>Deletes an empty folder.</summary>
    void DeleteFolder(string path);

    /// <summary>Makes the names in a folder durable.</summary>
    void SyncFolder(string path);

    /// <summary>Makes all files and folders durable that are on the same file system as a folder.</summary>
    /// <returns>False if the system has no call for that.</returns>
    bool TrySyncAll(string folder);
}

/// <summary>What is done with a file that is opened.</summary>
public enum FileUse
{
    /// <summary>An existing file is read.</summary>
    Read,

    /// <summary>An existing file is read from front to back.</summary>
    Scan,

    /// <summary>An existing file is only synced.</summary>
    Sync,

    /// <summary>An existing file is read and written.</summary>
    Change,

    /// <summary>A file is written. It is created if it is missing.</summary>
    ChangeOrCreate,

    /// <summary>A file is created, or emptied if it exists, and then written.</summary>
    Replace,

    /// <summary>A file that must not exist is created, and then read and written.</summary>
    CreateNew,
}
