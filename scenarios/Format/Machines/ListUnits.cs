using System.Text.RegularExpressions;
using Aurigraph.Scenarios.Tables;

namespace Aurigraph.Scenarios.Machines;

/// <summary>The units of one kind of figure, as price lists spell them.</summary>
internal sealed partial class ListUnits
{
    private static readonly (double Size, string Names)[] ClearSpeeds =
    [
        (125e3, "mbit mbits mbitsec mbps megabit megabits"), (125e6, "gbit gbits gbitsec gbps gigabit gigabits gbe"),
        (1e6, "mbyteps"), (1e9, "gbyteps"), (1 << 20, "mibyteps mibs"), (1 << 30, "gibyteps gibs"),
    ];

    private readonly Dictionary<string, double> _sizes;

    private ListUnits(string example, params (double Size, string Names)[] sizes)
    {
        Example = example;
        _sizes = sizes.SelectMany(unit => unit.Names.Split(' ').Select(name => (name, unit.Size))).ToDictionary(StringComparer.Ordinal);
    }

    /// <summary>Numbers of things.</summary>
    public static ListUnits Counts { get; } = new("16", (1, ""), (1e3, "k"), (1e6, "m"));

    /// <summary>Bytes.</summary>
    public static ListUnits Bytes { get; } = new("16 GiB", (1 << 20, "mib mi"), (1 << 30, "gib gi"), (1L << 40, "tib ti"),
        (1e6, "mb m mo mbyte megabytes"), (1e9, "gb g go gbyte gigabytes"), (1e12, "tb t to tbyte terabytes"));

    /// <summary>Bytes per second of a network, where <c>gb/s</c> means bits.</summary>
    public static ListUnits LinkSpeeds { get; } = new("10 Gbit/s", [.. ClearSpeeds, (125e3, "mbs m"), (125e6, "gbs g")]);

    /// <summary>Bytes per second of a disk, where <c>gb/s</c> means bytes.</summary>
    public static ListUnits DiskSpeeds { get; } = new("500 MB/s", [.. ClearSpeeds, (1e6, "mbs"), (1e9, "gbs")]);

    /// <summary>Seconds.</summary>
    public static ListUnits Times { get; } = new("2 ms", (1e-3, "ms"), (1e-6, "us \u00b5s \u03bcs"));

    /// <summary>A figure with its unit, for messages.</summary>
    public string Example { get; }

    /// <summary>The letters and digits of a text, in lower case: the same for <c>Memory (GiB)</c> and <c>memoryGiB</c>.</summary>
    public static string Plain(string text) => string.Concat(text.Where(char.IsLetterOrDigit)).ToLowerInvariant();

    /// <summary>The size of a unit; null if it is none of these.</summary>
    public double? SizeOf(string unit) => _sizes.TryGetValue(Plain(Spelled(unit)), out double size) ? size : null;

    /// <summary>Splits a header into its plain name and the unit at its end. The size is null if it has no unit.</summary>
    public (string Name, double? Size) Split(string header)
    {
        string plain = string.Concat(new Heading(Spelled(header)).Words.Where(word => word is not ("in" or "each" or "total")));
        // A single letter is a unit only after a number.
        string unit = _sizes.Keys.Where(name => name.Length > 1 && plain.EndsWith(name, StringComparison.Ordinal))
            .MaxBy(name => name.Length) ?? "";
        string bare = plain[..^unit.Length];
        // A row of units may repeat the unit of the header.
        return (bare.EndsWith(unit, StringComparison.Ordinal) ? bare[..^unit.Length] : bare,
            _sizes.TryGetValue(unit, out double size) ? size : null);
    }

    [GeneratedRegex("B(?:yte)?(?:/s(?:ec)?|ps)", RegexOptions.ExplicitCapture, Phrase.TimeoutMs)]
    private static partial Regex BytesPerSecond();

    [GeneratedRegex(@"(?<=[GM])b(?:/s(?:ec)?)?\b", RegexOptions.ExplicitCapture, Phrase.TimeoutMs)]
    private static partial Regex BitsPerSecond();

    /// <summary>Spells out what only the letter case of a speed says.</summary>
    private string Spelled(string text) =>
        _sizes.ContainsKey("mbit") ? BitsPerSecond().Replace(BytesPerSecond().Replace(text, "byteps"), "bit") : text;
}
