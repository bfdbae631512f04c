using Aurigraph.Experiment.Faults;

namespace Aurigraph.Fuzzing.Drawing;

/// <summary>Draws what an operator does by the manual: founds a network, upgrades it, changes its members, and repairs data
/// folders.</summary>
/// <param name="swarm">Draws the choices.</param>
/// <param name="outline">The nodes and the length of the load.</param>
internal sealed class DrawnProcedures(Swarm swarm, Outline outline)
{
    private static readonly string[] Roles = ["validator", "business", "slim"];

    /// <summary>Draws entries of <c>faults</c>.</summary>
    public IEnumerable<string> Draw() => [.. FirstStarts(), .. Members(), .. Upgrade(), .. Repairs(), .. WrongProgram()];

    /// <summary>The containers of a new network come up role by role, and the validators may be restarted meanwhile. Nodes that admit no
    /// transactions may not come until the run closes.</summary>
    private IEnumerable<string> FirstStarts()
    {
        const string Name = "first starts";
        // A straggler must be the only fault, and the sequencer survives no restart.
        if (!outline.Has(Feature.Founding) || outline.Has(Feature.Straggler) || outline.Has(Feature.Sequencer))
            yield break;
        int founded = 3 * outline.TimeoutMs;
        foreach (string role in Roles)
        {
            if (!swarm.Chance(Name, 0.7))
                continue;
            int at = founded + swarm.Below(Name, outline.LoadMs / (role == "validator" ? 8 : 4));
            bool comes = role == outline.SubmitTo || swarm.Chance(Name, 0.4);
            foreach (string node in outline.NodesOf(role))
            {
                yield return role == "validator" ? $"{{ at: {at}ms, crash: {node}, restartAfter: 1ms }}" : $"{{ at: 0s, crash: {node} }}";
                if (role != "validator" && comes)
                    yield return $"{{ at: {at}ms, restart: {node} }}";
            }
        }
    }

    private IEnumerable<string> Members()
    {
        if (!outline.Has(Feature.MemberChanges))
            yield break;
        int validators = outline.Validators.Nodes;
        bool leaves = validators > 4 && !outline.Has(Feature.Supermajority) && swarm.Chance("leave", 0.7);
        if (!leaves || swarm.Chance("join", 0.4))
            yield return $"{{ at: {100 + swarm.Below("join", 1_500)}ms, join: validator-{validators} }}";
        if (!leaves)
            yield break;
        string leaving = swarm.Pick("leave", "leader", "validator-1", "validator-2");
        yield return $"{{ at: {100 + swarm.Below("leave", 1_500)}ms, leave: {leaving} }}";
    }

    /// <summary>The whole network was stopped for an upgrade. Some of its nodes start late, and others restart meanwhile.</summary>
    private IEnumerable<string> Upgrade()
    {
        const string Name = "upgrade";
        if (!outline.Has(Feature.OlderVersion))
            yield break;
        List<string> nodes = [.. Roles.SelectMany(outline.NodesOf)];
        int step = Math.Max(1, outline.LoadMs / swarm.Pick(Name, 2, 4) / nodes.Count);
        for (int at = 1 + swarm.Below(Name, step); nodes.Count > 0; at += step)
        {
            string node = swarm.Pick(Name, [.. nodes]);
            nodes.Remove(node);
            if (swarm.Chance(Name, 0.5))
            {
                yield return $"{{ at: {at}ms, crash: {node}, restartAfter: {swarm.Pick(Name, 1, 10, 30)}ms }}";
                continue;
            }
            yield return $"{{ at: 0s, crash: {node} }}";
            yield return $"{{ at: {at}ms, restart: {node} }}";
        }
    }

    /// <summary>At most one validator loses its data, as the manual demands.</summary>
    private IEnumerable<string> Repairs()
    {
        const string Name = "repairs";
        bool canSpareValidator = outline.CanSpareValidator;
        FolderPart[] parts = [.. Enum.GetValues<FolderPart>().Where(part => part != FolderPart.Results)
            .Where(part => outline.Slim.Nodes > 0 || !IsOfArchive(part))];
        for (int left = outline.Has(Feature.Repairs) ? swarm.Pick(Name, 2, 4, 6) : 0; left > 0; left--)
        {
            // Archives have the most files, and the only data that no validator can give back.
            FolderPart part = outline.Slim.Nodes > 0 && swarm.Chance(Name, 0.3)
                ? swarm.Pick(Name, FolderPart.Segment, FolderPart.Catalog) : swarm.Pick(Name, parts);
            bool costsFolder = part is FolderPart.Log or FolderPart.State or FolderPart.Identity;
            bool sparesValidators = part is FolderPart.Outdated or FolderPart.Foreign || (costsFolder && !canSpareValidator);
            string[] roles = IsOfArchive(part) ? ["slim"] : Roles[(sparesValidators ? 1 : 0)..];
            string role = swarm.Pick(Name, [.. roles.Where(some => outline.NodesOf(some).Length > 0)]);
            string node = swarm.Pick(Name, [.. outline.NodesOf(role).Take(3)]);
            canSpareValidator &= !(costsFolder && role == "validator");
            int at = (outline.LoadMs / 4) + swarm.Below(Name, outline.LoadMs * 7 / 10);
            // The older copy is taken at an earlier stop.
            if (part == FolderPart.Outdated)
                yield return $"{{ at: {50 + swarm.Below(Name, at - 100)}ms, crash: {node}, restartAfter: 1ms }}";
            yield return $"{{ at: {at}ms, crash: {node}, restartAfter: {swarm.Pick(Name, 1, 30, 200)}ms, " +
                $"disk: {swarm.Pick(Name, "kept", "unsynced")}, repair: {part.ToString().ToLowerInvariant()} }}";
        }
    }

    /// <summary>A node gets a build of the application with changed rules, but with the same version.</summary>
    private IEnumerable<string> WrongProgram()
    {
        const string Name = "wrong program";
        if (!outline.Has(Feature.Repairs) || !outline.Has(Feature.OwnApplication))
            yield break;
        yield return $"{{ at: {100 + swarm.Below(Name, outline.LoadMs / 2)}ms, crash: {outline.NodesOf("business")[^1]}, " +
            "restartAfter: 1ms, repair: results }";
    }

    private static bool IsOfArchive(FolderPart part) => part is FolderPart.Segment or FolderPart.Catalog or FolderPart.Start;
}
