using System.Globalization;
using Aurigraph.PlantedFaults.Tests.Mutants;

namespace Aurigraph.PlantedFaults.Tests;

/// <summary>Reads and writes the table in tests/PlantedFaults/README.md. The tests check it, or rewrite it when
/// AURIGRAPH_APPROVE=1.</summary>
internal static class FindingTable
{
    private const string Head =
        """
        # Planted faults

        Each row is a known fault of consensus protocols, storage or recovery. The tests in `tests/PlantedFaults` plant it by changing the
        source text, compile the result in memory and run randomised trials against it. Production code has no switches for this. In the
        trials:

        - members crash and lose everything that is not durable
        - messages are lost, repeated and reordered, and disks lag
        - members join and leave, logs are compacted, and snapshots are restored
        - leadership is transferred, and reads are answered

        The safety checkers that watch every run must find the fault, and must find nothing in the unchanged code. The column "with seed"
        has the first seed, counted from 1, that showed the fault. The tests try that seed first, and all others when it no longer shows the
        fault.

        For faults in `engine/Protocol/Consensus`, the trial is [`fuzz --core`](../../docs/guide/faults.md#fuzzing). For all others,
        the last column says whether 500 seeds of `fuzz` find the fault in the whole simulated network. It is empty if the present draws
        have not been tried; `AURIGRAPH_FUZZ_FAULTS=500` tries them. Faults at the end of the table have no other trial.
        For each of them, the folder `Scenarios` has a scenario that shows it, and the tests replay that.

        We chose these faults ourselves. [Mutants that a tool makes](mutants.md) are a fairer measure of `fuzz`.

        "The node's own invariant" means that a node detected the fault and stopped before any other node could see its effect.

        | planted in | fault | found by | with seed | found by `fuzz` |
        | --- | --- | --- | --- | --- |

        """;

    private static readonly Lock Access = new();

    private static string File { get; } = Path.Combine(RepositoryFolder.Root, "tests", "PlantedFaults", "README.md");

    /// <summary>Returns the row of a mutant; null when there is none.</summary>
    public static Row? Row(Mutant mutant) => Rows().GetValueOrDefault(mutant.Name);

    /// <summary>The mutants in the table, in order.</summary>
    public static IReadOnlyList<string> Names() => [.. Cells().Select(c => c[2])];

    /// <summary>Writes a changed row into the table.</summary>
    /// <param name="mutant">The mutant.</param>
    /// <param name="change">Returns the new row. Its argument is the current one; null when there is none.</param>
    public static void Approve(Mutant mutant, Func<Row?, Row> change)
    {
        lock (Access)
        {
            Dictionary<string, Row> rows = Rows();
            rows[mutant.Name] = change(rows.GetValueOrDefault(mutant.Name));
            string body = string.Concat(FaultHunt.All.Where(m => rows.ContainsKey(m.Name)).Select(m => Line(m, rows[m.Name])));
            System.IO.File.WriteAllText(File, Head.ReplaceLineEndings("\n") + body);
        }
    }

    private static string Line(Mutant mutant, Row row) =>
        $"| {mutant.Project} | {mutant.Name} | {row.Property} | {row.Seed?.ToString(CultureInfo.InvariantCulture)} | {row.Fuzz} |\n";

    private static Dictionary<string, Row> Rows() => Cells().ToDictionary(c => c[2],
        c => new Row(c[3], c[4].Length == 0 ? null : ulong.Parse(c[4], CultureInfo.InvariantCulture), c[5]), StringComparer.Ordinal);

    private static IEnumerable<string[]> Cells() => System.IO.File.ReadAllLines(File)
        .Where(l => l.StartsWith("| engine/", StringComparison.Ordinal))
        .Select(l => l.Split('|', StringSplitOptions.TrimEntries));
}
