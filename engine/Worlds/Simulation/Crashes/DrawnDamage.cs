using Aurigraph.Simulation.Files;
using Aurigraph.Storage.Folders;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Crashes;

/// <summary>Damages a drawn record, file or store of a copied data folder. It leaves out the damage that docs/internals/storage.md says
/// no store can notice.</summary>
/// <param name="data">The data folder. All its writes have ended.</param>
/// <param name="recorded">What the folder is known to have held, so that a start must miss it.</param>
/// <param name="draws">The source of randomness.</param>
internal sealed class DrawnDamage(MemoryFolder data, FolderParts recorded, SeededGenerator draws)
{
    private const string Log = "log";
    private const double WholeStoreChance = 0.06;
    private const double HeaderChance = 0.15;

    /// <summary>The checksums of a record's header and of its table of contents lie within so many bytes.</summary>
    private const int RecordHeadBytes = 48;

    private enum Harm
    {
        FlippedBit,
        Zeros,
        CutOff,
        Lost,
    }

    /// <summary>Does the damage. Each folder is as likely as any other, however many files it has.</summary>
    public Damage Inflict()
    {
        (string path, MemoryFolder folder) = OneOf([.. FoldersIn("", data).Where(one => FilesIn(one.Folder).Length > 0)]);
        bool isLog = path == $"{Log}/", isState = path.StartsWith("state", StringComparison.Ordinal);
        if ((isLog || isState) && draws.NextDouble() < WholeStoreChance)
        {
            data.Remove(path[..^1]);
            return isLog ? LossOfLog() : LossOfState(path[..^1]);
        }
        SegmentFile[] segments = SegmentFile.AllIn(folder);
        string[] others = [.. FilesIn(folder).Where(name => !SegmentFile.IsSegment(name))];
        if (segments.Length > 0 && (others.Length == 0 || draws.NextInt64(5) > 0))
            return isLog ? InLog(folder, segments) : InArchive(path, folder, NearAnEnd(segments));
        return InFile(path, folder, OneOf(others), isState);
    }

    private static IEnumerable<(string Path, MemoryFolder Folder)> FoldersIn(string path, MemoryFolder folder) => folder.Entries
        .Where(entry => entry.Value is MemoryFolder).SelectMany(entry => FoldersIn($"{path}{entry.Key}/", (MemoryFolder)entry.Value))
        .Prepend((path, folder));

    private static string[] FilesIn(MemoryFolder folder) => [.. folder.Entries.Where(e => e.Value is MemoryFile).Select(e => e.Key)];

    private static Damage LossOfLog() => new("the loss of the whole log", Excuses.OfCrash with { Damaged = Log, MustReport = true })
    {
        Spare = owed => owed with { Logs = [] },
        CostsGeneration = true,
    };

    private static Damage LossOfState(string name) =>
        new("the loss of the whole state store", Excuses.OfCrash with { Damaged = name, MustReport = true })
        {
            Blamed = [name],
            Spare = owed => owed with { Checkpoint = LogIndex.Zero },
        };

    private Damage InLog(MemoryFolder folder, SegmentFile[] segments)
    {
        SegmentFile segment = NearAnEnd(segments);
        List<SegmentFile.Record> records = segment.Records();
        if (records.Count == 0 || draws.NextDouble() < HeaderChance)
            return new Damage(FlipHeader(segment, $"{Log}/"), Excuses.OfCrash) { Blamed = [Log] };

        SegmentFile.Record record = NearAnEnd(records);
        bool isEndKnown = (segment.Number, record.Offset).CompareTo(recorded.LogEnd) < 0
            || Array.Exists(segments, later => later.Number > segment.Number && later.HasHeader);
        bool isProven = isEndKnown || records[^1].DurableTo > record.Offset;
        Harm harm = isEndKnown ? OneOf(Enum.GetValues<Harm>()) : isProven ? OneOf([Harm.FlippedBit, Harm.Zeros]) : Harm.FlippedBit;
        string words = Do(harm, $"{Log}/", folder, segment, record);
        if (harm == Harm.Lost && segments.Length == 1)
            return LossOfLog();
        if (isProven)
        {
            bool isOldestLost = harm == Harm.Lost && segment == segments[0];
            return new Damage(words, Excuses.OfCrash with { MayLackOldBodies = isOldestLost }) { Blamed = [Log] };
        }
        // Damage in the last group of writes looks like an unfinished write.
        return new Damage(words, Excuses.OfCrash with { Damaged = segment.Name, MustReport = true })
        {
            Blamed = [Log],
            Spare = owed => owed with { Logs = [] },
        };
    }

    private Damage InArchive(string path, MemoryFolder folder, SegmentFile segment)
    {
        List<SegmentFile.Record> records = segment.Records();
        string words = records.Count == 0 || draws.NextDouble() < HeaderChance
            ? FlipHeader(segment, path)
            : Do(OneOf(Enum.GetValues<Harm>()), path, folder, segment, NearAnEnd(records));
        // Without a segment before it, one that is being created looks damaged.
        IEnumerable<SegmentFile> blamed = SegmentFile.AllIn(folder).Where(left => left == segment || !left.HasHeader);
        return new Damage(words, Excuses.OfCrash with { MayLackAges = true, LostEntries = [.. records.Select(record => record.Index)] })
        {
            Blamed = [.. blamed.Select(one => path + one.Name)],
            Spare = owed => owed with { ArchiveEnd = 0 },
            Remedy = refusal => folder.Remove(folder.Entries.Keys.First(name => refusal.Location.Contains(name, StringComparison.Ordinal))),
        };
    }

    private Damage InFile(string path, MemoryFolder folder, string name, bool isState)
    {
        var file = (MemoryFile)folder.Entries[name];
        // The content of the stand-in for the database says nothing about a real engine.
        Harm harm = JournalDatabase.Owns(name) ? Harm.Lost : OneOf([Harm.FlippedBit, Harm.FlippedBit, Harm.CutOff, Harm.Lost]);
        // The numbers in `protocol` have no checksum, and an identity of an early release has none either.
        bool isFirstByteOnly = name == "protocol" || (name == "identity" && harm == Harm.CutOff);
        long reach = isFirstByteOnly ? 1 : Math.Max(1, file.Length);
        string words = harm switch
        {
            Harm.FlippedBit => Flip(file, 0, reach, path + name),
            Harm.CutOff => CutOff(file, draws.NextInt64(reach), path + name),
            _ => Lose(folder, name, path),
        };
        var damage = new Damage(words, Excuses.OfCrash with { Damaged = name, MayLackAges = name == "catalog" });
        return (name, harm) switch
        {
            ("settings", Harm.Lost) => damage with { Spare = owed => owed with { HasSettings = false } },
            ("protocol", Harm.Lost) when !recorded.HasProtocol => damage with { Spare = owed => owed with { Versions = [] } },
            ("start", Harm.Lost) => damage with { Excuses = damage.Excuses with { MayLackStart = true } },
            ("settings" or "protocol" or "start", _) => damage with { Blamed = [path + name], MustBeRefused = true },
            ("identity", _) => damage with { Blamed = [path + name] },
            _ => damage with { Blamed = isState ? [path[..^1]] : [] },
        };
    }

    private string Do(Harm harm, string path, MemoryFolder folder, SegmentFile segment, SegmentFile.Record record)
    {
        long reach = draws.NextInt64(2) == 0 ? Math.Min(RecordHeadBytes, record.Length) : record.Length;
        return harm switch
        {
            Harm.FlippedBit => Flip(segment.Content, record.Offset, reach, path + segment.Name),
            Harm.Zeros => Erase(segment.Content, record, path + segment.Name),
            Harm.CutOff => CutOff(segment.Content, record.Offset + (draws.NextInt64(2) * draws.NextInt64(reach)), path + segment.Name),
            _ => Lose(folder, segment.Name, path),
        };
    }

    private string FlipHeader(SegmentFile segment, string path) => Flip(segment.Content, 0, SegmentFile.HeaderBytes, path + segment.Name);

    private string Flip(MemoryFile file, long from, long reach, string path)
    {
        long place = from + draws.NextInt64(reach);
        byte[] one = new byte[1];
        file.Read(one, place);
        one[0] ^= (byte)(1 << (int)draws.NextInt64(8));
        file.Write(one, place);
        return $"a flipped bit at byte {place} of `{path}`";
    }

    private static string Erase(MemoryFile file, SegmentFile.Record record, string path)
    {
        file.Write(new byte[record.Length], record.Offset);
        return $"zeros in place of the record at byte {record.Offset} of `{path}`";
    }

    private static string CutOff(MemoryFile file, long length, string path)
    {
        file.SetLength(length);
        return $"the loss of all but {length} bytes of `{path}`";
    }

    private static string Lose(MemoryFolder folder, string name, string path)
    {
        folder.Remove(name);
        return $"the loss of `{path}{name}`";
    }

    /// <summary>Most can go wrong at the ends.</summary>
    private T NearAnEnd<T>(IReadOnlyList<T> items) => draws.NextInt64(4) switch
    {
        0 => items[0],
        1 => items[^1],
        2 => items[Math.Max(0, items.Count - 2)],
        _ => OneOf(items),
    };

    private T OneOf<T>(IReadOnlyList<T> items) => items[(int)draws.NextInt64(items.Count)];
}
