namespace Aurigraph.PlantedFaults.Tests.Mutants;

/// <summary>Faults in the detection of conflicts between transactions.</summary>
internal static class CallMutants
{
    public static IReadOnlyList<Mutant> All { get; } =
    [
        Of("two transactions change an account at the same time", "Order(use.Writer, number);", ""),
        Of("a transaction reads an account before an earlier one has changed it", "Order(read.Writer, number);", ""),
    ];

    private static Mutant Of(string name, string find, string replace) =>
        new(name, "engine/Protocol/Node", new Edit("Calls/ConflictGraph.cs", find, replace));
}
