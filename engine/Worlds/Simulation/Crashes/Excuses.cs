using Aurigraph.Storage;

namespace Aurigraph.Simulation.Crashes;

/// <summary>What a start may report or lack because of what has happened to its disk. The default excuses nothing.</summary>
internal sealed record Excuses
{
    /// <summary>For a disk on which every write has ended.</summary>
    public static Excuses None { get; } = new();

    /// <summary>For a disk on which a write may have been cut short.</summary>
    public static Excuses OfCrash { get; } = new() { MayBeTorn = true };

    /// <summary>Whether the start may report an unfinished write or segment.</summary>
    public bool MayBeTorn { get; init; }

    /// <summary>The name of a damaged file or folder, which the start may report; null if there is none.</summary>
    public string? Damaged { get; init; }

    /// <summary>Whether it must report that, because it goes on without something that it has acknowledged.</summary>
    public bool MustReport { get; init; }

    /// <summary>Whether the log may have lost bodies that its node does not need in order to go on from its state.</summary>
    public bool MayLackOldBodies { get; init; }

    /// <summary>Whether the archive may have lost the ages of its segments.</summary>
    public bool MayLackAges { get; init; }

    /// <summary>Whether the archive may have forgotten which entries its retention has deleted.</summary>
    public bool MayLackStart { get; init; }

    /// <summary>The entries that the archive may have lost.</summary>
    public IReadOnlyCollection<long> LostEntries { get; init; } = [];

    /// <summary>Judges what a start tells its operator. Returns what is wrong with that, as a clause; null if nothing.</summary>
    /// <param name="notes">What it tells.</param>
    /// <param name="hasWrongDates">Whether its clock may have been set back.</param>
    public string? FaultOf(IReadOnlyList<RecoveryNote> notes, bool hasWrongDates)
    {
        if (notes.FirstOrDefault(note => !Explains(NameOf(note), hasWrongDates)) is { } unexplained)
            return $"reports damage that its folder does not have: {unexplained}";
        return MustReport && !notes.Any(note => NameOf(note) == Damaged) ? "does not say what it has lost" : null;
    }

    private static string NameOf(RecoveryNote note) => note.File[(note.File.LastIndexOfAny(['/', '\\']) + 1)..];

    private bool Explains(string name, bool hasWrongDates) => name == Damaged
        || (MayBeTorn && SegmentFile.IsSegment(name))
        || (hasWrongDates && name == "identity")
        || name == "trust-file-times"; // The operator has asked for what this note tells.
}
