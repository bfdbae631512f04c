namespace Aurigraph.Measurement;

/// <summary>When a resource counts as saturated, and when a load counts as carried. The shares of a carried load differ, because a longer
/// observation can tell a smaller loss from chance.</summary>
public static class LoadShares
{
    /// <summary>The utilisation from which a resource is saturated.</summary>
    public const double Saturated = 0.9;

    /// <summary>The utilisation from which work waits noticeably for a resource.</summary>
    public const double Queueing = 0.7;

    /// <summary>Carried in a glimpse, such as a pilot or the end of a retry storm. It tells only whether the network falls far
    /// behind.</summary>
    public const double CarriedBriefly = 0.9;

    /// <summary>Carried in the report of a run: committed over offered rate. The rates differ by what is in flight at both ends of the
    /// window, which a scenario may make short.</summary>
    public const double Carried = 0.98;

    /// <summary>Carried by a plan: committed over target rate, under a constant load in a window of fixed length.</summary>
    public const double CarriedByPlan = 0.99;

    /// <summary>The largest share that may be refused under a sustained load. A search for the knee follows each transaction to its end,
    /// and lengthens the window until it can tell.</summary>
    public const double RefusedMax = 0.001;
}
