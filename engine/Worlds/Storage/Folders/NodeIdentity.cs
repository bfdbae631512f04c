using System.Globalization;
using System.Text;
using Aurigraph.Node.Membership;
using Aurigraph.Units;

namespace Aurigraph.Storage.Folders;

/// <summary>The node that a data folder belongs to, as stored in the folder.</summary>
/// <param name="Cluster">Name of the cluster; a single line.</param>
/// <param name="Node">The node.</param>
/// <param name="ScenarioDigest">Digest of the scenario that the folder was created for; null if there is none.</param>
/// <param name="LastSeen">When the folder was last in use, by the machine's clock.</param>
/// <param name="DiskGeneration">The disk generation, and the founders of the cluster.</param>
public sealed record NodeIdentity(string Cluster, NodeId Node, string? ScenarioDigest, DateTimeOffset LastSeen,
    DiskGeneration DiskGeneration)
{
    private const char Separator = ' ';

    /// <summary>The folder format that this program writes, and the newest that it reads. Format 3 has the files of format 2; its log
    /// may hold batches of two ledger versions, which a program of format 2 would apply alike. Format 4 may hold whole checkpoints and
    /// ordered nonces, which a program of format 3 would overlook.</summary>
    public const int Format = 4;

    /// <summary>Separates the incarnations of ledger version 1, which count the starts of a node from 1, from later ones, which count from
    /// the milliseconds since 1970. Part of the format.</summary>
    public const long IncarnationFloor = 1L << 32;

    /// <summary>Whether the log is applied with ordered nonces. It never changes: nodes that replay an entry by different rules would
    /// diverge.</summary>
    public bool OrdersNonces { get; init; }

    /// <summary>What the folder is known to have held.</summary>
    public FolderParts Parts { get; init; }

    /// <summary>The text of the identity file: a name, a colon and a value on each line.</summary>
    internal string ToText()
    {
        var text = new StringBuilder();
        text.Append(CultureInfo.InvariantCulture, $"format: {Format}\ncluster: {Cluster}\nnode: {Node}\n");
        if (ScenarioDigest is not null)
            text.Append(CultureInfo.InvariantCulture, $"scenario: {ScenarioDigest}\n");
        text.Append(CultureInfo.InvariantCulture,
            $"last-seen: {LastSeen.UtcDateTime:O}\nlife: {DiskGeneration.Number}\nbegan: {DiskGeneration.StartedAt}\n");
        if (OrdersNonces)
            text.Append("nonces: ordered\n");
        if (DiskGeneration.Founders is { } founders)
        {
            IEnumerable<string> names = founders.Select(f => string.Create(CultureInfo.InvariantCulture, $"{f.Node}={f.DiskGeneration}"));
            text.Append(CultureInfo.InvariantCulture, $"founders: {string.Join(Separator, names)}\n");
        }
        text.Append(CultureInfo.InvariantCulture, $"parts: {Parts.ToText()}\n");
        return IdentityChecksum.AddTo(text.ToString());
    }

    /// <summary>Parses the text of an identity file.</summary>
    /// <exception cref="DataFolderException">The text is not an identity, or has a newer format.</exception>
    internal static NodeIdentity Parse(string text, string path)
    {
        var values = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (string line in text.Split('\n', StringSplitOptions.RemoveEmptyEntries))
        {
            int colon = line.IndexOf(": ", StringComparison.Ordinal);
            if (colon > 0)
                values[line[..colon]] = line[(colon + 2)..];
        }
        if (!int.TryParse(values.GetValueOrDefault("format"), NumberStyles.None, CultureInfo.InvariantCulture, out int format))
            throw Unreadable(path, "it has no valid 'format'");
        if (format > Format)
            throw new DataFolderException(
                FolderError.NewerFormat, path, $"the folder has format {format}, but this program reads formats up to {Format}",
                "Use the version of the program that wrote it, or a newer one");
        if (format == Format && values.TryGetValue(IdentityChecksum.Name, out string? checksum) && checksum != IdentityChecksum.Of(text))
            throw Unreadable(path, "it does not match its checksum");
        if (!values.TryGetValue("cluster", out string? cluster))
            throw Unreadable(path, "it has no 'cluster'");
        if (!NodeId.TryParse(values.GetValueOrDefault("node"), out NodeId node))
            throw Unreadable(path, "it has no valid 'node'");
        if (!DateTimeOffset.TryParseExact(
            values.GetValueOrDefault("last-seen"), "O", CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal,
            out DateTimeOffset lastSeen))
            throw Unreadable(path, "it has no valid 'last-seen'");
        // Format 1 did not store the disk generation.
        DiskGeneration? diskGeneration = format == 1 ? DiskGeneration.Preset : ReadDiskGeneration(values);
        return new NodeIdentity(
            cluster, node, values.GetValueOrDefault("scenario"), lastSeen,
            diskGeneration ?? throw Unreadable(path, "it has no valid 'life', 'began' or 'founders'"))
        {
            OrdersNonces = values.GetValueOrDefault("nonces") == "ordered",
            Parts = FolderParts.Parse(values.GetValueOrDefault("parts")),
        };
    }

    private static DiskGeneration? ReadDiskGeneration(Dictionary<string, string> values)
    {
        bool isLife = long.TryParse(values.GetValueOrDefault("life"), NumberStyles.None, CultureInfo.InvariantCulture, out long number)
            & long.TryParse(values.GetValueOrDefault("began"), NumberStyles.None, CultureInfo.InvariantCulture, out long began);
        if (!isLife)
            return null;
        if (!values.TryGetValue("founders", out string? founders))
            return new DiskGeneration(number, null, began);
        var read = new List<Founder>();
        foreach (string founder in founders.Split(Separator, StringSplitOptions.RemoveEmptyEntries))
        {
            string[] parts = founder.Split('=');
            if (parts.Length != 2 || !NodeId.TryParse(parts[0], out NodeId node)
                || !long.TryParse(parts[1], NumberStyles.None, CultureInfo.InvariantCulture, out long of))
                return null;
            read.Add(new Founder(node, of));
        }
        return new DiskGeneration(number, read, began);
    }

    private static DataFolderException Unreadable(string path, string why) => new(
        FolderError.Unrecognised, path, $"the identity of the node cannot be read: {why}",
        DataFolder.DangerOfCopies + ". Instead, " + DataFolder.StartingAfresh);
}
