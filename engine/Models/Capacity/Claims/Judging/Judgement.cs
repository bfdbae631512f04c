namespace Aurigraph.Capacity.Claims.Judging;

/// <summary>The result of comparing a claim with a projection.</summary>
/// <param name="Outcome">The verdict.</param>
/// <param name="Why">The reason in one sentence, with numbers.</param>
/// <param name="Projected">The figure that decided it; null when there is none.</param>
/// <param name="Low">Low end of the interval of that figure.</param>
/// <param name="High">High end of the interval of that figure.</param>
/// <param name="IsExact">Whether the result follows without a run.</param>
internal sealed record Judgement(
    ClaimOutcome Outcome, string Why, double? Projected = null, double? Low = null, double? High = null, bool IsExact = false)
{
    /// <summary>The study does not decide the claim.</summary>
    public static Judgement Not(string why) => new(ClaimOutcome.NotJudged, why);

    /// <summary>The claim is ruled out.</summary>
    public static Judgement Unreachable(string why) => new(ClaimOutcome.NotReachable, why, IsExact: true);

    /// <summary>Compares a figure with the claim.</summary>
    public static Judgement By(Claim claim, ClaimFigure figure, string why, bool isExact = false) =>
        new(claim.Comparison.Holds(figure.Value, claim.Claimed!.Value) ? ClaimOutcome.Met : ClaimOutcome.NotMet, why, figure.Value,
            figure.Low, figure.High, isExact);
}
