using Aurigraph.Capacity.Hardware;
using Aurigraph.Scenarios.Tables;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Machines;

/// <summary>Reads lists of machines and of volumes, from the catalog or from CSV files, into one.</summary>
public sealed class MachineFiles
{
    private const string Example = "aws";

    /// <summary>Stands for the catalog's list even if a file has its name. No path contains this character.</summary>
    private const string SurelyExample = "\0" + Example;
    private const string ExampleSource = "AWS us-east-1 on demand, prices of 2026";
    private const int BytesMax = 5_000_000;
    private const int VolumesMax = 16;

    private static readonly string[] KnownHeaders =
        ["name", "api name", "type", "kind", "vcpus", "vcpu", "cores", "memory", "ram", "price"];

    private readonly List<string> _errors = [];
    private readonly List<string> _remarks = [];
    private readonly List<MachineType> _types = [];
    private MachineList _list = new("", "", [], []);
    private readonly ListChoices _choices;
    private string? _currency;
    private string _borrowed = "";

    private MachineFiles(ListChoices choices) => _choices = choices;

    /// <summary>Reads the lists; null on errors.</summary>
    /// <param name="sources">Paths of files, or the name of the catalog's list; at least one.</param>
    /// <param name="errors">The errors, each with its place and a remedy.</param>
    public static MachineList? Read(IReadOnlyList<string> sources, out IReadOnlyList<string> errors) =>
        Read(sources, ListChoices.None, out errors);

    /// <summary>Reads the lists as the user chose; null on errors.</summary>
    /// <param name="sources">Paths of files, or the name of the catalog's list; at least one.</param>
    /// <param name="choices">How they are read.</param>
    /// <param name="errors">The errors, each with its place and a remedy.</param>
    public static MachineList? Read(IReadOnlyList<string> sources, ListChoices choices, out IReadOnlyList<string> errors)
    {
        var files = new MachineFiles(choices);
        errors = files._errors;
        foreach (string source in sources)
            files.Add(source);
        if (errors.Count == 0 && files._types.Count == 0)
            files._errors.Add($"{sources[0]}: no row is a machine with a price; add one, or name a list of machines with --machines, too");
        if (files._list.Volumes.Count > VolumesMax)
            files._errors.Add($"{sources[^1]}: there are more than {VolumesMax} kinds of volumes; remove some");
        if (errors.Count > 0)
            return null;
        files.Complete();
        return files._list with
        {
            Source = string.Join(" and ", sources.Select(s => IsExample(s) ? ExampleSource : $"prices of {Path.GetFileName(s)}"))
                + files._borrowed,
            Allowed = choices.Allowed,
            Currency = files._currency!,
            Types = MachineType.WorthBuying(files._types),
            Remarks = files._remarks,
        };
    }

    /// <summary>The list of the catalog.</summary>
    /// <exception cref="InvalidOperationException">The catalog is damaged.</exception>
    public static MachineList OfCatalog() =>
        Read([SurelyExample], out IReadOnlyList<string> errors) ?? throw new InvalidOperationException(errors[0]);

    private static bool IsExample(string source) => source == SurelyExample || (source == Example && !File.Exists(source));

    private void Add(string source)
    {
        if (!IsExample(source))
        {
            Add(source, () => InputFile.ReadText(source, BytesMax));
            return;
        }
        AddOfCatalog(Example);
        AddOfCatalog($"{Example}-volumes");
    }

    private void AddOfCatalog(string name) => Add($"catalog {name}", () => Catalog.BuiltIn.FindFile($"machines/{name}.csv")!);

    private void Add(string path, Func<string> read)
    {
        try
        {
            var sheet = new Sheet(Table.Read(read(), KnownHeaders)) { Currency = _currency };
            int skipped = VolumeRows.AreIn(sheet) ? AddVolumes(sheet) : AddMachines(sheet, path);
            _currency = sheet.Currency;
            if (skipped > 0)
                _remarks.Add($"{path}: left out {Counted.Of(skipped, "row")} without a price, only for bursts, or of object storage");
            if (sheet.Unused.ToList() is [_, ..] unused)
                _remarks.Add($"{path}: columns not used: {string.Join(", ", unused)}");
        }
        catch (TableException problem)
        {
            _errors.AddRange(problem.Errors.Select(e => $"{path}:{e.Line}: {e.Message}"));
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException or ArgumentException)
        {
            _errors.Add($"{path}: {problem.Message.TrimEnd('.')}; name a CSV file of machines, or the list `{Example}`");
        }
    }

    private int AddMachines(Sheet sheet, string path)
    {
        var rows = new MachineRows(sheet, _choices);
        int before = _types.Count;
        foreach (Row row in sheet.Rows)
        {
            if (rows.Read(row) is not { } type)
                continue;
            if (_types.Exists(other => other.Name == type.Name && other != type))
                throw new TableException(row[0].Error($"`{type.Name}` is listed twice with different figures; rename or remove one"));
            _types.Add(type);
        }
        if (!rows.HasCores)
            _remarks.Add($"{path}: without a column `cores`, two vCPUs are taken to share one");
        return sheet.Rows.Count - (_types.Count - before);
    }

    private int AddVolumes(Sheet sheet)
    {
        (VolumeRows rows, int skipped) = (new VolumeRows(sheet), 0);
        foreach (Row row in sheet.Rows)
        {
            MachineList? more = rows.AddTo(_list, row);
            (_list, skipped) = (more ?? _list, skipped + (more is null ? 1 : 0));
        }
        return skipped;
    }

    /// <summary>Price sites list no volumes, but a machine without a disk needs one.</summary>
    private void Complete()
    {
        if (_list.Volumes.Count > 0 || _types.TrueForAll(type => type.Local is not null))
            return;
        if (_currency == "USD" && _list is { BetweenZones: null, BetweenRegions: null })
        {
            AddOfCatalog($"{Example}-volumes");
            _borrowed = $"; volumes and traffic: {ExampleSource}";
            _remarks.Add($"volumes and traffic are taken from the list `{Example}`; name your own with a second --machines");
        }
        else if (_types.Exists(type => type.Local is not null))
        {
            // A volume without a price would beat every real disk.
            _remarks.Add("machines without a disk are left out; name a list of volumes with a second --machines");
        }
        else
        {
            _list = _list with { Volumes = [new VolumeType("volume", PricePerGiB: 0)] };
            _remarks.Add("volumes are guessed and not priced; name a list of them with a second --machines");
        }
    }
}
