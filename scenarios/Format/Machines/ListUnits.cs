namespace Aurigraph.Scenarios.Machines;

/// <summary>The units of one kind of figure, as price lists spell them.</summary>
/// <param name="Example">A figure with its unit, for messages.</param>
/// <param name="Sizes">The size of each unit. A longer name comes before one that it begins with.</param>
internal sealed record ListUnits(string Example, params (string Name, double Size)[] Sizes)
{
    /// <summary>Numbers of things.</summary>
    public static ListUnits Counts { get; } = new("16", ("k", 1e3), ("vcpus", 1), ("vcpu", 1), ("cores", 1), ("core", 1), ("threads", 1),
        ("iops", 1), ("", 1));

    /// <summary>Bytes.</summary>
    public static ListUnits Bytes { get; } =
        new("16 GiB", ("mib", 1 << 20), ("gib", 1 << 30), ("tib", 1L << 40), ("mb", 1e6), ("gb", 1e9), ("tb", 1e12));

    /// <summary>Bytes per second.</summary>
    public static ListUnits Speeds { get; } = new("10 Gbit/s", ("mbit", 125e3), ("mbps", 125e3), ("megabit", 125e3), ("gbit", 125e6),
        ("gbps", 125e6), ("gigabit", 125e6), ("gbe", 125e6), ("mib s", 1 << 20), ("gib s", 1 << 30), ("mb s", 1e6), ("gb s", 1e9));

    /// <summary>Seconds.</summary>
    public static ListUnits Times { get; } = new("2 ms", ("ms", 1e-3), ("us", 1e-6), ("µs", 1e-6));

    /// <summary>The words of a header without one of these units at its end. Counts have none there.</summary>
    public IEnumerable<string> Without(string[] words)
    {
        bool IsUnit(string text) => Sizes.Any(unit => text == unit.Name || (this == Speeds && text == $"{unit.Name} s"));
        string[] own = [.. words.Where(word => word is not ("in" or "each"))];
        int unit = Enumerable.Range(1, 2).FirstOrDefault(count => own.Length > count && IsUnit(string.Join(' ', own[^count..])));
        return this == Counts ? words : own[..^unit];
    }

    /// <summary>The size of the unit with which a text begins; null if it begins with none.</summary>
    public double? SizeOf(string text)
    {
        string spelled = text.Replace("Gb/s", "Gbit", StringComparison.Ordinal).Replace("Mb/s", "Mbit", StringComparison.Ordinal)
            .Replace("MBps", "MB/s", StringComparison.Ordinal).Replace("GBps", "GB/s", StringComparison.Ordinal);
        string words = $"{string.Join(' ', Money.WordsOf(spelled))} ";
        return Sizes.Where(unit => words.StartsWith($"{unit.Name} ", StringComparison.Ordinal)).Select(unit => (double?)unit.Size)
            .FirstOrDefault();
    }

    /// <summary>The size of the first unit that a header names, or of a bare number; null if there is neither.</summary>
    public double? SizeIn(string header) => SizeOf("") ?? Enumerable.Range(0, header.Length)
        .Where(at => at == 0 || !char.IsLetter(header[at - 1])).Select(at => SizeOf(header[at..])).FirstOrDefault(size => size > 0);
}
