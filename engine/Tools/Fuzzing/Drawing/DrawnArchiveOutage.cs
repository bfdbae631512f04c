using Aurigraph.Experiment;

namespace Aurigraph.Fuzzing.Drawing;

/// <summary>Draws an outage of all archives that outlasts the logs of the validators.</summary>
internal static class DrawnArchiveOutage
{
    /// <summary>Free room below which a validator with a small disk keeps nothing for archives.</summary>
    private const long ReserveBytes = 512 << 20;

    private const string Name = "archive outage";

    /// <summary>Draws the faults. The archives may miss even the first entry, and may return during the load, long after it, or
    /// never.</summary>
    public static IEnumerable<string> Faults(Swarm swarm, Outline outline)
    {
        if (!outline.HasArchiveOutage)
            yield break;
        foreach (string node in outline.NodesOf("slim"))
        {
            int at = swarm.Pick(Name, 1, outline.LoadMs / 10, outline.LoadMs / 5);
            int away = swarm.Pick(Name, 0, outline.LoadMs / 2, outline.LoadMs * 7 / 10, 2 * outline.LoadMs, 35_000);
            yield return $"{{ at: {at}ms, crash: {node}{(away > 0 ? $", restartAfter: {away}ms" : "")} }}";
        }
    }

    /// <summary>Sometimes gives validators a disk that is down to its reserve after a part of the load.</summary>
    /// <param name="entry">The entry of their containers.</param>
    /// <param name="outline">The load.</param>
    /// <param name="experiment">The scenario as drawn so far.</param>
    /// <param name="container">One of their containers.</param>
    public static void FitDisk(Swarm entry, Outline outline, ExperimentDefinition experiment, Container container)
    {
        double submitted = outline.Rate * experiment.LoadTime.Seconds * experiment.TransactionBytes;
        if (!outline.HasArchiveOutage || outline.IsFullSize || !entry.Chance(Name, 0.3))
            return;
        double node = DiskFootprint.SegmentBytes + DiskFootprint.State(experiment, container, experiment.Workload.Accounts.Existing)
            + (submitted * entry.Pick(Name, 0.1, 0.4));
        entry.Keys.Set("disk.size", $"{ReserveBytes + ((long)node * container.Nodes.Count)}B");
    }
}
