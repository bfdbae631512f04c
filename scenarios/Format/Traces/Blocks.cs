using Aurigraph.Scenarios.Tables;

namespace Aurigraph.Scenarios.Traces;

/// <summary>Recognises a table with a row for each block of a ledger. A block has the transactions that arrived before its time, and not
/// after it.</summary>
internal static class Blocks
{
    private static readonly string[] NumberWords = ["block", "blockno", "height", "number", "slot", "round", "sequence", "ledger"];
    private static readonly string[] TransactionWords = ["transaction", "transactions", "tx", "txs", "txn", "txns", "ntx", "txcount"];

    /// <summary>Whether the rows are numbered blocks at uneven times. At even times, it does not matter where an interval ends.</summary>
    /// <param name="table">The table.</param>
    /// <param name="column">The column of the load.</param>
    /// <param name="form">The form of its numbers.</param>
    /// <param name="times">The time of each row.</param>
    public static bool AreIn(Table table, int column, NumberForm form, IReadOnlyList<long> times) =>
        table.HeadingOf(column) is var load && load.Has(TransactionWords) && !LoadColumn.SaysRate(load)
        && Enumerable.Range(0, table.Width).Any(i => i != column && table.HeadingOf(i).Has(NumberWords) && IsNumbering(table, i))
        && times.Zip(times.Skip(1), (a, b) => b - a).Distinct().Skip(1).Any()
        && !IsRunningTotal([.. table.Column(column).Select(cell => form.TryRead(cell, out double count, out _) ? count : 0)]);

    /// <summary>The total of a ledger never starts again, unlike the counter of a process.</summary>
    private static bool IsRunningTotal(double[] counts) => Counter.Rises(counts) && counts.SequenceEqual(counts.Order());

    /// <summary>Exports may leave out empty blocks.</summary>
    private static bool IsNumbering(Table table, int column)
    {
        double[] numbers = [.. table.Rows.Take(1_000).Select(row => Numeral.Of(row[column].Text)).OfType<Numeral>()
            .Select(number => number.Value(Numeral.Other(number.OpenMark ?? ',')))];
        double[] steps = [.. numbers.Zip(numbers.Skip(1), (a, b) => b - a)];
        return steps.Count(step => Math.Abs(step) == 1) * 2 > steps.Length
            && (steps.All(step => step > 0) || steps.All(step => step < 0));
    }
}
