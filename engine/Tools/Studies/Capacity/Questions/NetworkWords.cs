using Aurigraph.Consensus;
using Aurigraph.Experiment;
using Aurigraph.NetworkModels;
using Aurigraph.Runs;
using Aurigraph.Scenarios;
using Aurigraph.Studies.Planning;
using Aurigraph.Units;

namespace Aurigraph.Studies.Capacity.Questions;

/// <summary>The overrides that give a scenario another network, or another number of regions. Pure.</summary>
internal static class NetworkWords
{
    /// <summary>The most regions that a network of the catalog has.</summary>
    public const int RegionsMax = 5;

    /// <summary>The keys of a network that describe its long distances, or are sized for them.</summary>
    private static readonly string[] OfDistance = ["regions", "links", "window", "peerBuffer"];

    private static readonly string[] OpenTimers =
        ["consensus.electionTimeout=auto", "consensus.heartbeat=auto", "consensus.leaseReads=false"];

    /// <summary>A network without links keeps the scenario's links. A network with other regions spreads the containers.</summary>
    /// <exception cref="QuestionException">The containers cannot be spread.</exception>
    public static IEnumerable<string> Network(LoadedScenario scenario, string name)
    {
        string[] named = [$"network={name}"];
        NetworkModel own = scenario.Experiment.Network;
        if (DesignFile.Read(scenario, named).Experiment?.Network is not { } other)
            return named;
        string[] regions = RegionsOf(other);
        List<string> kept = regions.Length == 0 && own.Links.Count > 0 ? [.. OfDistance] : [];
        if (own.Compression is not null && other.Compression is null)
            kept.Add("compression");
        if (own.MessageBatching.MaxDelay > Duration.Zero && other.MessageBatching.MaxDelay == Duration.Zero)
            kept.Add("messageBatching");
        bool isPlaced = regions.Length == 0 || Used(scenario, regions).Length > 1;
        string[] changes = [.. named, .. Copied(scenario.Reading, kept)];
        return isPlaced ? changes : WithTimers(scenario, [.. changes, .. Spread(scenario, regions, least: 2)]);
    }

    /// <summary>Spreads the containers over so many regions: the scenario's if it has enough, or else the catalog's.</summary>
    /// <exception cref="QuestionException">The containers cannot be spread.</exception>
    public static IEnumerable<string> Regions(LoadedScenario scenario, int count)
    {
        string[] own = RegionsOf(scenario.Experiment.Network), used = Used(scenario, own);
        if (Math.Max(1, used.Length) == count)
            return [];
        if (own.Length >= count)
            return WithTimers(scenario, Spread(scenario, [.. used.Union(own).Take(count)], count));
        if (count > RegionsMax)
            throw new QuestionException($"the catalog has distances for only {RegionsMax} regions; ask for regions={RegionsMax}");
        ScenarioReading distant = ScenarioReader.ReadClosed("quickstart", [count > 3 ? "network=wan-5-regions" : "network=wan-3-regions"]);
        return WithTimers(scenario,
            [.. Copied(distant, OfDistance), .. Spread(scenario, [.. RegionsOf(distant.Experiment!.Network).Take(count)], count)]);
    }

    /// <summary>Stated timers were meant for the old places. If the default ones for the new places are longer, they take over.</summary>
    private static List<string> WithTimers(LoadedScenario scenario, List<string> spread)
    {
        ConsensusSettings? Read(string[] more) => DesignFile.Read(scenario, [.. spread, .. more]).Experiment?.Consensus;
        if (Read(OpenTimers) is not { } needed || Read([])?.ElectionTimeoutMin >= needed.ElectionTimeoutMin
            || needed.ElectionTimeoutMin == ConsensusSettings.Default.ElectionTimeoutMin)
            return spread;
        return [.. spread, $"consensus.electionTimeout={needed.ElectionTimeoutMin}", $"consensus.heartbeat={needed.Heartbeat}"];
    }

    private static string[] RegionsOf(NetworkModel network) =>
        [.. network.Links.SelectMany(link => new[] { link.From, link.To }).Where(end => !NodeId.TryParse(end, out _)).Distinct()];

    private static string[] Used(LoadedScenario scenario, string[] regions) =>
        [.. regions.Where(region => scenario.Experiment.Deployment.Containers.Any(container => container.Region == region))];

    private static IEnumerable<string> Copied(ScenarioReading from, IEnumerable<string> keys) =>
        new StatedKeys(from.ResolvedYaml).Entries("network").Where(entry => keys.Contains(entry.Key))
            .Select(entry => $"network.{entry.Key}={entry.Value}");

    /// <summary>Deals each role to the regions in turn. A host goes to one region, with all its containers.</summary>
    private static List<string> Spread(LoadedScenario scenario, string[] regions, int least)
    {
        Deployment deployment = scenario.Experiment.Deployment;
        Dictionary<(bool IsHost, string Id), string> placed = [];
        (bool, string) PlaceOf(Container container) => container.Host is { } host ? (true, host) : (false, container.Id);
        foreach (IGrouping<NodeRole, Container> role in deployment.Containers.GroupBy(c => c.Role).OrderBy(role => role.Key))
        {
            foreach ((int turn, (bool, string) place) in role.Select(PlaceOf).Except([.. placed.Keys]).Index())
                placed[place] = regions[turn % regions.Length];
        }
        if (placed.Values.Distinct().Count() < least)
        {
            throw new QuestionException($"no role has enough containers or hosts for {least} regions; "
                + (deployment.Hosts.Count > 0 ? "add hosts to the scenario" : $"put validators={Math.Max(3, least)} before this word"));
        }
        IEnumerable<string> hosts = deployment.Hosts.Select((host, index) => FormattableString.Invariant(
            $"deployment.hosts[{index}].region={placed.GetValueOrDefault((true, host.Id), regions[0])}"));
        IEnumerable<string> containers = LayoutWords.Rewritten(scenario,
            LayoutWords.Containers(scenario).Select(one => (one.Entry, (string?)$"region={placed[PlaceOf(one.Container)]}")));
        return [.. hosts, .. containers];
    }
}
