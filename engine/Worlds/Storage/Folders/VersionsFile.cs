using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using Aurigraph.Node.Agreement;
using Aurigraph.Storage.Segments;
using Aurigraph.Units;

namespace Aurigraph.Storage.Folders;

/// <summary>The file in which a data folder keeps its <see cref="StoredVersions"/>. A third line says that its node is
/// founding a network. Such a line does not count if it has an older version or names other nodes: that network has already run.</summary>
internal static partial class VersionsFile
{
    private const string FileName = "protocol";

    /// <summary>Reads the versions of a data folder; null if the node has agreed on none.</summary>
    /// <exception cref="DataFolderException">The file cannot be read.</exception>
    public static StoredVersions? Read(StorePath folder)
    {
        StorePath file = folder.Child(FileName);
        if (!file.IsFile)
            return null;
        Match lines = Lines().Match(file.ReadText(DataFolder.NoteBytesMax));
        return lines.Success
            ? new StoredVersions(Number(lines.Groups["promised"]), Number(lines.Groups["state"])) { IsFounding = IsFounding(lines) }
            : throw new DataFolderException(
                FolderError.Unrecognised, file, "the protocol versions of the node cannot be read",
                "Copy this file from the data folder of another node of the network");
    }

    /// <summary>Writes the versions into a data folder, durably.</summary>
    /// <exception cref="IOException">The file cannot be written.</exception>
    public static void Write(StorePath folder, StoredVersions versions)
    {
        string text = FormattableString.Invariant($"promised: {versions.Promised}\nstate: {versions.State}\n");
        if (versions.IsFounding)
            text += FormattableString.Invariant($"founded: {PeerVersions.Oldest}\n");
        Durable.Replace(folder.Child(FileName), Encoding.UTF8.GetBytes(text));
    }

    private static bool IsFounding(Match lines) => lines.Groups["founded"] is { Success: true } at && Number(at) >= PeerVersions.Oldest;

    private static int Number(Group digits) => int.Parse(digits.ValueSpan, CultureInfo.InvariantCulture);

    [GeneratedRegex(
        @"\Apromised: (?<promised>[0-9]{1,4})\nstate: (?<state>[0-9]{1,4})\n(?:founded: (?<founded>[0-9]{1,4})\n)?",
        RegexOptions.CultureInvariant, Timeout.Infinite)]
    private static partial Regex Lines();
}
