using System.Globalization;
using Aurigraph.Capacity.Planning;
using Aurigraph.Reports.Tables;
using Aurigraph.Scenarios;
using Aurigraph.Units;

namespace Aurigraph.Studies.Planning;

/// <summary>Reads prices from a CSV file with the columns <c>item</c>, <c>size</c>, <c>price</c> and <c>currency</c>, and optionally
/// <c>sync</c>. A file replaces all guesses, so that no price is a mix of both.</summary>
public sealed class PriceFile
{
    private const int BytesMax = 100_000;
    private const int ClassesMax = 16;
    private static readonly string[] Columns = ["item", "size", "price", "currency"];
    private static readonly string[] Examples = ["core,,8,EUR", "memory,1GB,2.5,EUR", "nic,10Gbps,20,EUR", "disk,2GB/s,35,EUR"];

    private readonly string _path;
    private readonly List<string> _errors = [];
    private readonly List<Row> _rows = [];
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
            file.Parse(InputFile.ReadText(path, BytesMax));
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException or ArgumentException or InvalidDataException)
        {
            file._errors.Add($"{path}: {problem.Message.TrimEnd('.')}; name a CSV file with the header `{string.Join(',', Columns)}`");
        }
        return errors.Count > 0 ? null : file.Table();
    }

    private void Parse(string text)
    {
        // Spreadsheets that write decimal commas separate with semicolons.
        string first = text.Split('\n').FirstOrDefault(l => l.Contains("item", StringComparison.OrdinalIgnoreCase) && l[0] != '#') ?? "";
        char separator = ";\t".FirstOrDefault(first.Contains, ',');
        string[]? header = null;
        foreach ((int line, string[] cells) in CsvRows.Of(text, separator))
        {
            if (header is not null)
                Add(line, header, cells, separator != ',');
            else if (Columns.Except(header = [.. cells.Select(c => c.ToLowerInvariant())]).Any())
                break;
        }
        if (Columns.Except(header ?? []).FirstOrDefault() is { } column)
            _errors.Add($"{_path}: the header has no column `{column}`; begin the file with `{string.Join(',', Columns)}`");
        else
            _errors.AddRange(Examples.Where(e => !_named.Contains(e.Split(',')[0]))
                .Select(e => $"{_path}: no row gives the price of `{e.Split(',')[0]}`; add one such as `{e}`"));
    }

    private void Add(int line, string[] header, string[] cells, bool hasDecimalCommas)
    {
        string Cell(string name) => cells.ElementAtOrDefault(Array.IndexOf(header, name)) ?? "";
        (string item, string size, string price) = (Cell("item").ToLowerInvariant(), Cell("size"), Cell("price"));
        _named.Add(item);
        Bandwidth speed = default;
        var sync = Duration.FromMicroseconds(200);
        bool isPrice = double.TryParse(hasDecimalCommas ? price.Replace(',', '.') : price, NumberStyles.AllowDecimalPoint,
            CultureInfo.InvariantCulture, out double euros) && euros < 1e9;
        string? error = cells.Skip(header.Length).Any(c => c.Length > 0) ? "the row has more cells than the header; write prices as 1234.5"
            : item switch
            {
                "core" => size is "" or "1" ? null : "size: a core has none; give the price of one core",
                "memory" => size is "" or "1GB" or "1 GB" ? null : "size: give the price of 1GB",
                "nic" => Named("size", BandwidthReader.ReadNetwork(size, out speed)),
                "disk" => Named("size", BandwidthReader.ReadDisk(size, out speed))
                    ?? (Cell("sync").Length == 0 ? null : Named("sync", DurationReader.Read(Cell("sync"), out sync))),
                _ => $"item: `{item}` is unknown; write `core`, `memory`, `nic` or `disk`",
            };
        error ??= !isPrice ? $"price: {(price.Length == 0 ? "it is missing" : $"`{price}` is no price")}; write euros a month, such as 2.5"
            : price.Length > 4 && price[^4] is '.' or ',' && price[0] != '0'
                ? $"price: `{price}` may have a thousands separator; write it without one, and with at most two decimals"
            : Cell("currency").ToUpperInvariant() is not ("EUR" or "€")
                ? $"currency: {(Cell("currency") is { Length: > 0 } other ? $"`{other}` is not supported" : "it is missing")}; "
                    + "convert the price to euros and write `EUR`"
            : item is "nic" or "disk" && speed.BytesPerSecond <= 0 ? "size: it must be above 0"
            : _rows.Find(r => r.Item == item && r.Speed == speed) is { } twice ? $"line {twice.Line} prices the same; remove one of them"
            : _rows.Count(r => r.Item == item) >= ClassesMax ? $"there are more than {ClassesMax} classes of `{item}`; remove some" : null;
        if (error is null)
            _rows.Add(new Row(line, item, speed, sync, euros));
        else
            _errors.Add($"{_path}:{line}: {error}");
    }

    private static string? Named(string column, string? error) => error is null ? null : $"{column}: {error}";

    /// <summary>A class that costs more than a faster one is never worth buying.</summary>
    private IEnumerable<Row> Classes(string item) => _rows.Where(r => r.Item == item)
        .Where(r => !_rows.Exists(o => o.Item == item && o.Speed.BytesPerSecond > r.Speed.BytesPerSecond && o.Price < r.Price))
        .OrderBy(r => r.Speed.BytesPerSecond);

    private PriceTable Table() => new()
    {
        Source = $"prices of {Path.GetFileName(_path)}",
        Core = Classes("core").Single().Price,
        Gigabyte = Classes("memory").Single().Price,
        Nics = [.. Classes("nic").Select(r => (r.Speed, r.Price))],
        Disks = [.. Classes("disk").Select(r => (r.Speed, r.Sync, r.Price))],
    };

    private sealed record Row(int Line, string Item, Bandwidth Speed, Duration Sync, double Price);
}
