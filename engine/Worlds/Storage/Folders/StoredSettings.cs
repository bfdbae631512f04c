using System.Globalization;
using System.Text;
using Aurigraph.Experiment;
using Aurigraph.Storage.Segments;
using Aurigraph.Units;

namespace Aurigraph.Storage.Folders;

/// <summary>The file in which a data folder records its <see cref="LedgerSettings"/>, and the engine that it last ran with: a key and a
/// value on each line, and then their checksum. Release 0.2.0 overlooks the file, so it still opens the folder.</summary>
public static class StoredSettings
{
    /// <summary>The key of <see cref="LedgerSettings.Application"/>.</summary>
    internal const string ApplicationKey = "application";

    private const string FileName = "settings";
    private const string EngineKey = "storage.engine";
    private const string Separator = ": ";

    /// <summary>Makes sure that a node may open a folder with its settings. Changes nothing. Without a record it reads the log, so
    /// this blocks.</summary>
    /// <param name="path">The data folder; it may be missing.</param>
    /// <param name="settings">The settings of the node, with their <see cref="NodeStorageSettings.Ledger"/>.</param>
    /// <exception cref="DataFolderException">The folder is in use, belongs to another node, or was written with other settings.</exception>
    internal static void Require(StorePath path, NodeStorageSettings settings)
    {
        if (DataFolder.IdentityIn(path) is { } identity)
            DataFolder.RequireOwner(identity, settings.Cluster, settings.Node, settings.OrdersNonces, path);
        using IDisposable? held = DataFolder.LockForReading(path);
        RequireOfLocked(path, settings);
    }

    /// <summary>Records the settings of a node in its open folder, durably, unless they are there.</summary>
    /// <exception cref="IOException">The file cannot be written.</exception>
    /// <exception cref="UnauthorizedAccessException">Access to the folder is denied.</exception>
    public static void Write(StorePath path, NodeStorageSettings settings)
    {
        IEnumerable<(string Key, string Value)> values = settings.Ledger!.Values().Append((EngineKey, NameOf(settings.Engine)));
        string lines = string.Concat(values.Select(v => $"{v.Key}{Separator}{v.Value}\n"));
        string text = lines + ChecksumLine(lines);
        StorePath file = path.Child(FileName);
        if (!file.IsFile || file.ReadText(DataFolder.NoteBytesMax) != text)
            Durable.Replace(file, Encoding.UTF8.GetBytes(text));
        else
            path.SyncFolder(); // An earlier attempt may have failed between renaming the file and syncing its name.
    }

    /// <summary>Does what <see cref="Require"/> does, for a caller that has locked the folder and checked its owner.</summary>
    internal static void RequireOfLocked(StorePath path, NodeStorageSettings settings)
    {
        if (settings.Ledger is not { } ledger)
            return;
        if (Read(path.Child(FileName)) is not { } recorded)
        {
            new SettingsEvidence(path, ledger, settings.Engine).RequireMatch(executes: settings.Node.Role != NodeRole.Slim);
            return;
        }
        recorded.Remove(ApplicationKey, out string? application);
        ApplicationChange.Require(path, application ?? "", ledger, executes: settings.Node.Role != NodeRole.Slim);
        (string Key, string Value)[] changed = [.. ledger.Values().Where(v => recorded.GetValueOrDefault(v.Key, v.Value) != v.Value)];
        if (changed.Length > 0)
            throw Refusal(path, $"the folder was written with {Listed(changed.Select(c => (c.Key, recorded[c.Key])))}, "
                + $"but the scenario has {Listed(changed)}");
        if (recorded.GetValueOrDefault(EngineKey) != NameOf(settings.Engine))
            new SettingsEvidence(path, ledger, settings.Engine).RequireState();
    }

    /// <summary>Checks the application of a folder. Both are as in <see cref="LedgerSettings.Application"/>.</summary>
    /// <exception cref="DataFolderException">They differ.</exception>
    internal static void RequireApplication(StorePath path, string stored, string wanted)
    {
        if (stored != wanted)
            throw new DataFolderException(FolderError.OtherSettings, path,
                $"the folder belongs to another application: it was written by {LedgerSettings.Describe(stored)}, "
                + $"but the scenario runs {LedgerSettings.Describe(wanted)}",
                "Run the program and the `application` that wrote it, or give this network new data folders");
    }

    /// <summary>The error for a folder whose data would mean something else with the settings of the scenario.</summary>
    internal static DataFolderException Refusal(StorePath path, string what) => new(FolderError.OtherSettings, path, what,
        "Use the settings that the network began with: a ledger cannot change them");

    /// <summary>The value of <c>storage.engine</c>.</summary>
    internal static string NameOf(StateEngine engine) => engine.ToString().ToLowerInvariant();

    private static Dictionary<string, string>? Read(StorePath file)
    {
        if (!file.IsFile)
            return null;
        string text = file.ReadText(DataFolder.NoteBytesMax);
        string lines = text[..(text.TrimEnd('\n').LastIndexOf('\n') + 1)];
        if (text != lines + ChecksumLine(lines))
            throw new DataFolderException(FolderError.Unrecognised, file, "the settings of the folder cannot be read",
                "Remove this file alone. The node then checks its data against the scenario, and records the settings again");
        return lines.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line => line.Split(Separator, 2))
            .ToDictionary(words => words[0], words => words[^1], StringComparer.Ordinal);
    }

    private static string ChecksumLine(string lines) =>
        string.Create(CultureInfo.InvariantCulture, $"checksum{Separator}{Crc32C.Of(Encoding.UTF8.GetBytes(lines)):x8}\n");

    private static string Listed(IEnumerable<(string Key, string Value)> values) =>
        string.Join(" and ", values.Select(v => $"`{v.Key}{Separator}{v.Value}`"));
}
