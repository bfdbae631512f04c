using System.CommandLine;
using Aurigraph.Capacity.Hardware;
using Aurigraph.Scenarios.Machines;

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

    /// <summary>Adds the options to a command.</summary>
    public MachineListArguments(Command command)
    {
        command.Add(_machines);
        command.Add(_allow);
    }

    /// <summary>Reads the lists; null if none is named, or on errors.</summary>
    /// <param name="parsed">The command line.</param>
    /// <param name="errors">Receives the errors, each with its place and a remedy.</param>
    public MachineList? Read(ParseResult parsed, List<string> errors)
    {
        string[] allowed = [.. (parsed.GetValue(_allow) ?? []).SelectMany(value => value.Split(',', StringSplitOptions.TrimEntries))];
        errors.AddRange(allowed.Except(Traits.Select(ListChoices.Word))
            .Select(unknown => $"--allow {unknown}: `bursting`, `arm` or `erased-disks` was expected"));
        if (parsed.GetValue(_machines) is not ([_, ..] and var sources))
            return null;
        var choices = new ListChoices { Allowed = [.. Traits.IntersectBy(allowed, ListChoices.Word)] };
        MachineList? list = MachineFiles.Read(sources, choices, out IReadOnlyList<string> ofLists);
        errors.AddRange(ofLists);
        return list;
    }
}
