namespace Aurigraph.Fuzzing.Drawing;

/// <summary>The choices of a seed that many keys must fit: its features, its nodes, its pace and the size of its load.</summary>
internal sealed class Outline
{
    /// <summary>The largest signature, that of ML-DSA-87, rounded up.</summary>
    private const int SignatureBytesMax = 5_000;

    /// <summary>More transactions a second only cost time, because a seed can lower the constants that they would exceed.</summary>
    private const int RateMax = 400;

    private readonly IReadOnlySet<Feature> _features;

    /// <summary>Draws the choices.</summary>
    /// <param name="swarm">The scenario.</param>
    /// <param name="space">The features that it may have.</param>
    /// <param name="seed">The seed.</param>
    public Outline(Swarm swarm, FeatureSpace space, ulong seed)
    {
        (_features, IsLive) = (space.Of(seed), space == FeatureSpace.Live);
        NeedsDatabase = space == FeatureSpace.OfApplications || Has(Feature.Records) || Has(Feature.MixRecords);
        SubmitTo = Has(Feature.SlimNodesAdmit) ? "slim"
            : !Has(Feature.ValidatorsAdmit) ? "business"
            : IsLive ? "validator" : swarm.Pick("submitTo", "validator", "leader");
        (Validators, Business, Slim) = IsLive ? FewNodes(swarm) : Nodes(swarm);
        HasArchiveOutage = !IsLive && Has(Feature.Archives) && Has(Feature.ShortLog) && !Has(Feature.SlimNodesAdmit)
            && !Has(Feature.Calm) && !Has(Feature.Straggler) && swarm.Chance("archives are down", 0.5);
        if (IsLive)
        {
            (TimeoutMs, LoadMs) = (swarm.Pick("timeout", 700, 1_000), 6_000);
            TransactionBytes = swarm.Pick("transaction", 64_000, 250_000, 1_000_000);
            Rate = swarm.Pick("bytes a second", 12_000_000, 20_000_000) / TransactionBytes;
        }
        else if (IsFullSize)
        {
            (TimeoutMs, LoadMs) = (swarm.Pick("timeout", 120, 300, 1_000), swarm.Pick("load", 2_000, 3_000, 5_000));
            TransactionBytes = swarm.Pick("transaction", 100_000, 500_000, 1_000_000, 4_000_000);
            Rate = Math.Min(RateMax / 2, swarm.Pick("bytes a second", 25_000_000, 60_000_000, 250_000_000) / TransactionBytes);
        }
        else
        {
            (TimeoutMs, LoadMs) = (swarm.Pick("timeout", 50, 120, 120, 300), swarm.Pick("load", 1_600, 2_000, 3_000));
            TransactionBytes = swarm.Pick("transaction", 32, 64, 250, 250, 2_000);
            // An application's bugs show with the number of its calls.
            Rate = space == FeatureSpace.OfApplications ? swarm.Pick("rate", 100, 200, RateMax)
                : swarm.Pick("rate", 10, 20, 20, 50, 50, 100, 100, RateMax);
        }
    }

    /// <summary>Whether the scenario has only what live runs support.</summary>
    public bool IsLive { get; }

    /// <summary>Whether all slim nodes are down for longer than the logs of the validators reach back.</summary>
    public bool HasArchiveOutage { get; }

    /// <summary>Whether its application may have records or a set-up.</summary>
    public bool NeedsDatabase { get; }

    /// <summary>Whether it has <see cref="Feature.FullSize"/>. Otherwise transactions are small, and limits are often tiny.</summary>
    public bool IsFullSize => Has(Feature.FullSize);

    /// <summary>Whether it has <see cref="Feature.FullDetail"/>.</summary>
    public bool IsFull => Has(Feature.FullDetail);

    /// <summary>Whether its planned faults include power cuts or lost files. The nodes must sync then.</summary>
    public bool NeedsSyncs => Has(Feature.DiskFaults) || Has(Feature.CutsWhileWriting) || Has(Feature.Repairs);

    /// <summary>Whether one validator may lose its data. A quorum of the others must add it again, so the members must not
    /// change.</summary>
    public bool CanSpareValidator => Validators.Nodes >= ValidatorsToSpareOne && !Has(Feature.MemberChanges);

    /// <summary>The value of <c>workload.submitTo</c>.</summary>
    public string SubmitTo { get; }

    /// <summary>The validators.</summary>
    public Placement Validators { get; }

    /// <summary>The business nodes; at least one.</summary>
    public Placement Business { get; }

    /// <summary>The slim nodes; perhaps none.</summary>
    public Placement Slim { get; }

    /// <summary>The shortest election timeout.</summary>
    public int TimeoutMs { get; }

    /// <summary>The length of the load.</summary>
    public int LoadMs { get; }

    /// <summary>The size of a transaction without its signature.</summary>
    public int TransactionBytes { get; }

    /// <summary>Transactions offered per second.</summary>
    public int Rate { get; }

    private int ValidatorsToSpareOne => Has(Feature.Supermajority) ? 4 : 3;

    /// <summary>Whether the seed has a feature.</summary>
    public bool Has(Feature feature) => _features.Contains(feature);

    /// <summary>The names of the nodes of a role: <c>validator</c>, <c>business</c> or <c>slim</c>.</summary>
    public string[] NodesOf(string role)
    {
        Placement placement = role == "validator" ? Validators : role == "business" ? Business : Slim;
        return [.. Enumerable.Range(1, placement.Nodes).Select(number => $"{role}-{number}")];
    }

    /// <summary>A size that holds so many transactions with any signature.</summary>
    public string RoomFor(int transactions) => $"{(long)transactions * (TransactionBytes + SignatureBytesMax)}B";

    private (Placement, Placement, Placement) FewNodes(Swarm swarm) => (
        new Placement(3, 1),
        swarm.Pick("business", new Placement(1, 1), new Placement(1, 1), new Placement(1, 2), new Placement(2, 1)),
        new Placement(Has(Feature.Archives) ? 1 : 0, swarm.Pick("slim in a container", 1, 1, 3)));

    private (Placement, Placement, Placement) Nodes(Swarm swarm)
    {
        int together = swarm.Chance("validators share", 0.06) ? swarm.Pick("validators in a container", 2, 3) : 1;
        int drawn = IsFullSize ? swarm.Pick("validators", 3, 3, 3, 4, 5) : swarm.Pick("validators", 1, 3, 3, 3, 3, 3, 3, 4, 5, 5, 5, 7, 9);
        int least = Has(Feature.MemberChanges) ? swarm.Pick("members", 4, 5, 5) : Has(Feature.Straggler) ? ValidatorsToSpareOne : 1;
        // A seed with very many nodes takes as long as dozens of others.
        Placement business = !IsFullSize && swarm.Chance("many business", 0.01) ? new Placement(swarm.Pick("business", 8, 24, 64), 1)
            : new Placement(swarm.Pick("business", 1, 1, 2, 3), swarm.Chance("business share", 0.1) ? swarm.Pick("business", 2, 3) : 1);
        int slim = Has(Feature.Relays) ? swarm.Pick("slim", 3, 4, 7) : Has(Feature.Archives) ? swarm.Pick("slim", 1, 2, 2) : 0;
        return (new Placement(together > 1 ? 3 : Math.Max(least, drawn), together), business,
            new Placement(slim, slim < 3 && swarm.Chance("slim share", 0.1) ? 2 : 1));
    }
}
