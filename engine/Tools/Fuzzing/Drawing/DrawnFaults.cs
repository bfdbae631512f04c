using Aurigraph.Units;

namespace Aurigraph.Fuzzing.Drawing;

/// <summary>Draws faults that a network must survive.</summary>
/// <param name="swarm">Receives the keys.</param>
/// <param name="outline">The nodes and the length of the load.</param>
internal sealed class DrawnFaults(Swarm swarm, Outline outline)
{
    private static readonly string[] Kinds =
    [
        "crash", "partition", "isolate", "slow", "pause", "stall", "diskError", "clock", "memory", "link", "reset", "duplicate", "transfer",
    ];

    private int Validators => outline.Validators.Nodes;

    /// <summary>Draws the entries of <c>faults</c>.</summary>
    public void DrawPlanned()
    {
        List<string> faults = outline.Has(Feature.Straggler) ? [Straggler()] : outline.Has(Feature.Calm) ? [] :
        [
            .. new DrawnProcedures(swarm, outline).Draw(), .. Storm(), .. Outage(), .. Lag(), .. Flapping(),
            .. new DrawnDiskFaults(swarm, outline).Draw(), .. LongCut(), .. DrawnArchiveOutage.Faults(swarm, outline),
        ];
        swarm.Keys.Set("faults", faults);
    }

    /// <summary>Draws <c>chaos</c>, and the keys that depend on its kinds.</summary>
    public void DrawChaos()
    {
        bool isBeyond = outline.Has(Feature.Storm) || outline.Has(Feature.Outage) || outline.IsLive || outline.Has(Feature.Sequencer);
        string[] allowed = [.. Kinds.Except(Unfit(isBeyond), StringComparer.Ordinal)];
        string[] some = [.. allowed.Where(kind => swarm.Chance($"kind {kind}", 0.5))];
        string[] kinds = some.Length > 0 ? some : allowed;
        swarm.Keys.Set("chaos.kinds", kinds);
        swarm.Keys.Set("chaos.beyond", isBeyond);
        if (outline.IsFullSize)
            swarm.Always("chaos.every", outline.IsLive ? "1s" : "200ms", "1s", "3s");
        else
            swarm.Always("chaos.every", "50ms", "100ms", "200ms", "400ms");
        swarm.Always("chaos.longest", "100ms", "300ms", "1s", "2s");
        // A drawn crash may be a power failure, which loses what was not synced.
        if (!kinds.Contains("crash", StringComparer.Ordinal) && !outline.NeedsSyncs && swarm.Chance("no syncs", 0.1))
            swarm.Always("storage.sync", "none");
    }

    private IEnumerable<string> Unfit(bool isBeyond) =>
    [
        // Without a budget, these could destroy data, break leases or keep a quorum down.
        .. isBeyond ? ["crash", "clock", "memory"] : Array.Empty<string>(),

        // The budget expects that this fault hits one validator, and that the load leaves half of the free memory.
        .. outline.IsFullSize || outline.Validators.NodesEach > 1 ? ["memory"] : Array.Empty<string>(),
        .. outline.IsLive ? ["slow", "duplicate"] : Array.Empty<string>(),
        .. outline.Has(Feature.Sequencer) ? ["diskError"] : Array.Empty<string>(),
    ];

    /// <summary>Faults that may hit a quorum. All of them end and none destroys durable data, so the network must still recover.</summary>
    private IEnumerable<string> Storm()
    {
        const string Name = "gust";
        for (int count = outline.Has(Feature.Storm) ? swarm.Pick(Name, 2, 3, 6) : 0; count > 0; count--)
        {
            int at = 100 + swarm.Below(Name, outline.LoadMs - 400);
            if (swarm.Chance(Name, 0.4))
            {
                yield return $"{{ at: {at}ms, isolate: leader, for: {outline.TimeoutMs * swarm.Pick(Name, 1, 2, 4)}ms }}";
                continue;
            }
            double share = swarm.Pick(Name, 0.3, 0.6, 1);
            IEnumerable<string> nodes = outline.NodesOf("validator").Append("business-1");
            foreach (string node in nodes.Where(_ => swarm.Chance(Name, share)))
            {
                // With a hanging disk, the crash loses more writes.
                if (swarm.Chance(Name, 0.3))
                    yield return $"{{ at: {at - 80}ms, stall: {node}, for: {swarm.Pick(Name, 80, 250)}ms }}";
                yield return $"{{ at: {at}ms, crash: {node}, restartAfter: {swarm.Pick(Name, 1, 10, 60)}ms, " +
                    $"crashes: {swarm.Pick(Name, 1, 1, 2)}, disk: {swarm.Pick(Name, "kept", "torn")} }}";
            }
        }
    }

    /// <summary>The quorum is gone for a long time. Then just enough validators return, and the others only much later, so that commits
    /// must resume without them.</summary>
    private IEnumerable<string> Outage()
    {
        const string Name = "outage";
        if (!outline.Has(Feature.Outage))
            yield break;
        int at = 100 + swarm.Below(Name, outline.LoadMs / 2);
        int length = outline.TimeoutMs * swarm.Pick(Name, 10, 100);
        int spared = Validators - (outline.Has(Feature.Supermajority) ? QuorumRule.Supermajority : QuorumRule.Majority).Size(Validators);
        int first = swarm.Below(Name, Validators);
        // One validator may leave earlier, and so miss entries that the others commit.
        int lead = swarm.Chance(Name, 0.6) ? outline.LoadMs / 3 : 0;
        string origins = string.Join(", ", outline.NodesOf("business"));
        for (int down = 0; down <= spared; down++)
        {
            (int from, int away) = down == 0 ? (at, lead + length) : (at + lead, length + (100 * outline.TimeoutMs));
            string node = $"validator-{1 + ((first + down) % Validators)}";
            yield return $"{{ at: {from}ms, crash: {node}, restartAfter: {away}ms }}";
            // The others commit batches meanwhile, but their credits for them never arrive.
            if (down > 0 && lead > 0)
                yield return $"{{ at: {at + (lead / 2)}ms, partition: [[{node}], [{origins}]], for: {lead}ms }}";
        }
    }

    /// <summary>One node misses most of the load, so that it comes back to a backlog of many windows.</summary>
    private IEnumerable<string> Lag()
    {
        const string Name = "lag";
        if (!outline.Has(Feature.Lag))
            return [];
        string observer = outline.Slim.Nodes > 0 ? "slim-1" : "business-1";
        string node = swarm.Pick(Name, observer, observer, "business-1", $"validator-{Math.Min(2, Validators)}");
        int at = (outline.LoadMs / 10) + swarm.Below(Name, outline.LoadMs / 10);
        int length = outline.LoadMs * swarm.Pick(Name, 5, 7) / 10;
        string fault = swarm.Pick(Name, "pause", "isolate", "stall", "crash", "restart");
        return (outline.Has(Feature.Sequencer) ? "pause" : fault) switch
        {
            "crash" => [$"{{ at: {at}ms, crash: {node}, restartAfter: {length}ms, disk: {DiskAfterLag(node)} }}"],
            "restart" => [$"{{ at: {at}ms, crash: {node} }}", $"{{ at: {at + length}ms, restart: {node} }}"],
            string kind => [$"{{ at: {at}ms, {kind}: {node}, for: {length}ms }}"],
        };
    }

    /// <summary>A validator that lost its disk is added again by a quorum of the others, so it must be the only one that is gone.</summary>
    private string DiskAfterLag(string node)
    {
        bool canBeSpared = !node.StartsWith("validator", StringComparison.Ordinal)
            || (outline.CanSpareValidator && !outline.Has(Feature.Repairs));
        return swarm.Pick("disk after the lag", "kept", "torn", canBeSpared ? "wiped" : "kept");
    }

    /// <summary>A business node is cut off for longer than it may stay ready.</summary>
    private IEnumerable<string> LongCut()
    {
        const string Name = "long cut";
        if (outline.IsFull && swarm.Chance(Name, 0.06))
            yield return $"{{ at: {100 + swarm.Below(Name, outline.LoadMs / 2)}ms, isolate: business-1, for: {swarm.Pick(Name, 4, 9)}s }}";
    }

    /// <summary>Applying the load takes a fifth of a thread. The follower still answers, but needs 20 s for each second of it.</summary>
    private string Straggler()
    {
        swarm.Keys.Set("costs.applyPerTransaction", $"{200_000 / outline.Rate}us");
        return $"{{ at: {(2 * outline.TimeoutMs) + swarm.Below("straggler", 200)}ms, slow: follower, cpu: 0.01, for: 14s }}";
    }

    private IEnumerable<string> Flapping()
    {
        const string Name = "flapping";
        if (!outline.Has(Feature.Flapping))
            yield break;
        int every = outline.TimeoutMs * swarm.Pick(Name, 1, 3);
        yield return $"{{ from: {swarm.Pick(Name, 100, 500)}ms, every: {every}ms, until: {outline.LoadMs}ms, " +
            $"isolate: {swarm.Pick(Name, "validator-1", "business-1")}, for: {every / 2}ms }}";
    }
}
