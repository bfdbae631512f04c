using System.Globalization;
using System.Text.RegularExpressions;
using Aurigraph.Capacity.Hardware;
using Aurigraph.Scenarios.Tables;
using Aurigraph.Units;
using static Aurigraph.Scenarios.Machines.ListUnits;

namespace Aurigraph.Scenarios.Machines;

/// <summary>Reads the rows of a list of machines, and leaves out what the user has not allowed.</summary>
internal sealed partial class MachineRows(Sheet sheet, MachineColumns columns, MachineMarks marks, IReadOnlyList<MachineTrait> allowed)
{
    /// <summary>The longest name of a machine.</summary>
    public const int NameMax = 100;

    private const int ThreadsMax = 1_024;
    private const int DisksMax = 99;

    /// <summary>Guess: a NIC sustains what those of the example list do, 390 Mbit/s for each thread.</summary>
    private const double NicPerThread = 48.75e6;

    private readonly SortedSet<MachineTrait> _excluding = [];

    /// <summary>The traits for which machines were left out.</summary>
    public IReadOnlyCollection<MachineTrait> Excluding => _excluding;

    /// <summary>Whether a cell has a price above 0, and not words such as <c>on request</c>.</summary>
    public static bool HasPrice(Cell cell) => cell.Text.AsSpan().ContainsAnyInRange('1', '9');

    /// <summary>Reads the machines of some rows. A name whose rows contradict each other is left out.</summary>
    public IReadOnlyList<MachineType> Read(IEnumerable<Row> rows)
    {
        List<(Row Row, MachineType Type)> read = [];
        sheet.ReadEach(rows, row =>
        {
            if (Read(row) is { } type)
                read.Add((row, type));
        });
        List<MachineType> types = [];
        foreach (IGrouping<string, (Row Row, MachineType Type)> alike in read.GroupBy(one => one.Type.Name, StringComparer.Ordinal))
        {
            (Row first, MachineType type) = alike.First();
            if (alike.FirstOrDefault(other => other.Type != type).Row is not { } second)
            {
                types.Add(type);
                continue;
            }
            string predicate = $"is listed twice with different figures, also in line {first.Line}; rename or remove one";
            sheet.Notes.LeaveOut(sheet.Bad(second, columns.Name, predicate).Errors[0]);
        }
        return types;
    }

    [GeneratedRegex(@"\b(?:(?:lp)?ddr[2-6]x?(?:[- ][0-9]{4}\b(?!\s*[mg]i?b))?(?:\s?(?:mhz|mt/s))?|[0-9]{4}\s?(?:mhz|mt/s)"
        + @"|(?:non-|on-die )?ecc|reg(?:istered)?|(?:l?r|u|so-?)?dimms?|(?:sd)?ram|memory|total|of)\b", Phrase.Loosely, Phrase.TimeoutMs)]
    private static partial Regex MemoryDetails();

    [GeneratedRegex(@"\bup\s*to\b", Phrase.Loosely, Phrase.TimeoutMs)]
    private static partial Regex UpTo();

    [GeneratedRegex(@"\b(?:iops|disks?|drives?)\b", Phrase.Loosely, Phrase.TimeoutMs)]
    private static partial Regex Things();

    [GeneratedRegex(@"^(?:standard[_ ](?:[deghlm][a-z]?|fx)|(?:e|m|ds|gs|fx|hb|hc|hx)(?=[0-9]+-[0-9]+(?:[a-z]{0,4}s\b|[a-z]*[_ ]v[0-9])))"
        + @"[0-9]+-(?<active>[1-9][0-9]{0,2})[a-z]*(?:[_ ]|$)", Phrase.Loosely, Phrase.TimeoutMs)]
    private static partial Regex ConstrainedSize();

    private MachineType? Read(Row row)
    {
        if (!HasPrice(row[columns.Price]))
        {
            sheet.Note("rows without a price are left out", row, columns.Price);
            return null;
        }
        if (row[columns.Name].Text.Length is 0 or > NameMax)
            throw sheet.Bad(row, columns.Name, $"is no name; give each machine one of at most {NameMax} characters");
        marks.RequireKnownProcessor(row);
        (bool bursts, bool isArm) = (marks.Bursts(row), marks.IsArm(row));
        (bool burstsUnasked, bool isArmUnasked) = (bursts && !Admits(MachineTrait.Bursting, row), isArm && !Admits(MachineTrait.Arm, row));
        if (burstsUnasked || isArmUnasked)
            return null;
        ListedPrice price = columns.Prices.Read(row, columns.Price);
        if (price.Amount == 0)
            throw sheet.Bad(row, columns.Price, "is no price above 0");
        bool shares = !bursts && marks.Shares(row);
        if (shares)
            sheet.Notes.Add("shared vCPUs are counted in full, although other customers may slow them down", row[columns.Name].Shown);
        return Machine(row, price, new MachineFigures { Bursts = bursts, IsArm = isArm, Shares = shares });
    }

    private MachineType Machine(Row row, ListedPrice price, MachineFigures figures)
    {
        (int threads, int? cores) = Processors(row, figures.IsArm);
        bool hasSiblings = threads > (cores ?? (figures.IsArm ? threads : 1));
        int used = Math.Min(ThreadsMax, hasSiblings ? threads - (threads % 2) : threads);
        NetworkCell? network = NetworkCell.Read(Cell(row, columns.Network));
        var type = new MachineType(PrintableText.Of(row[columns.Name].Text), used, Memory(row), Nic(network, used), price.Monthly)
        {
            HasSiblings = hasSiblings,
        };
        DiskCell? disks = Disks(row);
        DiskOffer? local = disks is null ? null
            : Local(row, disks, type.Name) with { IsErasedByStop = marks.ErasesDisks(row, price.TimesAMonth > 1) };
        type = type with
        {
            VolumeBandwidth = Stated(row, columns.VolumeBandwidth, DiskSpeeds) ?? type.VolumeBandwidth,
            VolumeIops = Stated(row, columns.VolumeIops, Counts) ?? type.VolumeIops,
            Local = local is { IsErasedByStop: true } && !Admits(MachineTrait.ErasedDisks, row) ? null : local,
        };
        figures = figures with { Threads = threads, Cores = cores, Network = network, Disks = disks, Local = local, Price = price };
        return type with { Figures = figures.Of(type) };
    }

    /// <summary>Whether the user allows a trait. Either way, a note says what follows.</summary>
    private bool Admits(MachineTrait trait, Row row)
    {
        bool isAllowed = allowed.Contains(trait);
        string option = $"unless you add --allow {ListChoices.Word(trait)}";
        sheet.Notes.Add((trait, isAllowed) switch
        {
            (MachineTrait.Bursting, false) => $"machines whose cores only burst are left out {option}",
            (MachineTrait.Bursting, true) => "bursting cores are counted in full, although a steady load slows them down or costs extra",
            (MachineTrait.Arm, false) => $"machines with Arm processors are left out {option}",
            (MachineTrait.Arm, true) => "the costs of the scenario are used for Arm processors, too; calibrate one before you order",
            (_, false) => $"local disks that a stop erases are not used {option}",
            _ => "stopping one of these machines loses the data on its local disks",
        }, row[columns.Name].Shown);
        if (!isAllowed && trait != MachineTrait.ErasedDisks)
            _excluding.Add(trait);
        return isAllowed;
    }

    private Phrase Cell(Row row, int column) => new(sheet, row, column);

    private (int Threads, int? Cores) Processors(Row row, bool isArm)
    {
        var ofThreads = ProcessorCell.Read(Cell(row, columns.Threads), isOfCores: false);
        var ofCores = ProcessorCell.Read(Cell(row, columns.Cores), isOfCores: true);
        int column = ofThreads == default && columns.Cores >= 0 ? columns.Cores : columns.Threads;
        double? threads = ofThreads.Threads ?? ofCores.Threads ?? ofCores.Cores ?? ofThreads.Cores;
        double? cores = ofCores.Cores ?? ofThreads.Cores ?? (threads / Cell(row, columns.ThreadsPerCore).Figure(Counts));
        if (threads is not (>= 1 and <= 1e6 and double count) || !double.IsInteger(count))
            throw sheet.Bad(row, column, "has no number of vCPUs or cores; write a whole number from 1 up");
        if (cores > count || cores <= 0)
            throw sheet.Bad(row, Math.Max(column, columns.Cores), $"does not suit {Counted.Of((int)count, "vCPU")}; correct one");
        if (cores is null && !isArm)
            sheet.Notes.Add("without a number of cores, two vCPUs are taken to share one core");
        if (ConstrainedSize().Match(row[columns.Name].Text) is { Success: true } size
            && int.Parse(size.Groups["active"].Value, CultureInfo.InvariantCulture) is var active && active < count)
        {
            sheet.Note("a constrained size of Azure has only as many vCPUs as follow the hyphen in its name", row, columns.Name);
            // Azure's tools call vCPUs cores, so a number of cores counts only if it differs from that of the vCPUs.
            return (active, cores < count ? (int)Math.Ceiling(cores.Value * active / count) : null);
        }
        if (ofThreads == default && ofCores is { Threads: null, Cores: not null } && !isArm)
        {
            sheet.Notes.Add($"`{sheet.NameOf(columns.Cores)}` is taken to count physical cores; if the seller means hardware threads, "
                + $"add --column {ListChoices.Quoted($"vcpus={sheet.NameOf(columns.Cores)}")}");
        }
        return ((int)count, cores is { } stated ? (int)Math.Ceiling(stated) : null);
    }

    private double Memory(Row row)
    {
        Phrase phrase = Cell(row, columns.Memory);
        _ = phrase.Take(MemoryDetails());
        return phrase.Size(Bytes.Example, isLarge: false) is (var count, > 0 and var each) ? (count ?? 1) * each
            : throw phrase.Bad("has no size; write one above 0");
    }

    /// <summary>Without a figure, or with only that of a burst, the guess follows from the size of the machine.</summary>
    private static Rated Nic(NetworkCell? network, int threads) => network switch
    {
        null => Rated.Guess(NicPerThread * threads).AtMost(Rated.Guess(125e6)),
        { IsBurst: true } burst => Rated.Guess(NicPerThread * threads).AtMost(Rated.Exact(burst.Speed)),
        { } stated => Rated.Exact(stated.Speed),
    };

    /// <summary>Guess: a quarter of a burst is sustained.</summary>
    private Rated? Stated(Row row, int column, ListUnits units)
    {
        Phrase phrase = Cell(row, column);
        bool isBurst = phrase.Take(UpTo()) && units != Times;
        _ = phrase.Take(Things());
        return phrase.Figure(units) is not { } figure ? null
            : isBurst ? new Rated(figure / 4, figure / 16, figure, IsGuess: true) : Rated.Exact(figure);
    }

    /// <summary>The disks of a machine, with their number from whichever column has it.</summary>
    private DiskCell? Disks(Row row)
    {
        if (DiskCell.Read(sheet, row, columns.Disk, row[columns.DiskType].Text) is not { } disks)
            return null;
        if (row[columns.DiskCount].IsMissing)
            return disks;
        double count = Stated(row, columns.DiskCount, Counts)?.Value ?? 0;
        if (count > DisksMax || !double.IsInteger(count) || count != (disks.Count ?? count))
            throw sheet.Bad(row, columns.DiskCount, $"does not suit {row[columns.Disk].Shown}; write a number up to {DisksMax}");
        bool isSum = disks.Count is null && sheet.HeaderOf(columns.Disk).Contains("total", StringComparison.OrdinalIgnoreCase);
        return count == 0 ? null : disks with { Count = (int)count, Each = isSum ? disks.Each / count : disks.Each };
    }

    /// <summary>Without a bandwidth, the guess is its random writes of 4 KiB, or else that of SATA.</summary>
    private DiskOffer Local(Row row, DiskCell disks, string machine)
    {
        int count = disks.Usable(disks.Count ?? 1);
        var guessed = Rated.Guess(Stated(row, columns.Writes, Counts)?.Value * 4_096 ?? count * (disks.IsSpinning ? 120e6 : 400e6));
        var speed = DiskSpeed.Of(Stated(row, columns.DiskBandwidth, DiskSpeeds) ?? guessed, Stated(row, columns.Reads, Counts), null,
            Stated(row, columns.Sync, Times) ?? (disks.IsSpinning ? VolumeRows.SpinningSync : null));
        return new DiskOffer($"the disk of {machine}", count, count * disks.Each, speed, Price: 0) { IsSpinning = disks.IsSpinning };
    }
}
