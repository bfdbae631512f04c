using Aurigraph.Capacity.Claims.Judging;
using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Claims;

/// <summary>Compares claims with the projections of a study. Verdicts depend only on the experiment, the projection and the premises of the
/// claim; no claim has special rules.</summary>
public static class ClaimJudge
{
    /// <summary>Returns the verdicts on a set of claims, in its order. A claim about several scenarios of the study has one verdict for
    /// each.</summary>
    /// <param name="claims">The claims.</param>
    /// <param name="study">The scenarios of the study by name.</param>
    /// <param name="withUnjudged">Whether to include claims about scenarios that the study does not contain, and claims that are only
    /// recorded.</param>
    public static IReadOnlyList<ClaimVerdict> Judge(
        ClaimSet claims, IReadOnlyDictionary<string, ProjectedScenario> study, bool withUnjudged = false)
    {
        ArgumentNullException.ThrowIfNull(claims);
        return [.. claims.Claims.Where(c => withUnjudged || c.Kind != ClaimKind.Record).SelectMany(c => Judge(c, study, claims.Claims))
            .Where(v => withUnjudged || v.IsInStudy)];
    }

    /// <summary>Returns the verdicts on one claim: one for each scenario of the study that it is about, ordered by name, or a single "not
    /// judged" when there is none.</summary>
    /// <param name="claim">The claim.</param>
    /// <param name="study">The scenarios of the study by name.</param>
    public static IReadOnlyList<ClaimVerdict> Judge(Claim claim, IReadOnlyDictionary<string, ProjectedScenario> study) =>
        Judge(claim, study, []);

    private static IReadOnlyList<ClaimVerdict> Judge(
        Claim claim, IReadOnlyDictionary<string, ProjectedScenario> study, IReadOnlyList<Claim> set)
    {
        ArgumentNullException.ThrowIfNull(claim);
        ArgumentNullException.ThrowIfNull(study);
        ProjectedScenario[] about = [.. study.Values.Where(s => IsAbout(claim, s)).OrderBy(s => s.Name, StringComparer.Ordinal)];
        if (claim.Kind == ClaimKind.Record)
            return [Verdict(claim, claim.About, about.Length > 0, Judgement.Not(claim.Note ?? "kept for the record"))];
        if (about.Length == 0)
            return [Verdict(claim, claim.About, false, Judgement.Not($"the study has no scenario `{claim.About}`"))];
        return [.. about.Select(s => Verdict(claim, s.Name, true,
            LoadCondition.Apply(claim, RateOf(claim, s, set), s, at => Of(claim, at, study))))];
    }

    /// <summary>Whether the claim states the total throughput of a particular scenario.</summary>
    public static bool IsOwnThroughput(Claim claim) => claim.Kind == ClaimKind.Throughput && claim.About != Claim.AnyScenario
        && claim.Metric?.Name == "throughput";

    /// <summary>The load at which a claim applies, per second: its own, or else the first throughput that its set claims for the scenario.
    /// Null if there is neither, and for claims about any network that state none.</summary>
    private static double? RateOf(Claim claim, ProjectedScenario scenario, IReadOnlyList<Claim> set) => claim.Rate?.PerSecond
        ?? (claim.About == Claim.AnyScenario ? null : set.FirstOrDefault(c => IsOwnThroughput(c) && IsAbout(c, scenario))?.Claimed);

    private static bool IsAbout(Claim claim, ProjectedScenario scenario) =>
        claim.About == Claim.AnyScenario || claim.Scenarios.Contains(scenario.Name)
            || claim.Scenarios.Contains(scenario.Experiment.Deployment.Name);

    private static Judgement Of(Claim claim, ProjectedScenario scenario, IReadOnlyDictionary<string, ProjectedScenario> study)
    {
        if (claim.Kind is ClaimKind.Count)
            return CountJudge.Judge(claim, scenario);
        if (claim.Kind is ClaimKind.Little)
            return LittleJudge.Judge(claim);
        if (claim.Kind is ClaimKind.Batch)
            return BatchJudge.Judge(claim, scenario);
        if (claim.Kind is ClaimKind.Memory)
            return MemoryJudge.Judge(claim, scenario);
        if (claim.Kind is ClaimKind.Ratio)
            return RatioJudge.Judge(claim, scenario, study);
        if (claim.Metric!.Basis != ClaimMetricBasis.Settings && DeploymentSums.Misfit(scenario.Experiment.Deployment) is { } misfit)
            return Judgement.Unreachable(misfit);
        return claim.Kind switch
        {
            ClaimKind.Throughput => ThroughputJudge.Judge(claim, scenario),
            ClaimKind.Finality => FinalityJudge.Judge(claim, scenario),
            _ => KpiJudge.Judge(claim, scenario),
        };
    }

    private static ClaimVerdict Verdict(Claim claim, string scenario, bool isInStudy, Judgement judgement)
    {
        bool isChange = claim.Kind == ClaimKind.Ratio;
        string noun = isChange ? "" : claim.Metric?.Noun ?? "";
        string bound = claim.Kind is ClaimKind.Little or ClaimKind.Batch && judgement.Projected is not null ? "≤ " : "";
        return new ClaimVerdict
        {
            Id = claim.Id,
            Text = claim.Text,
            Sources = claim.Sources,
            Scenario = scenario,
            IsInStudy = isInStudy,
            IsOwnThroughput = IsOwnThroughput(claim),
            IsGeneral = claim.About == Claim.AnyScenario,
            Metric = isChange ? null : claim.Metric?.Name,
            Unit = claim.Unit,
            Claimed = claim.Claimed,
            ClaimedText = ClaimText.Of(claim.Claimed, claim.Unit, noun, isChange),
            Projected = judgement.Projected,
            Low = judgement.Low,
            High = judgement.High,
            ProjectedText = bound + ClaimText.Of(judgement.Projected, claim.Unit, noun, isChange),
            IsExact = judgement.IsExact,
            Verdict = judgement.Outcome,
            Why = judgement.Why,
        };
    }
}
