using System.CommandLine;
using System.Globalization;
using Aurigraph.Measurement;
using Aurigraph.Scenarios;
using Aurigraph.Scenarios.Drafts;
using Aurigraph.Units;
using Spectre.Console;

namespace Aurigraph.CommandLine.Arguments;

/// <summary>Declares and reads the options of <c>init</c>. Asks for the needs on a terminal if no option is given.</summary>
internal sealed class InitArguments
{
    private const int CountMax = 1_000;
    private const double CoresMax = 4_096;

    /// <summary>A request has at most 64 KB. It must also hold the largest signature, and HTTP encodes both as text.</summary>
    private const int BytesMax = 40_000;

    /// <summary>A call needs about this much to name its value.</summary>
    private const int TransactionBytesMin = 128;

    private static readonly string[] Percentiles = [.. Distribution.Percentiles.Where(p => p.Percentile < 100).Select(p => p.Name)];

    private readonly NeedOption _rate = Number("--rate", "Load in transactions per second, such as 50K. Default: 1000.", 1e9,
        (needs, rate) => needs with { Choices = needs.Choices with { Rate = rate } });
    private readonly NeedOption _finality = new(
        Declared("--finality", "TIME", "Time within which 95 % of transactions must be final. For another percentile, write it first, "
            + "as in \"p99 50ms\". Default: 200ms, or 1s across regions."),
        $"a time with its unit, such as 200ms, or a percentile ({string.Join(", ", Percentiles)}) and a time, such as \"p99 50ms\",",
        WithFinality);
    private readonly NeedOption _organisations = Whole("--organisations",
        "Number of organisations. Each gets a validator, a business node and a zone.", 100, (needs, n) => needs with { Organisations = n });
    private readonly NeedOption _regions =
        Whole("--regions", "Number of regions, on several continents.", 5, (needs, count) => needs with { Regions = count });
    private readonly NeedOption _zones =
        Whole("--zones", "Number of availability zones in each region.", 20, (needs, count) => needs with { Zones = count });
    private readonly NeedOption _accounts = Whole("--accounts",
        "Number of accounts, such as 50M. An account holds only a balance of 8 bytes; for other data, use --values.", 2_000_000_000,
        (needs, count) => needs with { Accounts = count });
    private readonly NeedOption _values = Whole("--values",
        "Number of values (records) that your service stores, such as 30M. Each transaction replaces one. Default: none, or 1M with "
            + "--size.",
        2_000_000_000, (needs, count) => needs with { Values = (needs.Values ?? StoredValues.Usual) with { Count = count } });
    private readonly NeedOption _valueSize = Size("--size", "Size of each value, such as 1KB. Default: 500B.", new ByteCount(1),
        (needs, size) => needs with { Values = (needs.Values ?? StoredValues.Usual) with { Size = size } });
    private readonly NeedOption _transactionSize = Size("--transaction-size",
        "Size of a transaction without its signature. Default: 250B, or enough to carry its value.",
        new ByteCount(TransactionBytesMin),
        (needs, size) => needs with { TransactionSize = size });
    private readonly NeedOption _contract = new(
        Declared("--contract", "TIME", "CPU time of the contract in each transaction, such as 20us. Default: plain transfers."),
        "a time with its unit, such as 20us, up to 1s,",
        (needs, text) => DurationReader.Read(text, out Duration time) is null && time.Seconds is > 0 and <= 1
            ? needs with { Contract = time } : null);
    private readonly NeedOption _queries = Number("--queries", "Queries of a balance for each transaction, such as 2. Default: none.",
        CountMax, (needs, queries) => needs with { Queries = queries });
    private readonly NeedOption _retention = Time("--retention", "Adds archives that keep transactions for this long, such as 30d.",
        (needs, time) => needs with { Retention = time });
    private readonly NeedOption _clients = Among("--clients", "How clients submit", ["grpc-batch", "grpc", "http"],
        (needs, name) => needs with { Clients = name });
    private readonly NeedOption _signatures = Among("--signatures", "The signature scheme",
        ["ed25519", "ecdsa-p256", "ml-dsa-44", "ml-dsa-65", "ml-dsa-87", "none"], (needs, name) => needs with { Signatures = name });
    private readonly NeedOption _servers = Whole("--servers", "Number of servers that you have. The containers share these servers.", 100,
        (needs, count) => needs with { Servers = count });
    private readonly NeedOption _cores = Number("--cores", "Cores of each server or container, as `lscpu` shows them. Default: 2.",
        CoresMax, (needs, cores) => needs with { Choices = needs.Choices with { Cores = cores } });
    private readonly NeedOption _memory = new(
        Declared("--memory", "N",
            "Memory of each server or container: a number of GB, as `free --giga` shows it, or a size such as 32GiB. Default: 2."),
        $"a number above 0, up to {CoresMax}, or a size such as 32GB,",
        (needs, text) => SizeIn(text) is { } size ? needs with { Choices = needs.Choices with { Memory = size } } : null);
    private readonly NeedOption _validators = Whole("--validators",
        "Number of validator containers. Default: 4, or one for each site (server, organisation or zone).",
        CountMax, (needs, count) => needs with { Choices = needs.Choices with { Validators = count } });
    private readonly NeedOption _business = Whole("--business",
        "Number of business containers, which accept transactions from clients. Default: 2, or one for each site.",
        CountMax, (needs, count) => needs with { Choices = needs.Choices with { Business = count } });
    private readonly NeedOption _network = Among("--network", "A network of the catalog",
        [.. Catalog.BuiltIn.Parts("networks").OrderBy(name => name != "lan-10g")],
        (needs, name) => needs with { Choices = needs.Choices with { Network = name } });

    private IEnumerable<NeedOption> OfNewNetworks =>
    [
        _finality, _organisations, _regions, _zones, _accounts, _values, _valueSize, _transactionSize, _contract, _queries, _retention,
        _clients, _signatures, _servers,
    ];

    private IEnumerable<NeedOption> All => [_rate, .. OfNewNetworks, _cores, _memory, _validators, _business, _network];

    /// <summary>Adds the options to the command.</summary>
    public void AddTo(Command command)
    {
        foreach (NeedOption need in All)
            need.AddTo(command);
    }

    /// <summary>Whether the user gave none of the options.</summary>
    public bool AreAbsent(ParseResult parsed) => All.All(need => parsed.GetValue(need.Option) is null);

    /// <summary>The name of a given option that cannot be applied to a Compose file; null if there is none.</summary>
    public string? OnlyForNewNetworks(ParseResult parsed) =>
        OfNewNetworks.FirstOrDefault(need => parsed.GetValue(need.Option) is not null)?.Option.Name;

    /// <summary>Reads valid options.</summary>
    public Needs Read(ParseResult parsed, string name) => All.Aggregate(new Needs(new DraftChoices(name)),
        (needs, need) => parsed.GetValue(need.Option) is { } text ? need.Apply(needs, text)! : needs);

    /// <summary>Asks the user.</summary>
    public Needs Ask(IAnsiConsole terminal, string name)
    {
        var needs = new Needs(new DraftChoices(name));
        needs = _rate.Ask(terminal, needs, "How many transactions a second do you expect?", "1000");
        needs = _organisations.Ask(terminal, needs, "How many organisations run the network?", "1");
        needs = _regions.Ask(terminal, needs, "In how many regions?", "1");
        needs = _zones.Ask(terminal, needs, "In how many availability zones of each region?",
            needs.Organisations > 1 ? "one for each organisation" : "1");
        needs = _finality.Ask(terminal, needs, "Within what time must 95 % be final (or name a percentile: p99 50ms)?",
            needs.Regions > 1 ? "1s" : "200ms");
        needs = _accounts.Ask(terminal, needs, "How many accounts are there? Each holds only a balance of 8 bytes.", "1M");
        needs = _values.Ask(terminal, needs, "How many values, such as documents, do transactions update (such as 30M)?", "none");
        if (needs.Values is { } values)
            needs = _valueSize.Ask(terminal, needs, "How large is each value?", values.Size.ToString());
        needs = _transactionSize.Ask(terminal, needs, "How large is a transaction without its signature?",
            needs.Values is null ? "250B" : "enough for its value");
        needs = _contract.Ask(terminal, needs, "How much CPU time does a contract take (such as 20us)?", "no contracts");
        needs = _queries.Ask(terminal, needs, "How many queries are there for each transaction?", "0");
        needs = _retention.Ask(terminal, needs, "How long must an archive keep transactions (such as 30d)?", "no archive");
        needs = _clients.Ask(terminal, needs, "How do clients submit (grpc-batch, grpc or http)?", "grpc-batch");
        needs = _signatures.Ask(terminal, needs, "How do they sign (such as ed25519 or ml-dsa-65)?", "ed25519");
        needs = _servers.Ask(terminal, needs, "How many servers do you have at hand?", "0");
        if (needs.Servers is null)
            return needs;
        needs = _cores.Ask(terminal, needs, "How many cores has each (lscpu)?", "2");
        return _memory.Ask(terminal, needs, "How many GB of memory has each (free --giga)?", "2");
    }

    private static Option<string> Declared(string name, string value, string description) =>
        new(name) { Description = description, HelpName = value };

    private static NeedOption Number(string name, string description, double max, Func<Needs, double, Needs> apply) =>
        new(Declared(name, "N", description), $"a number above 0, up to {max},",
            (needs, text) => NumberIn(text, max) is { } number ? apply(needs, number) : null);

    private static NeedOption Whole(string name, string description, int max, Func<Needs, int, Needs> apply) =>
        new(Declared(name, "N", description), $"a whole number above 0, up to {max},",
            (needs, text) => NumberIn(text, max) is { } number && double.IsInteger(number) ? apply(needs, (int)number) : null);

    private static NeedOption Time(string name, string description, Func<Needs, Duration, Needs> apply) =>
        new(Declared(name, "TIME", description), "a time with its unit, such as 200ms or 30d,",
            (needs, text) => DurationReader.Read(text, out Duration time) is null && time > Duration.Zero ? apply(needs, time) : null);

    private static NeedOption Size(string name, string description, ByteCount min, Func<Needs, ByteCount, Needs> apply) =>
        new(Declared(name, "SIZE", description), $"a size with its unit, from {min} to {new ByteCount(BytesMax)},",
            (needs, text) => SizeReader.Read(text, out ByteCount size) is null && size >= min && size.Bytes <= BytesMax
                ? apply(needs, size) : null);

    private static NeedOption Among(string name, string description, string[] values, Func<Needs, string, Needs> apply) =>
        new(Declared(name, "NAME", $"{description}: {values[0]} (the default), {string.Join(", ", values[1..])}."),
            $"one of {string.Join(", ", values)}", (needs, text) => values.Contains(text) ? apply(needs, text) : null);

    /// <summary>Reads "50ms", "p99 50ms", or "p99 &lt; 50ms" as in a threshold.</summary>
    private static Needs? WithFinality(Needs needs, string text)
    {
        (string percentile, string limit) = text.Split([' ', '<'], 2, StringSplitOptions.RemoveEmptyEntries) is [['p', ..] name, var rest]
            ? (name == "p99.9" ? "p999" : name, rest.TrimStart(' ', '<')) : (ScenarioDraft.UsualPercentile, text);
        return Percentiles.Contains(percentile) && DurationReader.Read(limit, out Duration time) is null && time > Duration.Zero
            ? needs with { Finality = time, Percentile = percentile } : null;
    }

    /// <summary>A number without a unit is in gigabytes.</summary>
    private static ByteCount? SizeIn(string text)
    {
        if (NumberIn(text, CoresMax) is { } gigabytes)
            return new ByteCount((long)Math.Round(gigabytes * 1e9));
        return SizeReader.Read(text, out ByteCount size) is null && size.Bytes > 0 && size.Bytes <= CoresMax * 1e9 ? size : null;
    }

    /// <summary>Large numbers may be written as in a scenario: 50K, 1M or 50K/s.</summary>
    private static double? NumberIn(string text, double max)
    {
        (string digits, decimal scale) = (text.EndsWith("/s", StringComparison.Ordinal) ? text[..^2] : text) switch
        {
            _ when max <= CoresMax => (text, 1),
            [.. var thousands, 'K' or 'k'] => (thousands, 1_000),
            [.. var millions, 'M'] => (millions, 1_000_000),
            var plain => (plain, 1),
        };
        return decimal.TryParse(digits, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out decimal number)
            && number > 0 && number <= (decimal)max / scale ? (double)(number * scale) : null;
    }
}
