namespace Aurigraph.PlantedFaults.Tests.Mutants;

/// <summary>Faults in which calls a node takes, and in how it executes them.</summary>
internal static class CallMutants
{
    public static IReadOnlyList<Mutant> All { get; } =
    [
        Of("two transactions change an account at the same time", "Order(use.Writer, number);", ""),
        Of("a transaction reads an account before an earlier one has changed it", "Order(read.Writer, number);", ""),
        new("a network never allows calls", "engine/Protocol/Node",
            new Edit("Admission/AdmissionActor.cs", "if (!Version.IsAgreed)", "if (!Version.IsAgreed || !admitted.Shapes.IsEmpty)")),
        new("an earlier version of an application ends one entry too soon", "engine/Foundation/Applications",
            new Edit("Schedules/ExecutionSchedule.cs", "entry <= EarlierVersions[i].LastEntry", "entry < EarlierVersions[i].LastEntry")),
        new("a skipped call is executed", "engine/Foundation/Applications",
            new Edit("Schedules/ScheduledApplication.cs", "_skipped.Contains(call)", "_skipped.Contains(call with { Entry = -1 })")),
    ];

    private static Mutant Of(string name, string find, string replace) =>
        new(name, "engine/Protocol/Node", new Edit("Calls/ConflictGraph.cs", find, replace));
}
