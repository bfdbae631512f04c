namespace Aurigraph.Fuzzing.Drawing;

/// <summary>Draws series of kills, power cuts, restores, failing disks and wrong dates for a scenario in full detail. The worst bugs of a
/// store need two faults in a row on one node, such as a failed sync and then a power cut, and single random faults seldom come that way.
/// All these faults end, and none destroys durable data.</summary>
/// <param name="swarm">Draws the choices.</param>
/// <param name="outline">The nodes and the length of the load.</param>
internal sealed class DrawnDiskFaults(Swarm swarm, Outline outline)
{
    private const string Name = "disk faults";

    /// <summary>Draws entries of <c>faults</c>; none unless the outline asks for them.</summary>
    public IEnumerable<string> Draw()
    {
        List<string> faults = [];
        for (int series = outline.HasDiskFaults ? swarm.Pick(Name, 1, 2, 3) : 0; series > 0; series--)
        {
            string[] nodes = Targets();
            int at = swarm.Chance(Name, 0.1) ? 1 : 100 + swarm.Below(Name, outline.LoadMs * 2 / 3);
            for (int left = swarm.Pick(Name, 2, 3, 4, 6); left > 0 && at < outline.LoadMs - 100; left--)
            {
                (int length, Func<string, string[]> blow) = Blow(at, isLast: left == 1);
                faults.AddRange(nodes.SelectMany(blow));
                at += length + swarm.Pick(Name, 1, 5, 30, 100);
            }
        }
        // Only an archive that has filled some segments can lose them to a wrong date.
        if (outline.IsFull && outline.Slim.Nodes > 0 && swarm.Chance("late date", 0.8))
            faults.Add($"{{ at: {outline.LoadMs - 600}ms, clock: slim-1, ahead: 31d, for: 500ms }}");
        return [.. faults, .. CutsWhileWriting()];
    }

    /// <summary>One validator after the other loses power, when writes have piled up before its hanging disk.</summary>
    private IEnumerable<string> CutsWhileWriting()
    {
        const int Hang = 100;
        const int Pause = 130;
        for (int turn = 0, at = 400; outline.HasCutsWhileWriting && at < outline.LoadMs - Hang; turn++, at += Pause)
        {
            string node = $"validator-{1 + (turn % outline.Validators.Nodes)}";
            yield return $"{{ at: {at}ms, stall: {node}, for: {Hang}ms }}";
            yield return $"{{ at: {at + Hang - 1}ms, crash: {node}, restartAfter: 1ms, disk: unsynced }}";
        }
    }

    /// <summary>One node, or all of them.</summary>
    private string[] Targets()
    {
        string[] nodes =
        [
            .. Enumerable.Range(1, outline.Validators.Nodes).Select(n => $"validator-{n}"), "business-1",
            .. Enumerable.Range(1, Math.Min(2, outline.Slim.Nodes)).Select(n => $"slim-{n}"),
        ];
        return swarm.Chance(Name, 0.2) ? nodes : [outline.Slim.Nodes > 0 && swarm.Chance(Name, 0.5) ? "slim-1" : swarm.Pick(Name, nodes)];
    }

    /// <summary>The next fault of a series, and its length in milliseconds. Only a power cut shows what was not durable, so a series ends
    /// with one.</summary>
    private (int Length, Func<string, string[]> For) Blow(int at, bool isLast)
    {
        string kind = isLast ? "unsynced"
            : swarm.Pick(Name, "unsynced", "unsynced", "torn", "torn", "restored", "syncs", "syncs", "writes", "ahead", "behind");
        if (kind is "ahead" or "behind")
        {
            string error = swarm.Pick(Name, "2s", "1d", "31d");
            int lasts = swarm.Pick(Name, 50, 300, 1_000);
            return (0, node => [$"{{ at: {at}ms, clock: {node}, {kind}: {error}, for: {lasts}ms }}"]);
        }
        int down = swarm.Pick(Name, 1, 1, 5, 30);
        int length = swarm.Pick(Name, 30, 80);
        if (kind is "syncs" or "writes")
        {
            // A node that restarts meanwhile meets the errors in its start.
            bool restarts = swarm.Chance(Name, 0.3);
            return (length, node =>
            [
                $"{{ at: {at}ms, diskError: {node}, requests: {kind}, for: {length}ms }}",
                .. restarts ? [$"{{ at: {at + 1}ms, crash: {node}, restartAfter: 1ms, disk: torn }}"] : (string[])[],
            ]);
        }
        // Writes take a small part of the time. With a hanging disk, a crash meets some.
        int hang = at > 1 && swarm.Chance(Name, 0.8) ? length : 0;
        int crashes = swarm.Pick(Name, 1, 1, 2);
        return (hang + (down * crashes * crashes), node =>
        [
            .. hang > 0 ? [$"{{ at: {at}ms, stall: {node}, for: {hang}ms }}"] : (string[])[],
            $"{{ at: {at + Math.Max(0, hang - 1)}ms, crash: {node}, restartAfter: {down}ms, crashes: {crashes}, disk: {kind} }}",
        ]);
    }
}
