using Aurigraph.Experiment;
using Aurigraph.Experiment.Faults;
using Aurigraph.Simulation.Files;
using Aurigraph.Storage;
using Aurigraph.Storage.Folders;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Storage;

/// <summary>Damage to one part of a data folder, and the row of "After damage" in docs/operating/upgrades.md that repairs it. The names of
/// the files come from the manual, so a node that used other names would fail here.</summary>
/// <param name="Part">The part.</param>
/// <param name="Holder">The folder that has the damaged file or folder.</param>
/// <param name="Name">Its name there.</param>
internal sealed record FolderDamage(FolderPart Part, MemoryFolder Holder, string Name)
{
    /// <summary>The folder of a slim node's archive.</summary>
    public const string Archive = "archive";

    private const int IdentityEndBytes = 40;

    /// <summary>Whether the node must notice the damage, and refuse to start.</summary>
    public bool MustBeRefused { get; init; }

    /// <summary>Whether the repair is to give up the folder, except for an archive.</summary>
    public bool CostsFolder => Part is FolderPart.Log or FolderPart.State or FolderPart.Identity;

    /// <summary>Finds a part of a data folder; null if the folder has none.</summary>
    public static FolderDamage? Of(FolderPart part, MemoryFolder data, StateEngine engine, SeededGenerator draws)
    {
        var archive = data.Entries.GetValueOrDefault(Archive) as MemoryFolder;
        FolderDamage? damage = part switch
        {
            FolderPart.Segment => DrawSegment(archive, draws),
            FolderPart.Catalog or FolderPart.Start => archive is null ? null : new(part, archive, part.ToString().ToLowerInvariant()),
            FolderPart.State when engine == StateEngine.LevelDb => new(part, data, "state-leveldb"),
            _ => new(part, data, part.ToString().ToLowerInvariant()),
        };
        return damage?.Holder.Entries.ContainsKey(damage.Name) == true ? damage : null;
    }

    /// <summary>Flips a bit of the file. Returns the damage; null if the part is no small file.</summary>
    public FolderDamage? Garble(SeededGenerator draws)
    {
        if (Part == FolderPart.Segment || Holder.Entries[Name] is not MemoryFile { Length: > 0 } file)
            return null;
        byte[] one = new byte[1];
        // The first lines of an identity, and the numbers in `protocol`, have no checksum.
        long place = Part switch
        {
            FolderPart.Identity => file.Length - 2 - draws.NextInt64(IdentityEndBytes),
            FolderPart.Protocol => 0,
            _ => draws.NextInt64(file.Length),
        };
        file.Read(one, place);
        one[0] ^= 1;
        file.Write(one, place);
        // These two only save work, so the node does without them.
        return this with { MustBeRefused = Part is not (FolderPart.Catalog or FolderPart.Trail) };
    }

    /// <summary>Takes the file or folder away, if it is there.</summary>
    public void Remove()
    {
        if (Holder.Entries.ContainsKey(Name))
            Holder.Remove(Name);
    }

    /// <summary>Whether the damage is a reason for a refusal. The node must name the part, so that an operator finds its row.</summary>
    public bool Explains(Exception refusal) => Part is not (FolderPart.Segment or FolderPart.Catalog or FolderPart.Trail)
        && refusal is StorageException stated && (Part == FolderPart.Identity
            ? stated is DataFolderException : stated.Location.Replace('\\', '/').Contains($"/{Name}", StringComparison.Ordinal));

    private static FolderDamage? DrawSegment(MemoryFolder? archive, SeededGenerator draws)
    {
        IEnumerable<MemoryFolder> folders = new[] { archive, archive?.Entries.GetValueOrDefault("filled") }.OfType<MemoryFolder>();
        FolderDamage[] segments = [.. folders.SelectMany(folder => folder.Entries.Keys.Where(name => char.IsAsciiDigit(name[0]))
            .Select(name => new FolderDamage(FolderPart.Segment, folder, name)))];
        // Most can go wrong at the ends.
        long place = draws.NextInt64(3) switch
        {
            0 => 0,
            1 => Math.Max(0, segments.Length - 1 - draws.NextInt64(2)),
            _ => draws.NextInt64(Math.Max(1, segments.Length)),
        };
        return segments.ElementAtOrDefault((int)place);
    }
}
