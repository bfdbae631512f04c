using Aurigraph.Capacity.Hardware;
using Aurigraph.Capacity.Planning;
using Aurigraph.Scenarios;
using Aurigraph.Scenarios.Machines;
using Aurigraph.Scenarios.Tables;
using Aurigraph.Units;

namespace Aurigraph.Studies.Planning;

/// <summary>Reads prices from a CSV file with the columns <c>item</c>, <c>size</c>, <c>price</c> and <c>currency</c>, and optionally
/// <c>sync</c>, <c>iops</c> and <c>per</c>. A file replaces all guesses, so that no price is a mix of both.</summary>
public sealed class PriceFile
{
    private const int BytesMax = 100_000;
    private const int ClassesMax = 16;
    private static readonly string[] Columns = ["item", "size", "price", "currency"];
    private static readonly string[] Numbers = ["price", "size", "sync", "iops"];
    private static readonly string[] Optional = ["sync", "iops", "per"];
    private static readonly string[] Examples = ["core,,8,EUR", "memory,1GB,2.5,EUR", "nic,10Gbps,20,EUR", "disk,2GB/s,35,EUR"];

    private readonly string _path;
    private readonly List<string> _errors = [];
    private readonly List<Offer> _rows = [];
    private readonly HashSet<string> _named = [];
    private string[] _unused = [];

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
        var columns = Columns.Concat(Optional).ToDictionary(name => name, table.IndexOf);
        (columns["sync"], string syncUnit) = table.Header!.Cells.Select((cell, index) => (Index: index, Words: Money.WordsOf(cell.Text)))
            .Where(header => header.Words is ["sync", "ms" or "us" or "µs"]).Select(header => (header.Index, header.Words[1]))
            .FirstOrDefault((columns["sync"], ""));
        _unused = [.. table.Header.Cells.Where((cell, index) => cell.Text.Length > 0 && !columns.ContainsValue(index)).Select(c => c.Text)];
        var numbers = NumberForm.OfMixed(table, Numbers.SelectMany(name => table.Column(columns[name])).Select(WithoutEuros));
        foreach (Row row in table.Rows.TakeWhile(_ => _errors.Count < TableException.ErrorsMax))
            Add(row.Line, name => name == "sync" ? WithUnit(row[columns[name]], syncUnit) : row[columns[name]], numbers);
        _errors.AddRange(Examples.Where(e => !_named.Contains(e.Split(',')[0]))
            .Select(e => $"{_path}: no row gives the price of `{e.Split(',')[0]}`; add one such as `{e}`"));
    }

    private static Cell WithoutEuros(Cell cell) =>
        cell with { Text = cell.Text.Replace("EUR", "", StringComparison.OrdinalIgnoreCase).Trim('€', ' ', '\u00a0') };

    private static Cell WithUnit(Cell cell, string unit) =>
        cell.Text is [.., >= '0' and <= '9'] ? cell with { Text = cell.Text + unit } : cell;

    /// <summary>Returns the error, or null.</summary>
    private static string? ReadDisk(Func<string, Cell> cell, NumberForm numbers, Bandwidth speed, out DiskSpeed? disk)
    {
        (disk, Duration sync) = (null, Duration.Zero);
        if (!cell("sync").IsMissing && DurationReader.Read(numbers.Plain(cell("sync")), out sync) is { } error)
            return Named("sync", error);
        bool hasReads = numbers.TryRead(cell("iops"), out double reads, out string unit) && reads >= 1 && unit is "" or "K" or "k";
        if (!hasReads && !cell("iops").IsMissing)
            return $"iops: {cell("iops").Shown} is no number of reads a second; write for example 3000";
        disk = DiskSpeed.Of(Rated.Exact(speed.BytesPerSecond), hasReads ? Rated.Exact(unit.Length > 0 ? 1e3 * reads : reads) : null, null,
            cell("sync").IsMissing ? null : Rated.Exact(sync.Seconds));
        return null;
    }

    private void Add(int line, Func<string, Cell> cell, NumberForm numbers)
    {
        (string item, string size, Cell price) =
            (cell("item").Text.ToLowerInvariant(), numbers.Plain(cell("size")), WithoutEuros(cell("price")));
        _named.Add(item);
        Bandwidth speed = default;
        DiskSpeed? disk = null;
        double? times = cell("per").IsMissing || item == "traffic" ? 1 : Money.TimesAMonth(cell("per").Text.ToLowerInvariant());
        bool isPrice = numbers.TryRead(price, out double euros, out string unit) && unit.Length == 0 && euros is >= 0 and < 1e9;
        string? error = item switch
        {
            "core" => size is "" or "1" ? null : "size: a core has none; give the price of one core",
            "memory" or "storage" or "traffic" => size.ToUpperInvariant() is "" or "1GB" ? null : "size: give the price of 1GB",
            "nic" => Named("size", BandwidthReader.ReadNetwork(size, out speed)),
            "disk" => Named("size", BandwidthReader.ReadDisk(size, out speed)) ?? ReadDisk(cell, numbers, speed, out disk),
            _ => $"item: {cell("item").Shown} is unknown; write `core`, `memory`, `nic`, `disk`, `storage` or `traffic`",
        };
        error ??= times is null ? $"per: {cell("per").Shown} is no period; write `hour` or `month`" : null;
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
            : _rows.Find(r => r.Item == item && r.Speed == speed && r.Disk == disk) is { } twice
                ? $"line {twice.Line} prices the same; remove one of them"
            : _rows.Count(r => r.Item == item) >= ClassesMax ? $"there are more than {ClassesMax} classes of `{item}`; remove some" : null;
        if (error is null)
            _rows.Add(new Offer(line, item, speed, disk, euros * times!.Value));
        else
            _errors.Add($"{_path}:{line}: {error}");
    }

    private static string? Named(string column, string? error) => error is null ? null : $"{column}: {error}";

    /// <summary>A class is never worth buying if a cheaper one is as fast in every respect.</summary>
    private IEnumerable<Offer> Classes(string item) => _rows.Where(r => r.Item == item)
        .Where(r => !_rows.Exists(o => o.Item == item && o.Price < r.Price && o.Speed.BytesPerSecond >= r.Speed.BytesPerSecond
            && (r.Disk is null || o.Disk!.IsAtLeast(r.Disk))))
        .OrderBy(r => (r.Price, r.Speed.BytesPerSecond));

    private PriceTable Prices() => new()
    {
        Source = $"prices of {Path.GetFileName(_path)}",
        Core = Classes("core").Single().Price,
        Gigabyte = Classes("memory").Single().Price,
        Nics = [.. Classes("nic").Select(r => (r.Speed, r.Price))],
        Disks = [.. Classes("disk").Select(r => (r.Disk!, r.Price))],
        Storage = Classes("storage").SingleOrDefault()?.Price,
        Traffic = Classes("traffic").SingleOrDefault()?.Price,
        Remarks = _unused.Length > 0 ? [$"{_path}: columns not used: {string.Join(", ", _unused)}"] : [],
    };

    private sealed record Offer(int Line, string Item, Bandwidth Speed, DiskSpeed? Disk, double Price);
}
