using static Aurigraph.Fuzzing.Drawing.Feature;

namespace Aurigraph.Fuzzing.Drawing;

/// <summary>How often each feature is drawn, and the only ways in which features depend on each other.</summary>
internal static class FeatureRules
{
    /// <summary>A feature, and those that cannot join it.</summary>
    private static readonly (Feature One, Feature[] Others)[] Conflicts =
    [
        // The bytes of a full-size load would take too long.
        (FullSize, [FullDetail]),

        // The sequencer survives no crash, and holds no elections.
        (Sequencer, [Straggler, OlderVersion, DiskFaults, CutsWhileWriting, Repairs, Storm, Outage, MemberChanges, Supermajority]),

        // Only without other faults is it clear that a subscriber lags because of its publisher.
        (Straggler, [OlderVersion, DiskFaults, CutsWhileWriting, Repairs, WrongDates, Storm, Outage, Lag, Flapping, MemberChanges]),
        (Straggler, [Calm, DamagedBodies]),

        // All of these are faults.
        (Calm, [OlderVersion, DiskFaults, CutsWhileWriting, Repairs, WrongDates, DamagedBodies]),
        (Calm, [Storm, Outage, Lag, Flapping, MemberChanges]),

        // These are values of one setting.
        (WholeCheckpoints, [BalancesOnDisk]),
        (ValidatorsAdmit, [SlimNodesAdmit]),

        // An application makes the whole load.
        (OwnApplication, [Calls]),

        // A new network has no folders yet.
        (Founding, [OlderVersion]),

        // No scenario may change the members if clients submit to them.
        (MemberChanges, [ValidatorsAdmit]),
    ];

    /// <summary>The probability of a feature in a seed that has what it needs, and nothing that excludes it.</summary>
    public static double ChanceOf(Feature feature) => feature switch
    {
        Sequencer => 0.01,
        Straggler or Flapping or Queries or SlimNodesAdmit => 0.04,
        Calm => 0.08,
        CutsWhileWriting or Outage or Supermajority or Relays or DamagedBodies => 0.15,
        OlderVersion or ValidatorsAdmit or MemberChanges => 0.2,
        Founding or WholeCheckpoints or LeaderBodies or Storm or CrowdedBatches or Calls or MixRecords or OwnApplication => 0.3,
        Lag or WrongDates or FullSize or Operations or Repairs => 0.4,
        Archives or OrderedNonces or DiskFaults or BalancesOnDisk or ShortLog or Records => 0.55,
        Retention or SmallConstants or IrregularTransactions => 0.75,
        FullDetail => 0.88,
        _ => throw new ArgumentOutOfRangeException(nameof(feature), feature, "This feature has no chance yet."),
    };

    /// <summary>The features without which this one means nothing.</summary>
    public static Feature[] NeedsOf(Feature feature) => feature switch
    {
        Relays or SlimNodesAdmit => [Archives],
        Retention => [FullDetail, Archives],
        MixRecords => [Calls],
        Records => [FullDetail, OwnApplication],
        CutsWhileWriting => [FullDetail, ShortLog],
        Straggler or SmallConstants or IrregularTransactions or Founding or OlderVersion => [FullDetail],
        DiskFaults or Repairs or WrongDates or OwnApplication or Calm or DamagedBodies => [FullDetail],
        _ => [],
    };

    /// <summary>Whether one scenario cannot have both features.</summary>
    public static bool Exclude(Feature one, Feature other) => Array.Exists(Conflicts,
        rule => (rule.One == one && rule.Others.Contains(other)) || (rule.One == other && rule.Others.Contains(one)));
}
