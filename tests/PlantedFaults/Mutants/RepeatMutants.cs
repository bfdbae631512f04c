namespace Aurigraph.PlantedFaults.Tests.Mutants;

/// <summary>Faults planted in the code that keeps a repeated transaction from taking effect twice.</summary>
internal static class RepeatMutants
{
    public static IReadOnlyList<Mutant> All { get; } =
    [
        Of("a repeated transaction is executed again", "Ledger/Execution.cs",
            "recent?.TryAdd(transfer) ??", "(recent?.TryAdd(transfer) | true) ??"),
        Of("a checkpoint omits the executed transactions", "Ledger/LedgerBook.cs", "        Recent = _recent.OldestFirst,\n", ""),
        Of("only the last two transactions are remembered", "Ledger/RecentTransfers.cs",
            "Math.Max(0, _added - _capacity)", "Math.Max(0, _added - 2)"),
    ];

    private static Mutant Of(string name, string file, string find, string replace) =>
        new(name, "engine/Protocol/Node", new Edit(file, find, replace));
}
