using Aurigraph.Storage.Folders;
using Aurigraph.Units;

namespace Aurigraph.Storage.States;

/// <summary>The files that RocksDB and LevelDB keep alike. Both take a folder without some of them for a new or an older database, and
/// then delete the others.</summary>
internal static class DatabaseFiles
{
    /// <summary>The file that names the manifest.</summary>
    public const string Current = "CURRENT";

    /// <summary>Whether a folder has a database, or data of one. A crash while a database is created leaves neither.</summary>
    public static bool Exist(string folder) => Directory.Exists(folder)
        && Directory.EnumerateFiles(folder).Any(f => Path.GetFileName(f) == Current || Path.GetExtension(f) is ".log" or ".sst" or ".ldb");

    /// <summary>Returns the manifest and the write-ahead logs of a database that <see cref="Exist"/>s.</summary>
    /// <param name="folder">Its folder.</param>
    /// <param name="wasOpened">Whether it is known to have been opened once, which creates a write-ahead log.</param>
    /// <exception cref="CorruptStoreException">One of them is missing.</exception>
    public static string[] Journals(string folder, bool wasOpened)
    {
        string current = Path.Combine(folder, Current);
        if (!File.Exists(current))
            throw new CorruptStoreException(current, 0, "the state store is damaged: this file is missing");
        string named = InputFile.LengthOf(current) > DataFolder.NoteBytesMax ? "" : InputFile.ReadText(current, DataFolder.NoteBytesMax);
        string manifest = Directory.GetFiles(folder, "MANIFEST-*").FirstOrDefault(f => Path.GetFileName(f) + "\n" == named)
            ?? throw new CorruptStoreException(current, 0, "the state store is damaged: the manifest that this file names does not exist");
        string[] logs = Directory.GetFiles(folder, "*.log");
        return logs.Length == 0 && wasOpened
            ? throw new CorruptStoreException(folder, 0, "the state store is damaged: its write-ahead log (*.log) is missing")
            : [manifest, .. logs.Order(StringComparer.Ordinal)];
    }
}
