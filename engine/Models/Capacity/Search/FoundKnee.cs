using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Capacity.Study;

namespace Aurigraph.Capacity.Search;

/// <summary>What a <see cref="KneeSearch"/> has found.</summary>
/// <param name="Bracket">The knee, and the lowest load that failed.</param>
public sealed record FoundKnee(KneeBracket Bracket)
{
    /// <summary>Why the throughput under overload did not give the knee, as a clause; null if it did, or the search was
    /// thorough.</summary>
    public string? FallbackReason { get; init; }

    /// <summary>The lowest load between the two ends of the bracket that a probe left undecided; null if there is none.</summary>
    public Probe? Undecided { get; init; }

    /// <summary>The run that sustained the knee; null if no load was sustained.</summary>
    internal SteadyRun? Run { get; init; }

    /// <summary>The care that further probes of the design need. Rough ones do if an overload ends its load, because they see that as
    /// well as any. They give no figure that is advised, so none takes the time to judge rare calls.</summary>
    internal ProbeCare CareNearby => Bracket.Measured is null ? ProbeCare.Usual with { JudgesRareCalls = false } : ProbeCare.Rough;
}

/// <summary>The two rates between which a knee lies.</summary>
/// <param name="Sustained">The highest sustained rate; null when no rate was sustained.</param>
/// <param name="Refused">The lowest rate that was not sustained; null when all were.</param>
public sealed record KneeBracket(double? Sustained, double? Refused)
{
    /// <summary>The throughput of a mild overload, transactions per second; null if the knee was only bracketed.</summary>
    public double? Measured { get; init; }

    /// <summary>The best estimate: what was measured, or else the geometric mean of both rates, or the sustained one if only that is
    /// known; 0 when nothing was sustained.</summary>
    public double Middle =>
        Measured ?? SteadyLoad.Rounded(this is { Sustained: { } low, Refused: { } high } ? Math.Sqrt(low * high) : Sustained ?? 0);
}
