using Aurigraph.Scenarios.Tables;
using static Aurigraph.Scenarios.Machines.ListUnits;

namespace Aurigraph.Scenarios.Machines;

/// <summary>Finds which column of a list of machines says what. An index is -1 if the list has no such column.</summary>
internal sealed class MachineColumns
{
    /// <summary>For each key of <c>--column</c>, the units of its figures and the names that sellers give it, the best first.</summary>
    private static readonly OrderedDictionary<string, (ListUnits Units, string Names)> Kinds = new(StringComparer.Ordinal)
    {
        ["name"] = (Counts, "api name, instance type, name, machine type, instance name, vm name, vm size, size name, arm sku name, "
            + "server name, server type, plan name, product name, model name, instance size, slug, machine, instance, server, model, "
            + "plan, flavor, flavour, shape, product, offer, package, sku, size, item, modell, produkt, nom, modèle, type, id, "
            + "description"),
        ["vcpus"] = (Counts, "vcpus, vcpu, threads, vcpu count, number of vcpus, default vcpus, guest cpus, vcores, vcore, virtual cpus, "
            + "cpu threads, logical cores, logical processors, cores threads, cpu cores threads, number of cores"),
        ["cores"] = (Counts, "cores, physical cores, cpu cores, core count, default cores, core, ocpus, ocpu, kerne, cœurs"),
        ["memory"] = (Bytes, "memory, instance memory, ram, mem, memory size, ram size, system memory, arbeitsspeicher, mémoire"),
        ["price"] = (Counts, ""),
        ["currency"] = (Counts, "currency, currency code, währung, devise"),
        ["per"] = (Counts, "per, period, billing, billing period, billing cycle, unit, unit of measure, price unit"),
        ["network"] = (LinkSpeeds, "nic baseline, network baseline, baseline bandwidth, baseline network bandwidth, guaranteed bandwidth, "
            + "baseline burst bandwidth, nic, network performance, network, network bandwidth, network speed, uplink, port speed, port, "
            + "networking, network out, egress bandwidth, default egress bandwidth, maximum egress bandwidth, max egress bandwidth, "
            + "expected network bandwidth, max network bandwidth, max bandwidth, public bandwidth, public network, private bandwidth, "
            + "private network, connection, netzwerk, anbindung, bande passante, bandwidth"),
        ["disk"] = (Bytes, "local disk, instance storage, instance store, local storage, local ssd, local nvme, temp storage, "
            + "temporary storage, temp storage ssd, temp disk, temp disk size, resource disk size, ephemeral storage, ephemeral disk, "
            + "disk size, local disk size, storage size, nvme, nvme ssd, nvme storage, ssd, ssd storage, ssd disk, disk, storage, "
            + "disk space, disks, drives, drive, hdd, hard disk, hard drives, festplatte, festplatten, stockage"),
        ["disk-count"] = (Counts, "local disks, disk count, number of disks, drive count, number of drives, disks, drives"),
        ["disk-type"] = (Counts, "disk type, storage type, drive type, local disk type, storage media, media"),
        ["erased"] = (Counts, "erased by stop, erased, ephemeral"),
        ["iops"] = (Counts, "local read iops, instance store read iops, read iops, disk iops, iops"),
        ["write-iops"] = (Counts, "local write iops, instance store write iops, write iops"),
        ["disk-bandwidth"] = (DiskSpeeds, "disk bandwidth, disk throughput, disk speed, disk"),
        ["sync"] = (Times, "sync, sync latency, disk sync"),
        ["volume-bandwidth"] = (DiskSpeeds, "block baseline, volume bandwidth, ebs optimized baseline bandwidth, ebs bandwidth, "
            + "dedicated ebs throughput"),
        ["volume-iops"] = (Counts, "block baseline iops, volume iops, ebs optimized baseline iops 16k"),
        ["processor"] = (Counts, "architecture, arch, cpu architecture, cpu architecture type, physical processor, processor, cpu model, "
            + "processor architecture, cpu, prozessor, processeur"),
        ["bursting"] = (Counts, "bursting, burstable, burstable performance supported, is shared cpu, shared core"),
        ["family"] = (Counts, "family, instance family, machine family, series, compute family"),
        ["region"] = (Counts, "region, region code, arm region name, regions, location, locations, datacenter, data center, standort"),
    };

    /// <summary>Columns whose words may say that cores burst, are shared or are Arm.</summary>
    private const string Describing = "type, cpu type, vcpu type, category, class, description, ecu, compute units, compute units ecu, "
        + "architecture, arch, physical processor, processor, cpu model, cpu, cpu platform, cpu vendor";

    /// <summary>These count threads only if no other column counts anything. Otherwise they count sockets, or name the model.</summary>
    private const string Processors = "cpus, cpu, cpu count, processor, processors, prozessor, processeur";

    private static readonly HashSet<string> AllNames =
        [.. Kinds.Values.SelectMany(kind => kind.Names.Split(',')).Append("cpus").Select(Plain).Where(name => name.Length > 0)];

    private readonly Sheet _sheet;
    private readonly Dictionary<string, int> _found = new(StringComparer.Ordinal);

    /// <summary>Finds the columns.</summary>
    /// <param name="sheet">The list.</param>
    /// <param name="stated">The header that the user gave each key; empty for none. Headers that the list lacks are skipped.</param>
    public MachineColumns(Sheet sheet, IReadOnlyDictionary<string, string> stated)
    {
        _sheet = sheet;
        foreach ((string key, string header) in stated)
            State(key, header);
        Stated = [.. _found.Keys];
        (Memory, Cores) = (Figures("memory"), Figures("cores"));
        Threads = Find("vcpus", Named("vcpus").Concat(Cores < 0 ? sheet.Named(Counts, Processors) : []).Where(sheet.HasFigures));
        ThreadsPerCore = Cores < 0 ? sheet.Use(sheet.Named(Counts, "threads per core, vcpus per core, default threads per core")) : -1;
        Name = Find("name", Named("name").OrderBy(column => Variety(column) < Math.Min(Variety(Memory), 3)));
        Price = Find("price", PriceCells.Columns(sheet));
        Prices = new PriceCells(sheet, Find("currency"), Find("per", Named("per").Where(column => PriceCells.HasPeriod(sheet, column))));
        (Network, Disk) = (Figures("network"), Figures("disk"));
        (DiskCount, DiskType, Erased) = Disk < 0 ? (-1, -1, -1) : (Figures("disk-count"), Find("disk-type"), Find("erased"));
        (Reads, Writes) = Disk < 0 ? (-1, -1) : (Figures("iops"), Figures("write-iops"));
        (DiskBandwidth, Sync) = Disk < 0 ? (-1, -1) : (Figures("disk-bandwidth"), Figures("sync"));
        (VolumeBandwidth, VolumeIops) = (Figures("volume-bandwidth"), Figures("volume-iops"));
        (Processor, Bursting, Family, Region) =
            (Find("processor", Named("processor").Where(HasWords)), Find("bursting"), Find("family"), Find("region"));
        int[] describing = [.. sheet.Named(Counts, Describing).Where(HasWords).ToList().Select(column => sheet.Use([column]))];
        Descriptions = [.. describing.Concat([Name, Threads, Cores, Processor, Family]).Where(column => column >= 0)];
    }

    /// <summary>The keys of <c>--column</c>.</summary>
    public static IReadOnlyList<string> Keys => Kinds.Keys;

    /// <summary>The keys whose stated headers this list has.</summary>
    public IReadOnlyList<string> Stated { get; }

    public int Name { get; }

    public int Threads { get; }

    public int Cores { get; }

    public int ThreadsPerCore { get; }

    public int Memory { get; }

    public int Price { get; }

    /// <summary>The reader of the prices.</summary>
    public PriceCells Prices { get; }

    public int Network { get; }

    public int Disk { get; }

    public int DiskCount { get; }

    public int DiskType { get; }

    public int Erased { get; }

    public int Reads { get; }

    public int Writes { get; }

    public int DiskBandwidth { get; }

    public int Sync { get; }

    public int VolumeBandwidth { get; }

    public int VolumeIops { get; }

    public int Processor { get; }

    public int Bursting { get; }

    public int Family { get; }

    public int Region { get; }

    /// <summary>The columns whose words may show a trait.</summary>
    public IReadOnlyList<int> Descriptions { get; }

    /// <summary>The columns that make up an offer. Rows that agree in them offer the same.</summary>
    public IEnumerable<int> OfOffer => _found.Where(found => found.Key is not ("region" or "family" or "processor") && found.Value >= 0)
        .Select(found => found.Value);

    /// <summary>Whether a cell may be the name of a column in a list of machines or of volumes.</summary>
    public static bool IsHeader(string text) => text.Length <= Phrase.LengthMax
        && (AllNames.Contains(Bytes.Split(text).Name) || text == "kind" || (!text.Any(char.IsAsciiDigit) && PriceCells.SaysPrice(text)));

    /// <summary>Whether a list has a column of memory, which only lists of machines have.</summary>
    public static bool AreIn(Sheet sheet) => sheet.Named(Bytes, Kinds["memory"].Names).Any();

    /// <summary>The column of a key of <c>--column</c>, or else that with a header.</summary>
    public int IndexOf(string key) =>
        _found.GetValueOrDefault(key.ToLowerInvariant(), -1) is >= 0 and int column ? column : _sheet.IndexOf(key);

    /// <summary>The key of the column in which an error is, if a list can do without that column; otherwise null.</summary>
    public string? OptionalKeyAt(TableError error) => _found
        .Where(found => found.Value >= 0 && found.Key is not ("name" or "vcpus" or "cores" or "memory" or "price" or "currency" or "per"))
        .FirstOrDefault(found => _sheet.Rows.Any(row => row[found.Value].Error(error.Message) == error)).Key;

    /// <summary>One error that names every column and every unit that the list lacks; null if it lacks none.</summary>
    public TableError? Lack()
    {
        (string Cause, string Option)[] lacks = [.. MissingColumns(), .. MissingUnits()];
        return lacks.Length == 0 ? null : _sheet.Error($"{string.Join("; ", lacks.Select(lack => lack.Cause))}; complete the header, "
            + $"or say what is meant, as in {string.Join(' ', lacks.Select(lack => lack.Option))}");
    }

    private IEnumerable<(string Cause, string Option)> MissingColumns()
    {
        (string Key, int Column, string Example)[] needed =
        [
            ("name", Name, "name"), ("vcpus", Math.Max(Threads, Cores), "vCPUs"), ("memory", Memory, "memory (GiB)"),
            ("price", Price, "price (EUR/month)"),
        ];
        if (needed.Where(kind => kind.Column < 0).ToList() is not ([_, ..] and var missing))
            yield break;
        string examples = string.Join(", none such as ", missing.Select(kind => $"`{kind.Example}`"));
        string unused = _sheet.Unused.Any() ? $" (not recognised: {_sheet.Names(_sheet.Unused)})" : "";
        yield return ($"the header has no column such as {examples}{unused}",
            string.Join(' ', missing.Select(kind => $"--column {kind.Key}=HEADER")));
    }

    private IEnumerable<(string Cause, string Option)> MissingUnits()
    {
        (string, string) Missing(string key, string what, string unit) => ($"`{_sheet.NameOf(_found[key])}` has no {what}",
            $"--column {ListChoices.Quoted($"{key}={_sheet.NameOf(_found[key])} ({unit})")}");
        foreach ((string key, int column) in _found.Where(found => LacksUnit(found.Key, found.Value)))
            yield return Missing(key, "unit", LikelyUnit(key, column));
        if (Price >= 0 && Prices.Lacks(Price).ToList() is [_, ..] unsaid)
            yield return Missing("price", string.Join(" and no ", unsaid), Prices.LikelyUnit(Price));
    }

    /// <summary>A unit to suggest. The tools of clouds print memory in MiB, and networks in Mbit/s.</summary>
    private string LikelyUnit(string key, int column)
    {
        bool areLarge = _sheet.Rows.All(row => Numeral.Of(row[column].Text)?.Value('.') is not (> 0 and < 500));
        return key switch
        {
            "memory" => areLarge ? "MiB" : "GiB",
            "disk" => "GB",
            "network" or "volume-bandwidth" => areLarge ? "Mbit/s" : "Gbit/s",
            "sync" => "ms",
            _ => "MB/s",
        };
    }

    private bool HasWords(int column) => _sheet.Rows.Any(row => row[column].Text.Any(char.IsLetter));

    private bool LacksUnit(string key, int column) => column >= 0 && _sheet.UnitOf(column, Kinds[key].Units) is null
        && _sheet.Rows.Select(row => row[column].Text).Where(text => text.Any(c => c is >= '1' and <= '9')).ToList() is [_, ..] figures
        && !figures.Exists(text => text.Any(char.IsLetter));

    /// <summary>A header may be followed by a unit in brackets, which the list itself lacks.</summary>
    private void State(string key, string header)
    {
        int column = header.Length == 0 ? -1 : _sheet.IndexOf(header), bracket = header.LastIndexOf('(');
        if (column < 0 && bracket > 0 && header.EndsWith(')') && (column = _sheet.IndexOf(header[..bracket].Trim())) >= 0)
            _sheet.StateUnit(column, header[bracket..]);
        if (column >= 0 || header.Length == 0)
            _found[key] = _sheet.Use([column]);
    }

    private IEnumerable<int> Named(string key) => _sheet.Named(Kinds[key].Units, Kinds[key].Names);

    private int Find(string key, IEnumerable<int>? candidates = null) =>
        _found.TryGetValue(key, out int stated) ? stated : _found[key] = _sheet.Use(candidates ?? Named(key));

    /// <summary>Sellers use names such as <c>Storage</c> and <c>Network</c> for columns without any figure, too.</summary>
    private int Figures(string key) => Find(key, Named(key).Where(_sheet.HasFigures));

    /// <summary>A column with fewer values than there are sizes of memory names classes of machines, and not machines.</summary>
    private int Variety(int column) => _sheet.Rows.Select(row => row[column].Text).Distinct().Count();
}
