using System.Globalization;
using System.Text.RegularExpressions;
using Aurigraph.Scenarios.Tables;

namespace Aurigraph.Scenarios.Machines;

/// <summary>The local disks of one kind in a cell such as <c>2 x 8 TB SATA + 2 x 960 GB NVMe (RAID 1)</c>.</summary>
/// <param name="Count">Their number; null if the cell does not say.</param>
/// <param name="Each">The bytes of each; above 0.</param>
internal sealed partial record DiskCell(int? Count, double Each)
{
    private const string Example = "2 x 960 GB NVMe";

    /// <summary>What they are made of: <c>NVMe</c>, <c>SSD</c> or <c>HDD</c>; null if the list does not say.</summary>
    public string? Medium { get; private init; }

    /// <summary>Whether they are hard disks, be it by a guess.</summary>
    public bool IsSpinning { get; private init; }

    /// <summary>The level of their array; null if they are in none, or if the buyer chooses it.</summary>
    public int? Raid { get; private init; }

    /// <summary>Whether they are meant for the system or for swapping.</summary>
    private bool IsForSystem { get; init; }

    /// <summary>Reads a cell; null if the machine has no disk. Of several kinds, it returns the largest that is flash.</summary>
    /// <param name="sheet">The list.</param>
    /// <param name="row">The row.</param>
    /// <param name="column">The column of the sizes.</param>
    /// <param name="type">What another column says about the medium.</param>
    /// <exception cref="TableException">The cell is bad.</exception>
    public static DiskCell? Read(Sheet sheet, Row row, int column, string type)
    {
        var whole = new Phrase(sheet, row, column);
        if (NoDisk().IsMatch(whole.Text))
            return null;
        DiskCell[] kinds = [.. Parts(whole.Text).Select(part => Read(new Phrase(sheet, row, column, part), type)).OfType<DiskCell>()];
        if (kinds.Length > 1)
            whole.Note("where a cell has several kinds of disks, only the largest SSDs are used, or else the largest hard disks");
        return kinds.OrderBy(kind => kind.IsForSystem).ThenBy(kind => kind.IsSpinning)
            .ThenByDescending(kind => (kind.Count ?? 1) * kind.Each).FirstOrDefault();
    }

    /// <summary>How many of some of these disks hold data, and not copies or parity. A single size is usable.</summary>
    public int Usable(int count) => Math.Max(1, Raid switch
    {
        1 or 10 => count / 2,
        5 => count - 1,
        6 => count - 2,
        _ => count,
    });

    /// <summary>Splits a text into parts that each have a size.</summary>
    private static List<string> Parts(string text)
    {
        static bool HasSize(string part) =>
            Details().Replace(Spinning().Replace(RaidLevel().Replace(part, ""), ""), "").Any(char.IsAsciiDigit);
        List<string> parts = [];
        foreach (string piece in Separator().Split(text))
        {
            if (parts.Count > 0 && !(HasSize(piece) && HasSize(parts[^1])))
                parts[^1] += $", {piece}";
            else
                parts.Add(piece);
        }
        return parts;
    }

    private static DiskCell? Read(Phrase phrase, string type)
    {
        int[] levels = [.. phrase.TakeAll(RaidLevel()).Select(raid => raid.Groups["level"]).Where(level => level.Success)
            .Select(level => int.Parse(level.Value, CultureInfo.InvariantCulture))];
        bool isForSystem = phrase.Take(ForSystem());
        _ = (phrase.Take(Spinning()), phrase.Take(Details()), phrase.Take(Flash()));
        // The price list of AWS has cells such as `2 x 1900 NVMe SSD`.
        if (phrase.HeaderUnit(ListUnits.Bytes) is null && Unitless().IsMatch(phrase.Rest))
        {
            phrase.Note("the size of a disk without a unit is taken to be in GB");
            phrase.Append(" GB");
        }
        if (phrase.Size(Example, isLarge: true) is not var (count, each))
            return phrase.Text.Trim() is "" or "0" ? null : throw phrase.Bad($"has no size; write for example `{Example}`, or `none`");
        string? medium = MediumIn(phrase.Text) ?? MediumIn(type) ?? MediumIn(phrase.Header);
        // Flash for servers has 240 GB times a power of two.
        bool seemsSpinning = medium is null && Bus().IsMatch($"{phrase.Text} {type}")
            && !double.IsInteger(Math.Log2(Math.Round(each / 1e9) / 240));
        if (seemsSpinning)
            phrase.Note("SATA and SAS disks are taken to be hard disks unless the list says `SSD`");
        return each == 0 ? null : new DiskCell(count, each)
        {
            Medium = medium,
            IsSpinning = medium == "HDD" || seemsSpinning,
            Raid = levels.Length > 0 ? levels[0] : null,
            IsForSystem = isForSystem,
        };
    }

    /// <summary>Hard disks behind a cache of flash are still hard disks.</summary>
    private static string? MediumIn(string text) => Spinning().IsMatch(text) ? "HDD"
        : text.Contains("nvme", StringComparison.OrdinalIgnoreCase) ? "NVMe" : Flash().IsMatch(text) ? "SSD" : null;

    [GeneratedRegex(@"^(?:no(?:ne)?|yes|true|false|diskless|not included"
        + @"|no (?:local )?(?:disks?|storage)|(?:ebs|remote|network|block|managed|persistent)(?:[- ](?:storage|disks?))?(?:[- ]?only)?)$",
        Phrase.Loosely, Phrase.TimeoutMs)]
    private static partial Regex NoDisk();

    [GeneratedRegex(@"(?:[+&;|\n]|,\s|/(?!s\b)|\b(?:and|or|plus|und|oder|et|ou)\b)(?![^(]*\))", Phrase.Loosely, Phrase.TimeoutMs)]
    private static partial Regex Separator();

    [GeneratedRegex(@"\b(?:(?:soft|hard)(?:ware)?|sw|hw)?[- ]?raid(?:[- ]?(?<level>10|[0156])\b(?![.,][0-9]|\s*(?:[x×]|[gt]i?b)))?",
        Phrase.Loosely, Phrase.TimeoutMs)]
    private static partial Regex RaidLevel();

    [GeneratedRegex(@"\b(?:(?:for )?(?:(?<!hot.?)swap|boot|os|system|cache))\b", Phrase.Loosely, Phrase.TimeoutMs)]
    private static partial Regex ForSystem();

    [GeneratedRegex(@"(?<!\p{L})(?:hdds?|hard (?:disks?|drives?)|magnetic|spinning|rotational|nl-?sas|nearline|festplatten?)(?!\p{L})"
        + @"|\b(?:(?:5[.,]4|7[.,]2|10|15)\s?k(?:\s?rpm)?|[0-9]{1,2}[., ]?[0-9]{3}\s?(?:rpm|u/min))\b", Phrase.Loosely, Phrase.TimeoutMs)]
    private static partial Regex Spinning();

    [GeneratedRegex(@"(?<!\p{L})(?:nvme|ssds?|flash|optane|solid[- ]state)(?!\p{L})", Phrase.Loosely, Phrase.TimeoutMs)]
    private static partial Regex Flash();

    [GeneratedRegex(@"^\s*[0-9]{1,2}\s*[x×*]\s*(?:[4-9][0-9]|[0-9]{3,5})\s*$", Phrase.Loosely, Phrase.TimeoutMs)]
    private static partial Regex Unitless();

    [GeneratedRegex(@"\b(?:s-?ata|sas)", Phrase.Loosely, Phrase.TimeoutMs)]
    private static partial Regex Bus();

    /// <summary>Buses, shapes, grades and makers, which change no figure, and words that <see cref="MachineMarks"/> reads.</summary>
    [GeneratedRegex(@"\b(?:3|6|12|24)\s?(?:gb(?:it)?/s|gbps)|\b[23][.,]5\s?(?:""|''|\u201d|-?in(?:ch)?\b)|\b[0-9.]+\s?dwpd\b"
        + @"|\b(?:(?:s-?ata|sas)(?:-?[23]|[- ]?iii?| (?:6|12)g)?|pci-?e(?:\s?[345]\.0)?|gen\s?[345]|[mu]\.[23]|e[13]\.s|[tmq]lc|[sl]ff"
        + @"|enterprise|data\s?cent(?:er|re)|dc|edition|class|grade|hot[- ]?(?:swap|plug)|mixed[- ]use|(?:read|write)[- ]intensive"
        + @"|samsung|intel|micron|kioxia|seagate|toshiba|wd|local|disks?|drives?|storage|space|data|each|total|usable|of|in|with|included"
        + @"|ephemeral|temp(?:orary)?|instance store|scratch|aws|nitro)\b", Phrase.Loosely, Phrase.TimeoutMs)]
    private static partial Regex Details();
}
