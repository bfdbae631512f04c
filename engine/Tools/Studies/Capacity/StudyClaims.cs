using Aurigraph.Capacity.Claims;
using Aurigraph.Capacity.Study;
using Aurigraph.Runs;
using Aurigraph.Scenarios.Claims;

namespace Aurigraph.Studies.Capacity;

/// <summary>The claims of the catalog, as a capacity study uses them.</summary>
internal sealed class StudyClaims
{
    private const string OfCatalog = "aurigraph-v11";

    private readonly ClaimSet _claims = ClaimsReader.Read(OfCatalog).Claims
        ?? throw new InvalidOperationException($"The claims `{OfCatalog}` of the catalog cannot be read.");

    /// <summary>The throughput claimed for a scenario: that of the first such claim in the file; null if there is none.</summary>
    public double? RateOf(ScenarioCapacity scenario)
    {
        Dictionary<string, ProjectedScenario> study = ByName([Projected(scenario)]);
        return _claims.Claims.FirstOrDefault(c => c.Claimed > 0 && ClaimJudge.IsOwnThroughput(c)
            && ClaimJudge.Judge(c, study).Any(v => v.IsInStudy))?.Claimed;
    }

    /// <summary>Orders scenarios by their number of claims, as <see cref="CapacityStudy.Subject"/> does. That needs no figures.</summary>
    public IReadOnlyList<LoadedScenario> MostClaimedFirst(IReadOnlyList<LoadedScenario> scenarios)
    {
        IReadOnlyList<ClaimVerdict> verdicts =
            Judged(scenarios.Select(s => new ProjectedScenario(s.Experiment.Name, s.Experiment, null, null, null, null, null, [])));
        return [.. scenarios.OrderByDescending(s => verdicts.Count(v => v.Scenario == s.Experiment.Name))];
    }

    /// <summary>Returns a study with the verdicts on its finished scenarios.</summary>
    public CapacityStudy AddTo(CapacityStudy study)
    {
        IReadOnlyList<ClaimVerdict> verdicts = Judged(study.Scenarios.Select(Projected));
        IReadOnlyList<Contradiction> contradictions = verdicts.Count > 0 ? _claims.Contradictions : [];
        return study with { Claims = verdicts, Sources = _claims.Sources, Contradictions = contradictions };
    }

    private static Dictionary<string, ProjectedScenario> ByName(IEnumerable<ProjectedScenario> scenarios) =>
        scenarios.ToDictionary(s => s.Name, StringComparer.Ordinal);

    private static ProjectedScenario Projected(ScenarioCapacity scenario) =>
        new(scenario.Name, scenario.Experiment, scenario.Knee?.Low, scenario.Knee?.Mid, scenario.Knee?.High,
        scenario.AtSeventyPercent?.Result, scenario.AtKnee?.Result,
        [.. scenario.Ceilings.Where(c => c.BoundsCommits).Select(c => (c.Resource, c.Tps))]);

    /// <summary>There are verdicts only if some claims are about these scenarios, not for the user's own designs.</summary>
    private IReadOnlyList<ClaimVerdict> Judged(IEnumerable<ProjectedScenario> scenarios)
    {
        Dictionary<string, ProjectedScenario> study = ByName(scenarios);
        bool isAboutThem = _claims.Claims.Any(c => c.About != Claim.AnyScenario && ClaimJudge.Judge(c, study).Any(v => v.IsInStudy));
        return isAboutThem ? ClaimJudge.Judge(_claims, study) : [];
    }
}
