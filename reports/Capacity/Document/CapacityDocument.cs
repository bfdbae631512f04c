using System.Globalization;
using System.Text.Json.Nodes;
using Aurigraph.Capacity.Claims;
using Aurigraph.Capacity.Draws;
using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports.Capacity.Decision;
using Aurigraph.Reports.Capacity.Live;
using Aurigraph.Reports.Capacity.Wording;
using Aurigraph.Reports.Horizons;
using Aurigraph.Reports.Planning;
using Aurigraph.Reports.Summary;
using Aurigraph.Units;
using static Aurigraph.Reports.Summary.JsonParts;

namespace Aurigraph.Reports.Capacity.Document;

/// <summary>Builds capacity.json, the machine-readable result of a capacity study. Times are in milliseconds, sizes in bytes, rates per
/// second. Missing and non-finite numbers are null. Resources that cost nothing have no ceiling and are left out.</summary>
public static partial class CapacityDocument
{
    /// <summary>The value of the field "schema".</summary>
    public const string Schema = "aurigraph.sim/capacity/1";

    /// <summary>The document as text, ending with a line feed.</summary>
    /// <param name="study">The study.</param>
    /// <param name="live">The last comparison of a projection with a live run; null when none is known.</param>
    public static string Text(CapacityStudy study, LiveComparison? live = null) =>
        JsonText.Of(Build(study, live));

    /// <summary>The document as a JSON tree.</summary>
    /// <param name="study">The study.</param>
    /// <param name="live">The last comparison of a projection with a live run; null when none is known.</param>
    public static JsonObject Build(CapacityStudy study, LiveComparison? live = null)
    {
        ArgumentNullException.ThrowIfNull(study);
        var view = StudyView.Of(study, CapacityReportOptions.Default);
        return view.Caveats.AddTo(new JsonObject
        {
            ["schema"] = Schema,
            ["version"] = study.Version,
            ["commit"] = ProgramRelease.Commit,
            ["partial"] = study.Partial,
            ["verdict"] = Of(CapacityVerdict.Of(view), FirstScreen.Of(view)),
            ["recommendation"] = !Recommendation.IsMade(view) ? null : new JsonObject
            {
                ["text"] = $"{Headline.Of(view)} {OtherHardware.Of(view)}".TrimEnd(),
                ["scenario"] = Recommendation.Chosen(view)?.Capacity.Name,
                ["design"] = Recommendation.DesignOf(view) is { } design ? Of(design, study.SearchedWith) : null,
                ["qualifies"] = study.Search?.Order?.Qualifies,
            },
            ["serviceLevel"] = study.ServiceLevel,
            ["serviceLevelReason"] = study.ServiceLevelReason.Length > 0 ? study.ServiceLevelReason : null,
            ["seeds"] = List(study.Seeds, s => JsonValue.Create(s)),
            ["traceHash"] = study.TraceHash,
            ["replay"] = study.ReplayCommand,
            ["environment"] = Of(study.Environment),
            ["liveComparison"] = live is null ? null : Of(live),
            ["confirmations"] = ConfirmationDocument.Of(study),
            ["effort"] = Of(study.Effort),
            ["scenarios"] = List(view.Scenarios, s => Of(s, s.Capacity, study)),
            ["steps"] = List(study.Steps, step => Of(step, view.Subject!)),
            ["cases"] = List(study.Cases, row => Of(row, view.Subject!)),
            ["contrast"] = Of(study.Contrast),
            ["unfinished"] = List(study.Unfinished, s => new JsonObject { ["scenario"] = s.Experiment.Name,
                ["estimatedKneeTps"] = Number(s.Knee?.Tps), ["basis"] = s.Knee?.BasisName }),
            ["bestDesigns"] =
                List(study.BestDesigns, b => new JsonObject { ["scenario"] = b.Scenario, ["best"] = b.Best, ["draws"] = b.Draws }),
            ["otherClaims"] = List(study.Claims.Where(c => study.Scenarios.All(s => s.Name != c.Scenario)), Of),
            ["contradictions"] = List(study.Contradictions.Select(ContradictionRow.Of), c => new JsonObject { ["number"] = c.Number,
                ["first"] = c.First, ["second"] = c.Second, ["where"] = c.Where, ["treatment"] = c.Treatment }),
        });
    }

    /// <summary>The name of an outcome in the document.</summary>
    public static string Name(CapacityOutcome outcome) => outcome switch
    {
        CapacityOutcome.Sustained => "sustained",
        CapacityOutcome.DoesNotFit => "doesNotFit",
        CapacityOutcome.MissesWhenIdle => "missesWhenIdle",
        CapacityOutcome.NotSteady => "notSteady",
        CapacityOutcome.Unbounded => "unbounded",
        _ => throw new ArgumentOutOfRangeException(nameof(outcome), outcome, "Unknown outcome."),
    };

    private static JsonObject Of(StudyEffort effort)
    {
        JsonObject events = [];
        foreach (ProbePurpose purpose in Enum.GetValues<ProbePurpose>())
            events[purpose.ToString().ToLowerInvariant()] = effort.Events.GetValueOrDefault(purpose);
        return new JsonObject
        {
            ["probes"] = effort.Probes,
            ["virtualSeconds"] = Number(effort.VirtualSeconds),
            ["seconds"] = Number(effort.Seconds),
            ["jobs"] = effort.Jobs,
            ["events"] = events,
        };
    }

    private static string? KneeMethod(ScenarioCapacity scenario, CapacityStudy study) => scenario switch
    {
        { Knee: null } => null,
        { FallbackReason: not null } => "bisected",
        _ => study.IsThorough ? "bisected" : "measured",
    };

    private static JsonObject Of(Plan design, IReadOnlyList<string> searchedWith) => new()
    {
        ["tps"] = Number(design.Target.Tps),
        ["price"] = Number(design.PricePlanned),
        ["bill"] = BillDocument.Of(design.Bill),
        ["highestTps"] = Number(design.Limit?.Tps),
        ["priceWithoutArchive"] = Number(Math.Round(design.Bill.Total - design.Bill.ArchivePrice, 2)),
        ["archivePricePerDay"] = Number(OtherHardware.ArchivePricePerDay(design)),
        ["changes"] = List(searchedWith.Concat(design.Changes.Select(c => c.Setting)), setting => JsonValue.Create(setting)),
        ["givesUp"] = List(design.GivesUp, g => JsonValue.Create(g)),
    };

    private static JsonObject Of(ScenarioView view, ScenarioCapacity scenario, CapacityStudy study) => new()
    {
        ["scenario"] = scenario.Name,
        ["outcome"] = Name(scenario.Outcome),
        ["remark"] = scenario.Remark,
        ["kneeTps"] = scenario.Knee is { } knee
            ? new JsonObject { ["low"] = Number(knee.Low), ["mid"] = Number(knee.Mid), ["high"] = Number(knee.High) } : null,
        ["undecidedUpToTps"] = Number(scenario.UndecidedUpTo),
        ["likelyTps"] = Of(scenario.Likely),
        ["likelyOnStatedHardwareTps"] = Of(view.Error),
        ["recoveringTps"] = Number(scenario.RecoveringTps),
        ["kneeMethod"] = KneeMethod(scenario, study),
        ["fallbackReason"] = scenario.FallbackReason,
        ["seedSpread"] = scenario.Knee is { } spread
            ? new JsonObject { ["low"] = Number(spread.SeedLow), ["high"] = Number(spread.SeedHigh) } : null,
        ["plannedTps"] = Number(scenario.Experiment.Workload.PeakRate),
        ["highestSustainedTps"] =
            Number(scenario.Knee?.Mid ?? (scenario.Outcome == CapacityOutcome.Unbounded ? StudyView.HighestSustained(scenario) : null)),
        ["finality"] = new JsonObject { ["at70"] = Finality(scenario.AtSeventyPercent), ["at100"] = Finality(scenario.AtKnee) },
        ["memoryPeak"] = MemoryPeak(scenario),
        ["memory"] = Memory(scenario),
        ["bottleneck"] = scenario.Limit?.Resources is [var b, ..] ? new JsonObject { ["resource"] = CapacityWords.Coarse(b.Resource),
            ["where"] = b.Where, ["utilisation"] = Number(b.Share) } : null,
        ["limit"] = scenario.Limit is { } limit ? Of(limit) : null,
        ["ceilings"] = List(scenario.Ceilings.Where(c => double.IsFinite(c.Tps)), c => new JsonObject { ["resource"] = c.Resource,
            ["where"] = c.Where, ["tps"] = Number(c.Tps), ["formula"] = c.Formula, ["law"] = c.Law }),
        ["gains"] = List(scenario.Gains, g => new JsonObject { ["resource"] = g.Resource, ["factor"] = Number(g.Factor),
            ["kneeTps"] = Number(g.Knee), ["gain"] = Number(g.Gain) }),
        ["inputs"] = List(scenario.Inputs, i => new JsonObject { ["input"] = i.Input, ["value"] = i.Value, ["uncertainty"] =
            Number(i.Uncertainty), ["kneeWhenDear"] = Number(i.KneeWhenDear), ["kneeWhenCheap"] = Number(i.KneeWhenCheap),
            ["simulated"] = i.IsSimulated }),
        ["drawn"] = scenario.Drawn is { } drawn ? Of(drawn) : null,
        ["containerLossGapMs"] = Number(scenario.ContainerLossGapMs),
        ["containerLossRecovered"] = scenario.ContainerLossGapMs is { } gap ? double.IsFinite(gap) : null,
        ["retryOverload"] = scenario.RetryOverload is { } overload ? new JsonObject { ["longestMs"] = Number(overload.Longest.Milliseconds),
            ["fatalMs"] = Number(overload.Fatal?.Milliseconds) } : null,
        ["horizon"] = scenario.Horizon is { } horizon ? HorizonDocument.Of(horizon) : null,
        ["cheapestChange"] = scenario.CheapestChange,
        ["recommendedTps"] = Number(study.AdvisedFor(scenario)?.RecommendedTps),
        ["bestSettings"] = scenario.Tuned is { } best ? Of(best, view, SettingsWords.FileOf(scenario.Name)) : null,
        ["writtenBytesPerDay"] = Of(DailyWrites.Of(view)),
        ["claimMode"] = List(scenario.ClaimMode, s => new JsonObject { ["step"] = s.Text, ["kneeTps"] = Number(s.Knee) }),
        ["claims"] = List(study.Claims.Where(c => c.Scenario == scenario.Name), Of),
        ["curves"] = List(scenario.Curves, Of),
    };

    private static JsonObject Of(CapacityVerdict verdict, FirstScreen screen) => new()
    {
        ["sentence"] = verdict.Sentence,
        ["cause"] = screen.Cause,
        ["remedy"] = $"{screen.Remedy} {screen.Price}".TrimEnd(),
        ["caveat"] = screen.Caveat,
        ["measurement"] = verdict.Measurement,
        ["beneath"] = verdict.Beneath,
    };

    private static JsonObject? Of(LikelyRange? range) =>
        range is null ? null : new() { ["low"] = Number(range.Low), ["high"] = Number(range.High) };

    private static JsonObject? Of(DailyWrites? writes) => writes is null ? null
        : new() { ["validator"] = Number(writes.Validator), ["business"] = Number(writes.Business), ["archive"] = Number(writes.Archive) };

    private static JsonObject? Of(ScenarioContrast? contrast) => contrast is null ? null : new()
    {
        ["reference"] = contrast.Reference,
        ["scenario"] = contrast.Scenario,
        ["simulated"] = contrast.IsSimulated,
        ["changes"] = List(contrast.Changes, c => new JsonObject { ["keys"] = List(c.Keys, key => JsonValue.Create(key)),
            ["from"] = c.From, ["to"] = c.To, ["gain"] = Number(c.Gain) }),
    };

    private static JsonObject Of(KneeLimit limit) => new()
    {
        ["kind"] = limit.Kind switch { LimitKind.Resource => "resource", LimitKind.ServiceLevel => "serviceLevel", _ => "unproven" },
        ["resources"] = List(limit.Resources, r => new JsonObject { ["resource"] = r.Resource, ["where"] = r.Where,
            ["ceilingTps"] = Number(r.CeilingTps), ["share"] = Number(r.Share) }),
        ["aboveKnee"] = limit.EndedBy,
    };

    private static JsonObject Of(DrawnCapacity drawn) => new()
    {
        ["draws"] = drawn.Values.Count,
        ["invalid"] = drawn.Invalid,
        ["invalidExample"] = drawn.InvalidExample,
        ["doNotFit"] = drawn.Misfits,
        ["low"] = Number(drawn.Low),
        ["median"] = Number(drawn.Median),
        ["high"] = Number(drawn.High),
        ["settled"] = drawn.IsSettled,
        ["simulatedOverClosedForm"] = List(drawn.Ratios, r => Number(r)),
        ["binding"] = List(drawn.Binding, b => new JsonObject { ["resource"] = b.Resource, ["share"] = Number(b.Share) }),
        ["measureFirst"] = drawn.MeasureFirst?.Input.Path,
        ["inputs"] = List(drawn.Inputs, i => new JsonObject
        {
            ["input"] = i.Input.Path,
            ["value"] = i.Input.Nominal,
            ["span"] = i.Input.Span,
            ["distribution"] = i.Input.Distribution,
            ["source"] = i.Input.Source,
            ["firstOrder"] = Number(i.First),
            ["totalEffect"] = Number(i.Total),
            ["intervalWidthIfKnown"] = Number(i.WidthIfKnown),
        }),
    };

    private static JsonObject Of(MachineEnvironment machine) =>
        new() { ["os"] = machine.Os, ["cpu"] = machine.Cpu, ["cores"] = machine.Cores, ["runtime"] = machine.Runtime };

    private static JsonObject Of(LiveComparison live) => new()
    {
        ["scenario"] = live.Scenario,
        ["date"] = live.Date.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture),
        ["environment"] = Of(live.Machine),
        ["figures"] = List(live.Figures, f => new JsonObject { ["metric"] = f.Metric, ["projected"] = Number(f.Projected),
            ["measured"] = Number(f.Measured), ["errorPercent"] = Number(f.ErrorPercent) }),
    };

    private static JsonObject Of(ClaimVerdict claim)
    {
        var row = ClaimRow.Of(claim);
        return new JsonObject
        {
            ["id"] = row.Id,
            ["scenario"] = row.Scenario,
            ["text"] = row.Text,
            ["source"] = row.Source,
            ["claimed"] = Number(claim.Claimed),
            ["projected"] = Number(claim.Projected),
            ["low"] = Number(claim.Low),
            ["high"] = Number(claim.High),
            ["unit"] = row.Unit,
            ["verdict"] = ClaimRow.Word(row.Outcome),
            ["why"] = row.Why,
        };
    }

    private static JsonObject Of(CapacityCurve curve) => new()
    {
        ["name"] = curve.Name,
        ["input"] = curve.InputLabel,
        ["output"] = curve.OutputLabel,
        ["points"] = Points(curve.Points),
        ["fit"] = curve.Fit is { } fit
            ? new JsonObject { ["formula"] = fit.Formula, ["reliableUpTo"] = Number(fit.ReliableUpTo), ["band"] = Number(fit.Band),
                ["points"] = Points(fit.Points) }
            : null,
    };

    private static JsonArray Points(IReadOnlyList<CurvePoint> points) =>
        List(points, p => new JsonObject { ["x"] = Number(p.X), ["y"] = Number(p.Y) });

    private static JsonObject? Finality(LoadPoint? point)
    {
        if (point is null)
            return null;
        JsonObject finality = SummaryDocument.Of(point.Result.Finality);
        finality.Insert(0, "rate", Number(point.Rate));
        finality.Insert(1, "committedTps", Number(point.Result.Throughput.CommittedTps));
        return finality;
    }

    // The peak at 70 % of the knee. An object with a property per role, for easy access.
    private static JsonObject? MemoryPeak(ScenarioCapacity scenario)
    {
        if (scenario.AtSeventyPercent is not { } point)
            return null;
        JsonObject peaks = [];
        foreach (RoleMemory role in point.MemoryByRole(scenario.Experiment.Deployment))
            peaks[SummaryDocument.RoleName(role.Role)] = role.Peak;
        return peaks;
    }

    private static JsonArray Memory(ScenarioCapacity scenario)
    {
        JsonArray roles = [];
        foreach (IGrouping<NodeRole, Container> containers in
            scenario.Experiment.Deployment.Containers.GroupBy(c => c.Role).OrderBy(g => g.Key))
        {
            RoleMemory? At(LoadPoint? point) =>
                point?.MemoryByRole(scenario.Experiment.Deployment).FirstOrDefault(m => m.Role == containers.Key);
            Experiment.Container tightest = containers.MaxBy(c => (double)c.FixedMemory.Bytes / Math.Max(1, c.Memory.Bytes))!;
            roles.Add(new JsonObject
            {
                ["role"] = SummaryDocument.RoleName(containers.Key),
                ["limit"] = tightest.Memory.Bytes,
                ["fixed"] = tightest.FixedMemory.Bytes,
                ["fits"] = tightest.FixedMemory.Bytes <= tightest.Memory.Bytes,
                ["peakAt70"] = At(scenario.AtSeventyPercent)?.Peak,
                ["peakAt100"] = At(scenario.AtKnee)?.Peak,
            });
        }
        return roles;
    }
}
