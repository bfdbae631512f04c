using Aurigraph.Capacity.Orders;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Planning;

/// <summary>Lists the layouts that an experienced engineer would draw: an odd number of validators unless organisations dictate
/// otherwise, sites that are alike, and no more archives than needed. Each entry of <c>deployment.containers</c> is a site of its
/// role, and keeps at least one container.</summary>
/// <param name="space">The scenario and the rules.</param>
internal sealed class RegularLayouts(DesignSpace space)
{
    private ExperimentDefinition Scenario => space.Now.Experiment;

    /// <summary>Every allowed placement with every profile of settings.</summary>
    /// <param name="usesReleases">Whether the layouts give up archives and checks of signatures, if the rules allow it.</param>
    public IEnumerable<DesignLayout> All(bool usesReleases)
    {
        IReadOnlyList<DesignLayout> profiles = SettingsProfiles.Of(space, usesReleases);
        return from placement in Placements()
               from profile in profiles
               select profile with { From = Settings.All(placement, profile.From) };
    }

    /// <summary>The numbers of nodes and the sharing of machines that the rules allow.</summary>
    public IEnumerable<Change> Placements()
    {
        IEnumerable<Change> counted =
            from validators in Validators()
            from business in Business(ContainersOf(validators(space.Now), NodeRole.Validator))
            let fewest = Archives().Select(slim => Settings.All(validators, business, slim)).FirstOrDefault(IsAllowed)
            where fewest is not null
            select fewest;
        return from nodes in counted.DistinctBy(nodes => space.NameOf(space.Held(nodes)))
               from sharing in Sharings(space.Held(nodes))
               let placement = Settings.All(nodes, design => design with { Sharing = sharing })
               where sharing == Sharing.None || space.Intolerance(Placement.Of(space.Held(placement), space).Experiment) is null
               select placement;
    }

    /// <summary>Why even a layout that is shaped for it tolerates too little, as a clause; null if it tolerates enough.</summary>
    public string? Intolerance()
    {
        Change validators = Validators().FirstOrDefault(design => design);
        return space.Intolerance(space.Held(Settings.All(validators, Spread(NodeRole.Business, count: 4, nodes: 1))).Experiment);
    }

    private static int ContainersOf(Design design, NodeRole role) => design.Experiment.Deployment.Containers.Count(c => c.Role == role);

    /// <summary>Spreads containers evenly over the sites of a role.</summary>
    private static Change Spread(NodeRole role, int count, int nodes) => design =>
    {
        int[] sites = [.. design.Entries.Index().Where(entry => entry.Item.Role == role).Select(entry => entry.Index)];
        return design.Shaped(entry => Array.IndexOf(sites, entry) is >= 0 and int site
            ? (Math.Max(1, (count + sites.Length - 1 - site) / sites.Length), nodes)
            : (design.Counts[entry], design.Entry(entry).Nodes.Count));
    };

    private bool IsAllowed(Change change) => space.Allows(space.Held(change).Experiment);

    private int SitesOf(NodeRole role) => space.Now.Entries.Count(entry => entry.Role == role);

    /// <summary>One node in each container. A design that must tolerate as many lost nodes as a dense scenario may be dense too.</summary>
    private int[] Densities(NodeRole role)
    {
        int densest = space.Now.Entries.Where(entry => entry.Role == role).Select(entry => entry.Nodes.Count).DefaultIfEmpty(1).Max();
        return densest == 1 || space.Rules.Survive is not null ? [1] : [.. new[] { 1, Math.Min(3, densest), densest }.Distinct()];
    }

    private IEnumerable<Change> Validators()
    {
        const NodeRole Role = NodeRole.Validator;
        int sites = SitesOf(Role), stated = Scenario.Deployment.Nodes(Role).Count();
        bool hasOrganisations = space.Now.Entries.Where(entry => entry.Role == Role).DistinctBy(entry => entry.Organisation).Count() > 1;
        // An even number of sites cannot be alike and have an odd total. Organisations keep equal votes, and other sites give way.
        bool IsRegular(int count, int nodes) => sites % 2 == 1 ? count % sites == 0 && count * nodes % 2 == 1
            : hasOrganisations ? count % sites == 0 : count * nodes % 2 == 1;
        IEnumerable<Change> Counts(int nodes) => Enumerable.Range(sites, stated + (2 * SearchConstants.ValidatorCounts * sites))
            .Where(count => IsRegular(count, nodes)).Select(count => Spread(Role, count, nodes))
            .Where(change => space.HasQuorums(space.Held(change).Experiment))
            .Take(nodes > 1 ? 1 : Math.Max(2, SearchConstants.ValidatorCounts / sites));
        return Densities(Role).SelectMany(Counts).Concat(Dictated());
    }

    /// <summary>The validators that organisations keep, as they are stated and in a container each.</summary>
    private Change[] Dictated() =>
        !space.Rules.Kept.Contains(Safeguard.Validators) || space.Now.Entries.All(entry => (entry.Organisation ?? entry.Region) is null)
            ? []
            :
            [
                design => design.Shaped(NodeRole.Validator, stated => (stated.Count * stated.Nodes, 1)),
                design => design,
            ];

    /// <summary>The same number in each site, or one for each validator.</summary>
    private IEnumerable<Change> Business(int validators)
    {
        const NodeRole Role = NodeRole.Business;
        int sites = SitesOf(Role), stated = ContainersOf(space.Now, Role);
        int most = Scenario.Workload.SubmitTo == Role ? SearchConstants.AdmittingCounts[^1] : 2;
        IEnumerable<int> alike = SearchConstants.AdmittingCounts.Select(each => each * sites).Where(all => all <= Math.Max(most, sites));
        // Without a stated loss, a design keeps an admitting node for each validator that the scenario may lose.
        IEnumerable<int> counts = alike.Append(validators).Concat(stated > most ? [stated] : []);
        IEnumerable<Change> even = from nodes in Densities(Role) from count in counts select Spread(Role, count, nodes);
        // A second node beside each validator has its own thread and connections, and needs no further machine.
        return even.Append(Spread(Role, validators, nodes: 2));
    }

    /// <summary>Slim nodes add no capacity, so the first of these that is allowed is taken.</summary>
    private Change[] Archives() =>
    [
        Spread(NodeRole.Slim, count: 1, nodes: 1), Spread(NodeRole.Slim, count: 2, nodes: 1),
        Spread(NodeRole.Slim, ContainersOf(space.Now, NodeRole.Slim), nodes: 1), design => design,
    ];

    /// <summary>Validators share machines with business nodes only if each of them in such a site does.</summary>
    private IEnumerable<Sharing> Sharings(Design design)
    {
        yield return Sharing.None;
        Container[] unplaced = [.. design.Experiment.Deployment.Containers.Where(c => c.Host is null)];
        if (space.Rules.Machines is null || unplaced.All(c => c.Role == NodeRole.Validator))
            yield break;
        bool Has(NodeRole role) => unplaced.Any(c => c.Role == role);
        bool pairsUp = unplaced.GroupBy(c => (c.Organisation, c.Region, c.Zone)).All(site =>
            site.Count(c => c.Role == NodeRole.Business) is var business
            && (business == 0 || business == site.Count(c => c.Role == NodeRole.Validator)));
        if (pairsUp && Has(NodeRole.Business))
            yield return Sharing.ValidatorAndBusiness;
        if (pairsUp && Has(NodeRole.Slim))
            yield return Sharing.All;
        if (Has(NodeRole.Business) && Has(NodeRole.Slim))
            yield return Sharing.BusinessAndSlim;
    }
}
