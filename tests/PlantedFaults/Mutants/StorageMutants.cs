namespace Aurigraph.PlantedFaults.Tests.Mutants;

/// <summary>Faults in the stores of a node, which the command <c>fuzz</c> runs on simulated files.</summary>
internal static class StorageMutants
{
    private const string Files = "Segments/SegmentLog.Files.cs";
    private const string Durable = "Segments/Durable.cs";
    private const string Found = "Folders/FoundFiles.cs";

    public static IReadOnlyList<Mutant> All { get; } =
    [
        Of("a record without a vote erases the stored vote", "Logs/LogContents.cs", "State = state ?? State;", "State = state;"),
        Of("a group of writes is acknowledged without a sync", "Segments/SegmentLog.cs",
            "return;\n        Flush();\n        Sync();", "return;\n        Flush();"),
        Of("a full segment is not synced before the next begins", "Segments/SegmentLog.cs", "Sync();\n            Begin(", "Begin("),
        Of("the header of a new segment is not synced", Files, "Flush();\n        Sync();", "Flush();"),
        Of("a header is written before the name of its segment is durable", Files,
            "SyncNames();\n        byte[] header", "byte[] header"),
        Of("a reused segment gets its header before its new name is durable",
            new Edit(Files, "SyncNames();\n        byte[] header", "byte[] header"),
            new Edit(Files, "Flush();\n        Sync();", "Flush();\n        Sync();\n        SyncNames();")),
        Of("segments are removed without a sync between them", Files, "SyncNames();\n        _hasUnsyncedRemoval = true;",
            "_hasUnsyncedRemoval = false;\n        _hasUnsyncedRemoval = true;"),
        Of("a start takes the records in the page cache for durable",
            new Edit(Files, "SyncFile(segment);", ""),
            new Edit(Found, "Durable.SyncIfPresent(file);", "_ = file;")),
        Of("a start does not sync the records that it has written again", Files, "SyncFile(segment);", ""),
        Of("a start syncs the last records without writing them again", Files,
            "Durable.WriteAgain(segment.File, provenEnd, end, _folder.Machine.Constants);", "_ = provenEnd;"),
        Of("a start does not sync the files of its stores", Found, "Durable.SyncIfPresent(file);", "_ = file;"),
        Of("a start does not sync a store with many files", Found, " && folder.Machine.Files.TrySyncAll(folder))", ")"),
        Of("a start does not sync its small files", Found, "Durable.SyncIfPresent(path.Child(file));", "_ = file;"),
        Of("a start does not sync the folders above its own", Found, "SyncParent(parent);", "_ = parent;"),
        Of("a file whose sync failed at the start is not written again", Durable,
            "WriteAgain(writable, 0, writable.Length, path.Machine.Constants);", ""),
        Of("the name of a new folder is not synced", Durable, "parent.SyncFolder();", ""),
        Of("a small file is renamed before it is synced", Durable, "if (isSynced)\n                file.Sync(withMetadata: true);", ""),
        Of("the new name of a small file is not synced", Durable,
            "if (isSynced)\n            path.Machine.Files.SyncFolder(Path.GetDirectoryName(path.Text)!);", ""),
        Of("the folder of a new database is not synced", "StorageProvider.cs", "folder.SyncFolder();", ""),
        Of("a checkpoint is committed without a sync", "States/DatabaseStateStore.cs", "Commit(_isSynced)", "Commit(false)"),
        Of("a file of accounts is not synced", "States/Whole/AccountFileWriter.cs", "_file.Sync();", ""),
        Of("the name of a file of accounts is not synced", "States/Whole/AccountFileWriter.cs",
            "if (IsComplete)\n            folder.SyncFolder();", ""),
        Of("a node refuses a folder that was last used at a later time", "Folders/DataFolder.cs",
            "var folder = new DataFolder(path, found, held, time);",
            "if (found.LastSeen - now > ClockTolerance)\n"
            + "                throw new StoreFailedException(path, \"the clock is behind\", null!);\n"
            + "            var folder = new DataFolder(path, found, held, time);"),
        Of("a deleted record stays on disk", "States/Keyed/DatabaseRecords.cs",
            "Database.Remove(key);", "{ }"),
        Of("records are written before the file of their whole checkpoint", "States/Whole/WholeCheckpointStore.cs",
            "using AccountFileWriter file = NewFile();",
            "_records?.StageChanges(); _database.Commit(true); using AccountFileWriter file = NewFile();"),
        Of("an archive ages by the time of day", "Archives/ArchiveRetention.cs",
            "archive.AgeAsync(TakePassed);", "archive.AgeAsync(() => step > TimeSpan.Zero ? TakePassed() + step : TakePassed());"),
        Of("the retention deletes the last segment of the catalog without a sync before it", "Archives/ArchiveLog.cs",
            "_log.RemoveBefore(described);\n            _folder.SyncFolder();", ""),
    ];

    private static Mutant Of(string name, params Edit[] edits) => new(name, "engine/Worlds/Storage", edits);

    private static Mutant Of(string name, string file, string find, string replace) => Of(name, new Edit(file, find, replace));
}
