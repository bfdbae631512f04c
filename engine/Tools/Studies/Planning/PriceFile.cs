using Aurigraph.Capacity.Planning;
using Aurigraph.Scenarios;
using Aurigraph.Scenarios.Tables;
using Aurigraph.Units;

namespace Aurigraph.Studies.Planning;

/// <summary>Reads prices from a CSV file with the columns <c>item</c>, <c>size</c>, <c>price</c> and <c>currency</c>, and optionally
/// <c>sync</c>. A file replaces all guesses, so that no price is a mix of both.</summary>
public sealed class PriceFile
{
    private const int BytesMax = 100_000;
    private const int ClassesMax = 16;
    private static readonly string[] Columns = ["item", "size", "price", "currency"];
    private static readonly string[] Numbers = ["price", "size", "sync"];
    private static readonly string[] Examples = ["core,,8,EUR", "memory,1GB,2.5,EUR", "nic,10Gbps,20,EUR", "disk,2GB/s,35,EUR"];

    private readonly string _path;
    private readonly List<string> _errors = [];
    private readonly List<Offer> _rows = [];
    private readonly HashSet<string> _named = [];

    private PriceFile(string path) => _path = path;

    /// <summary>Reads a file; null on errors.</summary>
    /// <param name="path">The file.</param>
    /// <param name="errors">All errors, each with its place and a remedy.</param>
    public static PriceTable? Read(string path, out IReadOnlyList<string> errors)
    {
        var file = new PriceFile(path);
        errors = file._errors;
        try
        {
            file.Parse(Table.Read(InputFile.ReadText(path, BytesMax), Columns));
        }
        catch (TableException problem)
        {
            file._errors.AddRange(problem.Errors.Select(e => $"{path}:{e.Line}: {e.Message}"));
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException or ArgumentException)
        {
            file._errors.Add($"{path}: {problem.Message.TrimEnd('.')}; name a CSV file with the header `{string.Join(',', Columns)}`");
        }
        return errors.Count > 0 ? null : file.Prices();
    }

    private void Parse(Table table)
    {
        if (Columns.FirstOrDefault(name => table.IndexOf(name) < 0) is { } column)
        {
            _errors.Add($"{_path}: the header has no column `{column}`; begin the file with `{string.Join(',', Columns)}`");
            return;
        }
        var numbers = NumberForm.OfMixed(table, Numbers.SelectMany(name => table.Column(table.IndexOf(name))).Select(WithoutEuros));
        foreach (Row row in table.Rows.TakeWhile(_ => _errors.Count < TableException.ErrorsMax))
            Add(row.Line, name => row[table.IndexOf(name)], numbers);
        _errors.AddRange(Examples.Where(e => !_named.Contains(e.Split(',')[0]))
            .Select(e => $"{_path}: no row gives the price of `{e.Split(',')[0]}`; add one such as `{e}`"));
    }

    private static Cell WithoutEuros(Cell cell) =>
        cell with { Text = cell.Text.Replace("EUR", "", StringComparison.OrdinalIgnoreCase).Trim('€', ' ', '\u00a0') };

    private void Add(int line, Func<string, Cell> cell, NumberForm numbers)
    {
        (string item, string size, Cell price) =
            (cell("item").Text.ToLowerInvariant(), numbers.Plain(cell("size")), WithoutEuros(cell("price")));
        _named.Add(item);
        Bandwidth speed = default;
        var sync = Duration.FromMicroseconds(200);
        bool isPrice = numbers.TryRead(price, out double euros, out string unit) && unit.Length == 0 && euros is >= 0 and < 1e9;
        string? error = item switch
        {
            "core" => size is "" or "1" ? null : "size: a core has none; give the price of one core",
            "memory" => size.ToUpperInvariant() is "" or "1GB" ? null : "size: give the price of 1GB",
            "nic" => Named("size", BandwidthReader.ReadNetwork(size, out speed)),
            "disk" => Named("size", BandwidthReader.ReadDisk(size, out speed))
                ?? (cell("sync").IsMissing ? null : Named("sync", DurationReader.Read(numbers.Plain(cell("sync")), out sync))),
            _ => $"item: {cell("item").Shown} is unknown; write `core`, `memory`, `nic` or `disk`",
        };
        // Prices have cents, so three decimals are more likely thousands.
        bool isOpen = numbers.Doubt is { } doubt && doubt.Line == line;
        error ??= !isPrice
            ? $"price: {(price.Text.Length == 0 ? "it is missing" : $"{price.Shown} is no price")}; write euros a month, such as 2.5"
            : price.Text.Length > 4 && price.Text[^4] == numbers.DecimalMark && price.Text[0] != '0' && char.IsAsciiDigit(price.Text[^3])
                && !price.Text.Contains('e', StringComparison.OrdinalIgnoreCase)
                ? $"price: {price.Shown} may have a thousands separator; write it without one, and with at most two decimals"
            : isOpen ? $"{numbers.Readings}; write it without a thousands separator"
            : cell("currency").Text.ToUpperInvariant() is not ("EUR" or "€" or "EURO")
                ? $"currency: {(cell("currency").Text.Length > 0 ? $"{cell("currency").Shown} is not supported" : "it is missing")}; "
                    + "convert the price to euros and write `EUR`"
            : item is "nic" or "disk" && speed.BytesPerSecond <= 0 ? "size: it must be above 0"
            : _rows.Find(r => r.Item == item && r.Speed == speed) is { } twice ? $"line {twice.Line} prices the same; remove one of them"
            : _rows.Count(r => r.Item == item) >= ClassesMax ? $"there are more than {ClassesMax} classes of `{item}`; remove some" : null;
        if (error is null)
            _rows.Add(new Offer(line, item, speed, sync, euros));
        else
            _errors.Add($"{_path}:{line}: {error}");
    }

    private static string? Named(string column, string? error) => error is null ? null : $"{column}: {error}";

    /// <summary>A class that costs more than a faster one is never worth buying.</summary>
    private IEnumerable<Offer> Classes(string item) => _rows.Where(r => r.Item == item)
        .Where(r => !_rows.Exists(o => o.Item == item && o.Speed.BytesPerSecond > r.Speed.BytesPerSecond && o.Price < r.Price))
        .OrderBy(r => r.Speed.BytesPerSecond);

    private PriceTable Prices() => new()
    {
        Source = $"prices of {Path.GetFileName(_path)}",
        Core = Classes("core").Single().Price,
        Gigabyte = Classes("memory").Single().Price,
        Nics = [.. Classes("nic").Select(r => (r.Speed, r.Price))],
        Disks = [.. Classes("disk").Select(r => (r.Speed, r.Sync, r.Price))],
    };

    private sealed record Offer(int Line, string Item, Bandwidth Speed, Duration Sync, double Price);
}
