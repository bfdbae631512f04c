using Aurigraph.Storage.Folders;

namespace Aurigraph.Storage.States;

/// <summary>The files that RocksDB and LevelDB keep alike. Both take a folder without some of them for a new or an older database, and
/// then delete the others.</summary>
internal static class DatabaseFiles
{
    /// <summary>The file that names the manifest.</summary>
    public const string Current = "CURRENT";

    /// <summary>Whether a folder has a database, or data of one. A crash while a database is created leaves neither.</summary>
    public static bool Exist(StorePath folder) =>
        folder.Names().Any(name => name == Current || Path.GetExtension(name) is ".log" or ".sst" or ".ldb");

    /// <summary>Returns the manifest and the write-ahead logs of a database that <see cref="Exist"/>s.</summary>
    /// <param name="folder">Its folder.</param>
    /// <param name="wasOpened">Whether it is known to have been opened once, which creates a write-ahead log.</param>
    /// <exception cref="CorruptStoreException">One of them is missing.</exception>
    public static StorePath[] Journals(StorePath folder, bool wasOpened)
    {
        StorePath current = folder.Child(Current);
        if (!current.IsFile)
            throw new CorruptStoreException(current, 0, "the state store is damaged: this file is missing");
        string named = folder.Machine.Files.LengthOf(current) > DataFolder.NoteBytesMax ? "" : current.ReadText(DataFolder.NoteBytesMax);
        if (folder.Children(name => name.StartsWith("MANIFEST-", StringComparison.Ordinal) && name + "\n" == named) is not [var manifest])
            throw new CorruptStoreException(current, 0, "the state store is damaged: the manifest that this file names does not exist");
        StorePath[] logs = folder.Children(name => Path.GetExtension(name) == ".log");
        return logs.Length == 0 && wasOpened
            ? throw new CorruptStoreException(folder, 0, "the state store is damaged: its write-ahead log (*.log) is missing")
            : [manifest, .. logs];
    }
}
