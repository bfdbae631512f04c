using Aurigraph.Units;

namespace Aurigraph.Scenarios.Drafts;

/// <summary>What a user needs of a new network. It becomes a scenario that runs, and from which <c>plan</c> finds the hardware.</summary>
/// <param name="Choices">The containers, load and network, as far as the user has stated them.</param>
public sealed record Needs(DraftChoices Choices)
{
    private const int QuorumMin = 3;
    /// <summary>The limit of the <see cref="Percentile"/> of finality; null for one that suits the network.</summary>
    public Duration? Finality { get; init; }

    /// <summary>The percentile that <see cref="Finality"/> limits, as a threshold names it: p50, p90, p95, p99 or p999.</summary>
    public string Percentile { get; init; } = ScenarioDraft.UsualPercentile;

    /// <summary>The number of organisations; at least 1. Several have a zone each, unless zones are stated.</summary>
    public int Organisations { get; init; } = 1;

    /// <summary>The number of regions, from 1 to 5; null for all that the network has.</summary>
    public int? Regions { get; init; }

    /// <summary>The number of zones in each region; at least 1, or null.</summary>
    public int? Zones { get; init; }

    /// <summary>The number of servers at hand, whose size the choices give; null if machines are to be bought.</summary>
    public int? Servers { get; init; }

    /// <summary>The number of accounts; null for the default.</summary>
    public long? Accounts { get; init; }

    /// <summary>The values that transactions replace; null if they change only the balances of accounts.</summary>
    public StoredValues? Values { get; init; }

    /// <summary>The size of a transaction without its signature, from 128 B to 40 KB; null for 250 B, or what its value needs.</summary>
    public ByteCount? TransactionSize { get; init; }

    /// <summary>The CPU time of the contract in each transaction, up to a second; null for plain transfers.</summary>
    public Duration? Contract { get; init; }

    /// <summary>The queries for each transaction; null for none.</summary>
    public double? Queries { get; init; }

    /// <summary>How long archives keep transactions; null for no archive.</summary>
    public Duration? Retention { get; init; }

    /// <summary>The value of <c>workload.client.protocol</c>; null for batches.</summary>
    public string? Clients { get; init; }

    /// <summary>The value of <c>crypto.scheme</c>; null for the default.</summary>
    public string? Signatures { get; init; }

    /// <summary>Why the needs do not go together, with the remedy; null if they do.</summary>
    public string? Contradiction()
    {
        int regions = Math.Max(1, RegionNames().Count);
        if (Regions > regions)
            return $"the network {Network} has {Counted.Of(regions, "region")}; lower --regions, or leave --network out";
        return Servers < Math.Max(Organisations, regions * (Zones ?? 1))
            ? "each organisation, region and zone needs a server; raise --servers" : null;
    }

    /// <summary>The scenario.</summary>
    public ScenarioDraft Draft()
    {
        List<string> regions = RegionNames();
        int sites = Servers ?? Math.Max(Organisations, Math.Max(1, regions.Count) * (Zones ?? 1));
        bool isDistant = regions.Count > 1, isPlain = sites == 1 && Servers is null;
        (NodeRole Role, int Count)[] roles =
        [
            (NodeRole.Validator, Choices.Validators ?? (isPlain ? 4 : Math.Max(QuorumMin, sites))),
            (NodeRole.Business, Choices.Business ?? (isPlain ? 2 : sites)),
            (NodeRole.Slim, Retention is null ? 0 : Math.Min(2, Servers ?? 2)),
        ];
        ContainerDraft[] containers =
        [
            .. from role in roles
               from site in Enumerable.Range(0, Math.Min(sites, role.Count))
               let weights = roles.Sum(other => Share(other.Count, site, sites) * WeightOf(other.Role))
               let sharers = roles.Sum(other => Share(other.Count, site, sites))
               select Container(role.Role, Share(role.Count, site, sites), weights, sharers) with { Keys = KeysOf(site, regions) },
        ];
        return new ScenarioDraft(Choices.Name, containers, Choices.Rate ?? 1_000)
        {
            Network = Network,
            Hosts = [.. Enumerable.Range(1, Servers ?? 0).Select(Host)],
            Settings = Signatures is null ? "" : $"crypto: {{ scheme: {Signatures} }}\n",
            WarmupSeconds = isDistant ? 8 : 2,
            Finality = Finality ?? Duration.FromMilliseconds(isDistant ? 1_000 : 200),
            Percentile = Percentile,
            Accounts = Accounts,
            Values = Values,
            TransactionSize = TransactionSize,
            Contract = Contract,
            Queries = Queries,
            Retention = Retention,
            Clients = Clients,
            PlanOptions = (Servers is null ? "--machines aws" : "--fix deployment.hosts") + Survived(regions.Count, sites),
            IsHardwareOpen = Servers is null && Choices is { Cores: null, Memory: null },
        };
    }

    private string Network => Choices.Network ?? Regions switch
    {
        > 3 => "wan-5-regions",
        > 1 => "wan-3-regions",
        _ => "lan-10g",
    };

    private double Cores => Choices.Cores ?? 2;

    private ByteCount Memory => Choices.Memory ?? new ByteCount(2_000_000_000);

    /// <summary>How many of some containers a site gets when they are dealt in turn.</summary>
    private static int Share(int count, int site, int sites) => (count + sites - 1 - site) / sites;

    /// <summary>Checking signatures is most of the work.</summary>
    private static double WeightOf(NodeRole role) => role == NodeRole.Business ? 4 : 1;

    private List<string> RegionNames()
    {
        IEnumerable<string> linked = ScenarioReader.ReadClosed("quickstart", [$"network={Network}"]).Experiment!.Network.Links
            .SelectMany(link => new[] { link.From, link.To });
        return [.. linked.Distinct().Take(Regions ?? int.MaxValue)];
    }

    /// <summary>A container with a part of a server. It shares the cores by weight, and four fifths of the memory evenly.</summary>
    private ContainerDraft Container(NodeRole role, int count, double weights, int sharers) => Servers is null
        ? new(role, count, Cores, Memory)
        : new(role, count, Math.Max(1, Math.Floor(Cores * WeightOf(role) / weights)),
            new ByteCount((long)(0.8 * Memory.Bytes / sharers / 1e6) * 1_000_000));

    private string Host(int number) => FormattableString.Invariant(
        $"{{ id: server-{number}, cores: {Math.Ceiling(Cores)}, memory: {ContainerDraft.Size(Memory.Bytes)} }}");

    private string KeysOf(int site, List<string> regions)
    {
        string? region = regions.Count > 0 ? regions[site % regions.Count] : null;
        int zone = 1 + (site / Math.Max(1, regions.Count) % (Zones ?? int.MaxValue));
        return (Servers is null ? "" : $", host: server-{site + 1}")
            + (Organisations > 1 ? $", organisation: org-{1 + (site % Organisations)}" : "") + (region is null ? "" : $", region: {region}")
            + (Organisations > 1 || Zones > 1 ? $", zone: {region ?? "zone"}-{zone}" : "");
    }

    /// <summary>The largest unit of which there are enough to lose one.</summary>
    private string Survived(int regions, int sites)
    {
        (string Unit, int Count)[] units =
            [("organisation", Organisations), ("region", regions), ("zone", Zones ?? 1), ("host", Servers ?? 0)];
        return units.Where(unit => Math.Min(unit.Count, sites) >= QuorumMin).Select(unit => $" --survive {unit.Unit}").FirstOrDefault("");
    }
}
