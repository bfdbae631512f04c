namespace Aurigraph.Scenarios.Costs;

/// <summary>The reference cost tables in the catalog. Each has the name of the release that introduced it.</summary>
public static class ReferenceTables
{
    /// <summary>The name of the table that scenarios use by default.</summary>
    public const string Default = "reference";

    /// <summary>The table with which new scenarios start. Unlike the default, it describes the node of this release.</summary>
    internal const string Measured = "epyc-milan";

    /// <summary>The tables of single processors. The names of their variants begin with these names.</summary>
    internal static IReadOnlyList<string> OfProcessors { get; } = [Measured, "skylake-2ghz"];

    /// <summary>The names that a scenario can pin, such as <c>reference-0.3.0</c>. One of these tables equals the default.</summary>
    public static IEnumerable<string> Kept =>
        Catalog.BuiltIn.Parts("costs").Where(name => name.StartsWith($"{Default}-", StringComparison.Ordinal));

    /// <summary>This release, and the earlier ones whose cost tables still apply. That is judged from the changes to the node, and not
    /// measured. A release that changes the work for a transaction starts the list again.</summary>
    internal static IReadOnlyList<string> ReleasesWithSameCosts { get; } = ["0.6.0", "0.7.0"];

    /// <summary>The keys <c>version</c> and <c>machine</c> of the default table. It keeps its values when the node changes, because the
    /// factors that users have from <c>calibrate --quick</c> are relative to it.</summary>
    internal static (string? Release, string? Machine) OriginOfDefault { get; } =
        ("0.4.0", "2 cores, AMD EPYC (the costs of the node are converted from an Intel Xeon)");

    /// <summary>The built-in catalog with another default table, which is then also the base of other tables.</summary>
    /// <param name="name">One of <see cref="Kept"/>, or <see cref="Default"/>.</param>
    /// <exception cref="ArgumentException">The catalog has no such table.</exception>
    public static Catalog CatalogWith(string name)
    {
        string text = Catalog.BuiltIn.Find("costs", name) ?? throw new ArgumentException($"There is no table {name}.", nameof(name));
        IEnumerable<string> renamed =
            text.Split('\n').Select(line => line.StartsWith("name:", StringComparison.Ordinal) ? $"name: {Default}" : line);
        return Catalog.BuiltIn.With($"costs/{Default}.yaml", string.Join('\n', renamed));
    }
}
