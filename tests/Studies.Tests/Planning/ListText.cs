using Aurigraph.Capacity.Hardware;
using Aurigraph.Runs.Tests;
using Aurigraph.Scenarios.Machines;

namespace Aurigraph.Studies.Tests.Planning;

/// <summary>Reads a text as the list of machines <c>list.csv</c>.</summary>
internal static class ListText
{
    /// <summary>The list, which must have no errors.</summary>
    public static MachineList Read(string text, ListChoices? choices = null)
    {
        MachineList? list = Read(text, choices, out IReadOnlyList<string> errors);
        Assert.Empty(errors);
        return list!;
    }

    /// <summary>The errors of a list that must be refused.</summary>
    public static IReadOnlyList<string> Errors(string text, ListChoices? choices = null)
    {
        Assert.Null(Read(text, choices, out IReadOnlyList<string> errors));
        return errors;
    }

    private static MachineList? Read(string text, ListChoices? choices, out IReadOnlyList<string> errors)
    {
        using var folder = ScenarioFolder.With("list.csv", text);
        return MachineFiles.Read([folder["list.csv"]], choices ?? ListChoices.None, out errors);
    }
}
