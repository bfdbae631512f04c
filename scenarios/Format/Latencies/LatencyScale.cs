using Aurigraph.NetworkModels;
using Aurigraph.Scenarios.Tables;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Latencies;

/// <summary>What a scenario states about a table of latencies.</summary>
/// <param name="Source">The table.</param>
/// <param name="Unit">The unit of cells that have none: ns, us, ms or s. Null to find it out.</param>
/// <param name="AreRoundTrips">Whether the cells are round trips. Null to find it out.</param>
internal sealed record LatencySource(TableSource Source, string? Unit = null, bool? AreRoundTrips = null);

/// <summary>Turns the cells of a table into one-way latencies: it knows their unit, their decimal mark, and whether they are round
/// trips. It collects the cells that are no latency.</summary>
internal sealed class LatencyScale
{
    /// <summary>No network is slower; this tells decimals from thousands.</summary>
    private const double PlausibleMilliseconds = 5_000;

    private const string GuessedUnit = "ms (no unit is named)";

    /// <summary>The symbol for each name of a unit up to the second. In a table of latencies, <c>min</c> is the minimum.</summary>
    private static readonly Dictionary<string, string> Units = DurationText.Names.Where(unit => unit.Nanoseconds <= 1_000_000_000)
        .DistinctBy(unit => unit.Name, StringComparer.OrdinalIgnoreCase)
        .ToDictionary(unit => unit.Name, unit => DurationText.Symbols.First(symbol => symbol.Nanoseconds == unit.Nanoseconds).Name,
            StringComparer.OrdinalIgnoreCase);

    private readonly TableSource _source;
    private readonly NumberForm _form;
    private readonly string? _unit;
    private readonly bool _areRoundTrips;
    private readonly List<TableError> _errors = [];
    private readonly SortedSet<string> _used = new(StringComparer.Ordinal);
    private (double Min, double Max) _range = (double.MaxValue, 0);

    /// <summary>Finds out what the scenario leaves open, and warns of doubts.</summary>
    /// <param name="table">The table.</param>
    /// <param name="stated">What the scenario states.</param>
    /// <param name="column">The column whose heading describes the cells.</param>
    /// <param name="cells">The cells.</param>
    /// <param name="isMatrix">Whether the other headings are regions.</param>
    public LatencyScale(Table table, LatencySource stated, int column, IReadOnlyList<Cell> cells, bool isMatrix = false)
    {
        _source = stated.Source;
        Heading heading = table.HeadingOf(column);
        Heading[] beside = isMatrix ? [] : [.. Enumerable.Range(0, table.Width).Select(table.HeadingOf)];
        _unit = stated.Unit ?? FindUnit(table, heading, cells);
        _areRoundTrips = stated.AreRoundTrips ?? FindRoundTrips(table, heading, beside);
        _form = _source.Numbers(table, cells, PlausibleMilliseconds / Milliseconds(_unit ?? "ms"));
    }

    /// <summary>Whether a cell was read as milliseconds because nothing names its unit.</summary>
    public bool HasGuessedUnit => _used.Contains(GuessedUnit);

    /// <summary>The unit that a heading names; null if it names none.</summary>
    public static string? UnitOf(Heading heading) =>
        UnitWord.In(heading, Units.ContainsKey) is { IsUsed: true } unit ? Units[unit.Word] : null;

    /// <summary>Whether a heading says that latencies are one-way.</summary>
    public static bool SaysOneWay(Heading heading) => heading.Says("one way", "oneway", "owd", "rtt 2", "half");

    /// <summary>Reads a cell; null if it is no latency.</summary>
    /// <param name="cell">The cell. A unit in it takes precedence.</param>
    /// <param name="rowUnit">The unit that its row names; empty if it names none.</param>
    public Duration? Read(Cell cell, string rowUnit = "")
    {
        bool isNumber = _form.TryRead(cell, out double value, out string own);
        own = own.Length > 0 ? own : rowUnit;
        if (!isNumber || (own.Length > 0 && !Units.ContainsKey(own)))
            return Refuse(cell.Error($"{cell.Shown} is not a number with a unit of time; write a latency such as 0.25 or 250us"));
        string unit = own.Length > 0 ? Units[own] : _unit ?? "ms";
        double milliseconds = value * Milliseconds(unit);
        if (milliseconds < 0 || milliseconds > LatencyModel.LatencyMax.Milliseconds)
            return Refuse(cell.Error($"{cell.Shown} is out of range; use a latency from 0 to {LatencyModel.LatencyMax.Milliseconds} ms"));
        Duration latency = _areRoundTrips ? Duration.FromMilliseconds(milliseconds) * 0.5 : Duration.FromMilliseconds(milliseconds);
        _used.Add(own.Length == 0 && _unit is null ? GuessedUnit : unit);
        _range = (Math.Min(_range.Min, latency.Milliseconds), Math.Max(_range.Max, latency.Milliseconds));
        return latency;
    }

    /// <summary>Says what was read.</summary>
    /// <param name="table">The table.</param>
    /// <param name="column">Name of the column; null for a matrix.</param>
    /// <param name="errors">The other errors of the table.</param>
    /// <exception cref="TableException">There are errors. If no cell is a latency, only the first is of use.</exception>
    public TableReading Finish(Table table, string? column, IEnumerable<TableError> errors)
    {
        TableException.ThrowIfAny([.. errors, .. _used.Count > 0 || _errors.Count < 2 ? _errors
            : [_errors[0] with { Message = $"{_errors[0].Message}; no other cell is a latency either" }]]);
        return new TableReading(_source.Name, column, table.Rows.Count, Math.Min(_range.Min, _range.Max), _range.Max, "ms",
            $"{(_areRoundTrips ? "round trips" : "one-way latencies")} in {string.Join(" and ", _used.DefaultIfEmpty("ms"))}");
    }

    private static double Milliseconds(string unit) => unit switch { "ns" => 1e-6, "us" => 1e-3, "ms" => 1, _ => 1e3 };

    private static bool SaysRoundTrip(Heading heading) =>
        heading.Says("rtt", "rtts", "ping", "pings", "roundtrip", "roundtrips", "round trip", "round trips") && !SaysOneWay(heading);

    private Duration? Refuse(TableError error)
    {
        if (_errors.Count < TableException.ErrorsMax)
            _errors.Add(error);
        return null;
    }

    private string? FindUnit(Table table, Heading heading, IReadOnlyList<Cell> cells)
    {
        string? unit = UnitOf(heading) ?? UnitInTitles(table);
        if (UnitWord.In(heading, Units.ContainsKey) is { Certainty: < Certainty.Sure } open && (open.IsUsed || unit is null))
        {
            _source.Doubt(Units[open.Word] != "ms" && table.IndexOf("unit") < 0 && cells.Any(c => Numeral.Of(c.Text) is { Unit: "" }),
                $"`{open.Word}` in `{Yaml.ScalarNode.Shorten(heading.Text)}` may be a unit or part of a name; "
                    + $"the latencies are read in {unit ?? "ms"}", $"unit: {unit ?? "ms"}");
        }
        return unit;
    }

    /// <summary>A title counts only with words such as "in us" or "(us)", since it may also say "every 10 s" or "EU and US".</summary>
    private string? UnitInTitles(Table table)
    {
        string? unit = table.Titles.SelectMany(title => title.Words.Where(word => Units.ContainsKey(word)
            && UnitWord.In(title, other => other == word) is { IsUsed: true }
            && (title.Says($"in {word}", $"unit {word}", $"units {word}") || title.Words.Count <= 2
                || title.Text.Contains($"({word})", StringComparison.Ordinal) || title.Text.Contains($"[{word}]",
                    StringComparison.Ordinal))))
            .Select(word => Units[word]).FirstOrDefault();
        _source.Doubt(unit is not (null or "ms"), $"the header names no unit, and a line above it names {unit}, which is used",
            $"unit: {unit}");
        return unit;
    }

    private bool FindRoundTrips(Table table, Heading heading, Heading[] beside)
    {
        if (SaysOneWay(heading) || beside.Append(heading).Any(SaysRoundTrip))
            return !SaysOneWay(heading);
        if (table.Titles.Any(SaysOneWay))
            return false;
        string key = $"`roundTrip: true` in `{_source.Path}`";
        bool isTitled = table.Titles.Any(SaysRoundTrip);
        _source.Warnings.When(isTitled, "network.round-trips-halved", $"According to a line above its header, {_source.Name} has round "
            + $"trips, so each direction gets half. Confirm it with {key}, or write `false` if the latencies are one-way.");
        bool isPing =
            new[] { "min", "avg", "max" }.All(word => beside.Any(h => h.Has(word))) || beside.Any(h => h.Has("icmp", "ttl", "wrst"));
        _source.Warnings.When(!isTitled && isPing, "network.round-trips-likely", $"{_source.Name} has the columns of a ping report, which "
            + $"measures round trips, but its latencies are used as one-way. Write {key} to halve them, or `false` if they are one-way.");
        return isTitled;
    }
}
