using System.Globalization;
using static System.FormattableString;

namespace Aurigraph.CommandLine.Tests.Documentation;

/// <summary>Makes tables from the recorded results of <c>capacity --live</c>. scenarios/validation/README.md explains their file.</summary>
internal static class ConfirmedDesigns
{
    private static readonly string[][] Recorded =
        [.. File.ReadLines(RepositoryFolder.PathOf("scenarios/validation/emulated/confirmed.csv")).Select(line => line.Split(','))];

    /// <summary>The table of the page on accuracy.</summary>
    public static string[] Table() =>
    [
        "| design | real nodes | slowdown | length of the load | live TPS | projected TPS | error | blind error |",
        "| --- | ---: | ---: | ---: | ---: | ---: | ---: | ---: |",
        .. Recorded.Skip(1).Select(Line),
    ];

    /// <summary>Adds the live throughput to a table whose first column names the designs.</summary>
    public static string[] AddedTo(string[] table) =>
    [
        $"{table[0]} Measured under overload |",
        $"{table[1]} ---: |",
        .. from line in table.Skip(2)
           let design = ReferencePage.Cells(line)[0]
           select $"{line} {Rates(design, "liveTps")} |",
    ];

    private static string Line(string[] row) =>
        Invariant($"| {row[0]} | {Number(row, "realNodes")} of {Number(row, "nodes")} | {Number(row, "slowdown")} | ")
        + Invariant($"{Number(row, "seconds"):0.0} s | {Number(row, "liveTps"):N0} | {Number(row, "projectedTps"):N0} | ")
        + Invariant($"{Number(row, "errorPercent"):+0;-0;0} % | {Number(row, "blindErrorPercent"):+0;-0;0} % |");

    private static string Rates(string design, string column) =>
        Invariant($"{Number(Recorded.Single(row => row[0] == design), column):N0}");

    private static double Number(string[] row, string column) =>
        double.Parse(row[Array.IndexOf(Recorded[0], column)], CultureInfo.InvariantCulture);
}
