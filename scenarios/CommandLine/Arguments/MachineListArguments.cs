using System.CommandLine;
using Aurigraph.Capacity.Hardware;
using Aurigraph.Scenarios.Machines;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Arguments;

/// <summary>Declares and reads <c>--machines</c> and the options that say how its lists are used.</summary>
internal sealed class MachineListArguments
{
    private static readonly MachineTrait[] Traits = Enum.GetValues<MachineTrait>();

    private readonly Option<string[]> _machines = new("--machines")
    {
        Description = "Chooses machine types and volumes from the list `aws`, or from a CSV file. May be repeated.",
        HelpName = "NAME|FILE",
        Arity = ArgumentArity.OneOrMore,
    };

    private readonly Option<string[]> _allow = new("--allow")
    {
        Description = "Also chooses from what is normally left out of a list: machines with `bursting` cores or with `arm` processors, " +
            "or `erased-disks`, which lose their data when the machine stops. May be repeated.",
        HelpName = "WHAT",
        Arity = ArgumentArity.OneOrMore,
    };

    private readonly Option<string[]> _column = new("--column")
    {
        Description = "Says which column of a list holds a figure, for example price=\"Linux Reserved cost\". A unit that the list lacks " +
            "may follow in brackets, as in price=\"Price (USD/hour)\". May be repeated.",
        HelpName = "KEY=HEADER",
        Arity = ArgumentArity.OneOrMore,
    };

    private readonly Option<string[]> _only = new("--only")
    {
        Description = "Uses only some rows of a list, for example region=east-1, family=m7i,c7a or family!=t3. The key may also be " +
            "`name`, `architecture` or the header of any column. May be repeated.",
        HelpName = "KEY=VALUES",
        Arity = ArgumentArity.OneOrMore,
    };

    /// <summary>Adds the options to a command.</summary>
    public MachineListArguments(Command command)
    {
        command.Add(_machines);
        command.Add(_allow);
        command.Add(_column);
        command.Add(_only);
    }

    /// <summary>Reads the lists; null if none is named, or on errors.</summary>
    /// <param name="parsed">The command line.</param>
    /// <param name="errors">Receives the errors, each with its place and a remedy.</param>
    public MachineList? Read(ParseResult parsed, List<string> errors)
    {
        if (parsed.GetValue(_machines) is not ([_, ..] and var sources))
        {
            errors.AddRange(new[] { _allow, _column, _only }.Where(option => parsed.GetValue(option) is [_, ..])
                .Select(option => $"{option.Name} applies to a list of machines; name one with --machines, or remove the option"));
            return null;
        }
        int before = errors.Count;
        var choices = new ListChoices
        {
            Allowed = Allowed(parsed.GetValue(_allow) ?? [], errors),
            Columns = Columns(parsed.GetValue(_column) ?? [], errors),
            Filters = Filters(parsed.GetValue(_only) ?? [], errors),
        };
        if (errors.Count > before)
            return null;
        MachineList? list = MachineFiles.Read(sources, choices, out IReadOnlyList<string> ofLists);
        errors.AddRange(ofLists);
        return list;
    }

    private static MachineTrait[] Allowed(string[] values, List<string> errors)
    {
        string[] words = [.. values.SelectMany(value => value.Split(',', StringSplitOptions.TrimEntries))];
        errors.AddRange(words.Except(Traits.Select(ListChoices.Word))
            .Select(unknown => $"--allow {unknown}: `bursting`, `arm` or `erased-disks` was expected"));
        return [.. Traits.IntersectBy(words, ListChoices.Word)];
    }

    private static Dictionary<string, string> Columns(string[] values, List<string> errors)
    {
        Dictionary<string, string> columns = [];
        foreach (string value in values)
        {
            string[] parts = value.Split('=', 2, StringSplitOptions.TrimEntries);
            string key = parts[0].ToLowerInvariant();
            if (parts.Length < 2 || !ListChoices.ColumnKeys.Contains(key))
                errors.Add($"--column {value}: KEY=HEADER was expected, with one of the keys {NearestName.List(ListChoices.ColumnKeys)}");
            else if (!columns.TryAdd(key, parts[1]))
                errors.Add($"--column {value}: `{key}` was given twice; remove one");
        }
        return columns;
    }

    private static RowFilter[] Filters(string[] values, List<string> errors)
    {
        errors.AddRange(values.Where(value => RowFilter.Read(value) is null)
            .Select(value => $"--only {value}: a key and its values were expected, for example region=east-1 or family!=t3,t3a"));
        return [.. values.Select(RowFilter.Read).OfType<RowFilter>()];
    }
}
