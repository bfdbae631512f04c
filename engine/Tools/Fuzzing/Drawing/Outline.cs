namespace Aurigraph.Fuzzing.Drawing;

/// <summary>The choices of a seed that many keys must fit: its nodes, its pace and the size of its load.</summary>
internal sealed class Outline
{
    /// <summary>The largest signature, that of ML-DSA-87, rounded up.</summary>
    private const int SignatureBytesMax = 5_000;

    /// <summary>More transactions a second cost time, and only a busy seed needs them.</summary>
    private const int RateMax = 400;

    /// <summary>Draws the choices.</summary>
    /// <param name="swarm">The scenario.</param>
    /// <param name="isLive">Whether real processes on two cores must be able to run it.</param>
    /// <param name="mayBeFull">Whether it may be simulated in full detail.</param>
    public Outline(Swarm swarm, bool isLive, bool mayBeFull)
    {
        IsLive = isLive;
        IsFullSize = isLive || swarm.Chance("full size", 0.3);
        IsStorm = !isLive && swarm.Chance("storm", IsFullSize ? 0.2 : 0.4);
        HasOutage = IsStorm && swarm.Chance("outage", 0.4);
        HasEarlyLoss = HasOutage && swarm.Chance("early loss", 0.6);
        HasSequencer = !isLive && !IsStorm && swarm.Chance("sequencer", 0.03);
        IsFull = mayBeFull && !IsFullSize && swarm.Chance("full detail", 0.85);
        HasDiskFaults = IsFull && !HasSequencer && swarm.Chance("has disk faults", 0.7);
        State = swarm.Pick("state", "disk", "disk", "changes", "whole", "ordered", "ordered");
        HasCutsWhileWriting = HasDiskFaults && State is "whole" or "ordered" && swarm.Chance("cuts while writing", 0.5);
        StartsOlder = IsFull && swarm.Chance("older version", 0.25);
        NeedsSupermajority = !HasSequencer && swarm.Chance("supermajority", 0.15);
        SubmitTo = !swarm.IsOn("submitTo") ? "business"
            : isLive ? swarm.Pick("submitTo", "validator", "slim") : swarm.Pick("submitTo", "validator", "slim", "leader");
        (Validators, Business, Slim) = isLive ? FewNodes(swarm) : Nodes(swarm);
        bool canSpareOne = !HasSequencer && Validators.Nodes >= (NeedsSupermajority ? 4 : 3);
        HasStraggler = IsFull && canSpareOne && !IsStorm && !HasDiskFaults && !StartsOlder && swarm.Chance("straggler", 0.35);
        IsBusy = IsFull && State == "ordered" && SubmitTo == "business" && Validators.Nodes <= 5 && Business.Nodes <= 3
            && !HasSequencer && !HasDiskFaults && !HasStraggler && !IsStorm && swarm.Chance("busy", 0.7);
        if (isLive)
        {
            (TimeoutMs, LoadMs) = (swarm.Pick("timeout", 700, 1_000), 6_000);
            TransactionBytes = swarm.Pick("transaction", 64_000, 250_000, 1_000_000);
            Rate = swarm.Pick("bytes a second", 12_000_000, 20_000_000) / TransactionBytes;
        }
        else if (IsBusy)
        {
            (TimeoutMs, LoadMs, TransactionBytes, Rate) = (300, 4_000, 32, 7_000);
            swarm.KeepDefaults();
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
            Rate = HasEarlyLoss ? swarm.Pick("rate", 100, 200) : swarm.Pick("rate", 10, 20, 20, 50, 50, 100, RateMax);
            // Few cuts meet the start of a segment, so it takes many cuts, each with writes to interrupt.
            if (HasCutsWhileWriting)
                (LoadMs, Rate) = (5_000, Math.Clamp(Rate, 50, 100));
        }
    }

    /// <summary>Whether the scenario has only what live runs support.</summary>
    public bool IsLive { get; }

    /// <summary>Whether windows and backlogs have the sizes of a plan for a million transactions a second. Large transactions fill them
    /// with few events. Otherwise transactions are small, and limits are often tiny.</summary>
    public bool IsFullSize { get; }

    /// <summary>Whether it has <c>simulation.detail: full</c>. The bytes of a full-size load would take too long.</summary>
    public bool IsFull { get; }

    /// <summary>Whether it has series of power cuts and failing disks. The nodes must sync then.</summary>
    public bool HasDiskFaults { get; }

    /// <summary>Where balances are kept: on <c>disk</c>, or in memory with checkpoints of <c>changes</c>, <c>whole</c> ones, or whole ones
    /// and <c>ordered</c> nonces.</summary>
    public string State { get; }

    /// <summary>Whether validators often lose power while they write. They then compact their logs often, so that a new segment
    /// reuses a file that was only just given up.</summary>
    public bool HasCutsWhileWriting { get; }

    /// <summary>Whether its nodes start with an older protocol version.</summary>
    public bool StartsOlder { get; }

    /// <summary>Whether faults may hit a quorum. All of them then end, and none destroys durable data.</summary>
    public bool IsStorm { get; }

    /// <summary>Whether the quorum is gone for many election timeouts.</summary>
    public bool HasOutage { get; }

    /// <summary>Whether one validator leaves before the outage, and misses enough entries to need a snapshot.</summary>
    public bool HasEarlyLoss { get; }

    /// <summary>Whether its only fault is a follower that falls far behind, so that subscribers must turn to another validator.</summary>
    public bool HasStraggler { get; }

    /// <summary>Whether it has no faults, but so many real transfers that a node can forget their outcomes before a client asks for
    /// them.</summary>
    public bool IsBusy { get; }

    /// <summary>Whether the protocol is the sequencer, which survives no crash and holds no elections.</summary>
    public bool HasSequencer { get; }

    /// <summary>Whether a quorum is more than two thirds.</summary>
    public bool NeedsSupermajority { get; }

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

    /// <summary>A size that holds so many transactions with any signature.</summary>
    public string RoomFor(int transactions) => $"{(long)transactions * (TransactionBytes + SignatureBytesMax)}B";

    private (Placement, Placement, Placement) FewNodes(Swarm swarm) => (
        new Placement(3, 1),
        swarm.Pick("business", new Placement(1, 1), new Placement(1, 1), new Placement(1, 2), new Placement(2, 1)),
        new Placement(SubmitTo == "slim" || swarm.Chance("slim", 0.7) ? 1 : 0, swarm.Pick("slim in a container", 1, 1, 3)));

    private (Placement, Placement, Placement) Nodes(Swarm swarm)
    {
        int together = swarm.Chance("validators share", 0.1) ? swarm.Pick("validators in a container", 2, 3) : 1;
        int validators = together > 1 ? 3
            : IsFullSize ? swarm.Pick("validators", 3, 3, 3, 4, 5) : swarm.Pick("validators", 1, 3, 3, 3, 3, 4, 5, 5, 5, 5, 6, 7, 9);
        // A seed with very many nodes takes as long as dozens of others.
        Placement business = !IsFullSize && swarm.Chance("many business", 0.015) ? new Placement(swarm.Pick("business", 8, 24, 64), 1)
            : new Placement(swarm.Pick("business", 1, 1, 2, 3), swarm.Chance("business share", 0.1) ? swarm.Pick("business", 2, 3) : 1);
        int slim = SubmitTo == "slim" || swarm.Chance("slim", IsFullSize ? 0.6 : 0.3) ? swarm.Pick("slim", 1, 1, 2, 2, 4, 7) : 0;
        return (new Placement(validators, together), business, new Placement(slim, slim < 3 && swarm.Chance("slim share", 0.2) ? 2 : 1));
    }
}
