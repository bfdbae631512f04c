using System.Globalization;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Tables;

/// <summary>What was read from a table that a scenario names.</summary>
/// <param name="File">The file as the scenario names it.</param>
/// <param name="Column">Name or number of the column with the values; null for a matrix.</param>
/// <param name="Rows">Number of rows with values.</param>
/// <param name="Min">The smallest value that the scenario gets, in <paramref name="Unit"/>.</param>
/// <param name="Max">The largest such value.</param>
/// <param name="Unit"><c>ms</c> for one-way latencies, <c>/s</c> or <c>/min</c> for loads.</param>
/// <param name="ReadAs">What the cells were taken to be, such as "round trips in us".</param>
public sealed record TableReading(string File, string? Column, int Rows, double Min, double Max, string Unit, string ReadAs)
{
    /// <summary>Whether the table has the latencies between regions.</summary>
    internal bool IsBetweenRegions { get; init; }

    /// <summary>One line for people.</summary>
    public override string ToString() => string.Create(CultureInfo.InvariantCulture,
        $"{File}: {Counted.Of(Rows, "row")} of {(Column is null ? "a matrix" : $"column `{Column}`")} as {ReadAs}; "
        + $"{Min:0.###} to {Max:0.###}{(Unit == "ms" ? " ms one way" : Unit)}");
}
