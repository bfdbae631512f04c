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
    private const int BytesMax = 16_000_000;
    private const int VolumesMax = 16;
    private const int RowErrorsMax = 5;
    private const int UnusedShown = 12;

    private readonly ListChoices _choices;
    private readonly List<string> _errors = [];
    private readonly List<string> _remarks = [];
    private readonly OrderedDictionary<string, MachineType> _types = new(StringComparer.Ordinal);

    /// <summary>The errors of rows that were left out. They become errors of the list if no machine remains.</summary>
    private readonly List<string> _unread = [];
    private readonly SortedSet<MachineTrait> _excluding = [];
    private readonly SortedSet<string> _unreadKeys = new(StringComparer.Ordinal);
    private readonly HashSet<string> _statedColumns = [];
    private MachineList _list = new("", "", [], []);
    private string? _currency;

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
        foreach (string source in sources)
            files.Add(source);
        files.Check(sources);
        errors = [.. files._errors.Select(PrintableText.Of)];
        if (errors.Count > 0)
            return null;
        files._list = files._list with
        {
            Source = string.Join(" and ", sources.Select(s => IsExample(s) ? ExampleSource : $"prices of {Path.GetFileName(s)}")),
            Currency = files._currency!,
            Types = [.. files._types.Values],
            Allowed = choices.Allowed,
        };
        files.Complete();
        return files._list with { Types = MachineType.WorthBuying(files._list.Types), Remarks = files._remarks };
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
            var sheet = new Sheet(Table.ReadList(read(), MachineColumns.IsHeader));
            RequireOneCurrency(sheet, VolumeRows.AreIn(sheet) ? AddVolumes(sheet) : AddMachines(sheet));
            if (sheet.Unused.Select(sheet.NameOf).ToList() is [_, ..] unused)
                sheet.Notes.Add($"columns not used: {ListNotes.Some(unused, UnusedShown)}");
            _remarks.AddRange(sheet.Notes.Remarks.Select(remark => $"{PrintableText.Of(Path.GetFileName(path))}: {remark}"));
            _unread.AddRange(sheet.Notes.Unread.Select(e => $"{path}:{e.Line}: {e.Message}"));
        }
        catch (TableException problem)
        {
            _errors.AddRange(problem.Errors.Select(e => $"{path}:{e.Line}: {e.Message}"));
        }
        catch (FileTooLongException problem)
        {
            _errors.Add($"{path}: {problem.Message.TrimEnd('.')}; remove the regions or the columns that you do not need");
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException or ArgumentException)
        {
            _errors.Add($"{path}: {problem.Message.TrimEnd('.')}; name a CSV file of machines, or the list `{Example}`");
        }
    }

    private PriceCells AddMachines(Sheet sheet)
    {
        if (sheet.Rows.Count == 0)
        {
            throw new TableException(sheet.Notes.Unread is [_, ..] unread ? unread
                : [sheet.Error("the list has no rows; write a header such as `name,vCPUs,memory,price`, and a row for each machine")]);
        }
        var columns = new MachineColumns(sheet, _choices.Columns);
        _statedColumns.UnionWith(columns.Stated);
        var marks = new MachineMarks(sheet, columns);
        var rows = new MachineRows(sheet, columns, marks, _choices.Allowed);
        foreach (MachineType type in rows.Read(new MachineSelection(sheet, columns, marks).Rows(_choices.Filters)))
        {
            if (!_types.TryAdd(type.Name, type) && _types[type.Name] != type)
                throw new TableException(sheet.Error($"`{type.Name}` has other figures in an earlier list; rename or remove one"));
        }
        _excluding.UnionWith(rows.Excluding);
        _unreadKeys.UnionWith(sheet.Notes.Unread.Take(RowErrorsMax).Select(columns.OptionalKeyAt).OfType<string>());
        return columns.Prices;
    }

    private PriceCells AddVolumes(Sheet sheet)
    {
        var rows = new VolumeRows(sheet);
        sheet.ReadEach(sheet.Rows, row => _list = rows.AddTo(_list, row));
        // Without its volumes, the list would silently get those of the catalog.
        if (_list.Volumes.Count == 0)
            TableException.ThrowIfAny(sheet.Notes.Unread);
        return rows.Prices;
    }

    private void RequireOneCurrency(Sheet sheet, PriceCells prices)
    {
        foreach ((string currency, (Row row, int column)) in prices.Currencies)
        {
            if ((_currency ??= currency) != currency)
                throw sheet.Bad(row, column, $"is in {currency}, but the list is in {_currency}; convert all prices to one currency");
        }
    }

    private void Check(IReadOnlyList<string> sources)
    {
        _errors.AddRange(_choices.Columns.Where(stated => !_statedColumns.Contains(stated.Key))
            .Select(stated => $"--column {stated.Key}={stated.Value}: no list of machines has this column; copy its header"));
        if (_list.Volumes.Count > VolumesMax)
            _errors.Add($"{sources[^1]}: there are more than {VolumesMax} kinds of volumes; remove some");
        if (_types.Count > MachineSelection.RowsMax)
            _errors.Add($"{sources[^1]}: the lists have more than {Counted.Of(MachineSelection.RowsMax, "machine")}; choose with --only");
        if (_errors.Count > 0 || _types.Count > 0)
            return;
        _errors.AddRange(_unread.Take(RowErrorsMax));
        // Each of those errors has its own remedy. The last line must not send the user to the machines that were left out instead.
        if (_excluding.Count > 0 && _unreadKeys.Count > 0)
        {
            _errors.Add($"{sources[0]}: no machine remains; correct these cells, or leave out their column with "
                + string.Join(' ', _unreadKeys.Select(key => $"--column {key}=")));
        }
        else if (_excluding.Count > 0)
        {
            _errors.Add($"{sources[0]}: no machine remains, because those with bursting cores or Arm processors are used only on request; "
                + $"add {string.Join(" or ", _excluding.Select(trait => $"--allow {ListChoices.Word(trait)}"))}");
        }
        else if (_unread.Count == 0)
        {
            _errors.Add($"{sources[0]}: no row is a machine with a price; add one, or name a list of machines with --machines, too");
        }
    }

    /// <summary>Price sites list no volumes, but a machine without a disk needs one.</summary>
    private void Complete()
    {
        if (_list.Volumes.Count > 0 || _list.Types.All(type => type.Local is not null))
            return;
        if (_currency == "USD" && _list is { BetweenZones: null, BetweenRegions: null })
        {
            AddOfCatalog($"{Example}-volumes");
            _list = _list with { Source = $"{_list.Source}; volumes and traffic: {ExampleSource}" };
            _remarks.Add($"volumes and traffic are taken from the list `{Example}`; name your own with a second --machines");
        }
        else if (_list.Types.Any(type => type.Local is not null))
        {
            // A volume without a price would beat every real disk.
            _list = _list with { Types = [.. _list.Types.Where(type => type.Local is not null)] };
            _remarks.Add("machines without a disk are left out; name a list of volumes with a second --machines");
        }
        else
        {
            _list = _list with { Volumes = [new VolumeType("volume", PricePerGiB: 0)] };
            _remarks.Add("volumes are guessed and not priced; name a list of them with a second --machines");
        }
    }
}
