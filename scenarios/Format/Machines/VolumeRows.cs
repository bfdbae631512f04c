using Aurigraph.Capacity.Hardware;
using Aurigraph.Scenarios.Tables;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Machines;

/// <summary>Reads the rows of a list of volumes and traffic. Each column has its unit in its name.</summary>
internal sealed class VolumeRows
{
    private const double MiB = 1 << 20;
    private const double GigabytesPerGiB = (1 << 30) / 1e9;

    private readonly Sheet _sheet;
    private readonly int _name;
    private readonly int _kind;

    /// <summary>Finds the columns.</summary>
    /// <exception cref="TableException">The list has no names.</exception>
    public VolumeRows(Sheet sheet)
    {
        _sheet = sheet;
        (_name, _kind) = (Find("name", "volume", "type"), Find("kind"));
        Prices = new PriceCells(sheet, sheet.Use(sheet.Named(ListUnits.Counts, "currency")), periods: -1);
        if (_name < 0)
            throw new TableException(sheet.Error("the header has no column such as `name`; add one, or rename yours"));
    }

    /// <summary>Guess: a seek and a turn of the platter.</summary>
    public static Rated SpinningSync { get; } = Rated.Guess(10e-3);

    /// <summary>The reader of the prices.</summary>
    public PriceCells Prices { get; }

    /// <summary>Whether a sheet is such a list.</summary>
    public static bool AreIn(Sheet sheet) => !MachineColumns.AreIn(sheet)
        && Named(sheet, ["per gib month", "per gb month", "gib month", "gb month", "per gb"]).Any();

    /// <summary>The list with what a row offers, if a node can use that.</summary>
    /// <exception cref="TableException">A cell is bad.</exception>
    public MachineList AddTo(MachineList list, Row row)
    {
        string kind = row[_kind].Text.ToLowerInvariant();
        if (kind == "traffic")
            return WithTraffic(list, row);
        double? price = Price(row, "per gib month", "gib month") ?? Price(row, "per gb month", "gb month") * GigabytesPerGiB;
        if (price is not null && kind != "object")
            return list with { Volumes = [.. list.Volumes, Volume(row, price.Value, kind)] };
        _sheet.Note("rows without a price, and those of object storage, are left out", row, _name);
        return list;
    }

    /// <summary>The columns with some names, apart from the word <c>price</c> and a currency.</summary>
    private static IEnumerable<int> Named(Sheet sheet, string[] names) => names.SelectMany(name => sheet.Columns.Where(column =>
        name == string.Join(' ', Money.WordsOf(sheet.HeaderOf(column)).Where(word => word != "price" && Money.CurrencyOf(word) is null))));

    private int Find(params string[] names) => _sheet.Use(Named(_sheet, names));

    private MachineList WithTraffic(MachineList list, Row row) => row[_name].Text.ToLowerInvariant() switch
    {
        "zones" => list with { BetweenZones = Price(row, "per gb") },
        "regions" => list with { BetweenRegions = Price(row, "per gb") },
        "connection" when Figure(row, "max mib s") is >= 1 and double most =>
            list with { Connection = Bandwidth.FromBitsPerSecond(Math.Round(8 * most * MiB / 1e6) * 1e6) },
        _ => throw _sheet.Bad(row, _name, "is no kind of traffic; write `zones`, `regions`, or `connection` with `max_mib_s`"),
    };

    private VolumeType Volume(Row row, double price, string kind)
    {
        var usual = new VolumeType(PrintableText.Of(row[_name].Text), price);
        bool spins = kind.Contains("hdd", StringComparison.Ordinal) || usual.Name is "st1" or "sc1"
            || usual.Name.Contains("hdd", StringComparison.OrdinalIgnoreCase);
        (double From, double? Price)[] tiers =
        [
            (0, Price(row, "per iops month")), (32_000, Price(row, "per iops month above 32000")),
            (64_000, Price(row, "per iops month above 64000")),
        ];
        return usual with
        {
            IsSpinning = spins,
            IncludedIops = Figure(row, "included iops") ?? 0,
            IopsPrices = [.. tiers.Where(tier => tier.Price is not null).Select(tier => (tier.From, tier.Price!.Value))],
            IncludedMiBs = Figure(row, "included mib s") ?? 0,
            PricePerMiBs = Price(row, "per mib s month"),
            MiBsPerTiB = Figure(row, "baseline mib s per tib"),
            GiBMax = Figure(row, "max gib") ?? usual.GiBMax,
            IopsMax = Figure(row, "max iops"),
            IopsPerGiBMax = Figure(row, "max iops per gib") ?? usual.IopsPerGiBMax,
            MiBsMax = Figure(row, "max mib s"),
            MiBPerOperation = Figure(row, "max mib s per iops") ?? usual.MiBPerOperation,
            ReadSeconds = Latency(row, "read"),
            SyncSeconds = Latency(row, "write") ?? (spins ? SpinningSync : usual.SyncSeconds),
        };
    }

    private Rated? Latency(Row row, string of)
    {
        (double? low, double? high) = (Figure(row, $"{of} ms low"), Figure(row, $"{of} ms high"));
        return Figure(row, $"{of} ms mid", $"{of} ms") is { } middle
            ? new Rated(middle, Math.Min(middle, low ?? middle), Math.Max(middle, high ?? middle), IsGuess: false).Times(1e-3) : null;
    }

    private double? Figure(Row row, params string[] names) => new Phrase(_sheet, row, Find(names)).Figure(ListUnits.Counts);

    private double? Price(Row row, params string[] names) => Prices.Amount(row, Find(names));
}
