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
        for (int series = outline.Has(Feature.DiskFaults) ? swarm.Pick(Name, 1, 2, 3) : 0; series > 0; series--)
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
        return [.. faults, .. CutsWhileWriting(), .. WrongDates()];
    }

    /// <summary>The date is wrong until somebody sets it, or from some moment on. Archives depend on it most.</summary>
    private IEnumerable<string> WrongDates()
    {
        const string Dates = "wrong dates";
        if (!outline.Has(Feature.WrongDates))
            return [];
        int change = (outline.LoadMs / 5) + swarm.Below(Dates, outline.LoadMs / 2);
        (int at, int length) = swarm.Chance(Dates, 0.5) ? (1, change) : (change, outline.LoadMs - change);
        string error = $"{swarm.Pick(Dates, "ahead", "behind")}: {swarm.Pick(Dates, "2s", "1d", "31d", "400d")}";
        string[] nodes = [.. outline.NodesOf("slim").Take(2), swarm.Pick(Dates, "business-1", "validator-1")];
        return nodes.Select(node => $"{{ at: {at}ms, clock: {node}, {error}, for: {length}ms }}");
    }

    /// <summary>One validator after the other loses power, when writes have piled up before its hanging disk.</summary>
    private IEnumerable<string> CutsWhileWriting()
    {
        const int Hang = 100;
        const int Pause = 130;
        for (int turn = 0, at = 400; outline.Has(Feature.CutsWhileWriting) && at < outline.LoadMs - Hang; turn++, at += Pause)
        {
            string node = $"validator-{1 + (turn % outline.Validators.Nodes)}";
            yield return $"{{ at: {at}ms, stall: {node}, for: {Hang}ms }}";
            yield return $"{{ at: {at + Hang - 1}ms, crash: {node}, restartAfter: 1ms, disk: unsynced }}";
        }
    }

    /// <summary>One node, or all of them.</summary>
    private string[] Targets()
    {
        string[] nodes = [.. outline.NodesOf("validator"), "business-1", .. outline.NodesOf("slim").Take(2)];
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
