using System.Text.Json.Nodes;
using Aurigraph.Capacity.Study;
using Aurigraph.Reports.Capacity.Document;
using Aurigraph.Reports.Capacity.Page;
using Aurigraph.Reports.Capacity.Wording;
using Aurigraph.Reports.Charts;
using Aurigraph.Reports.Maps;
using Aurigraph.Units;

namespace Aurigraph.Reports.Capacity;

/// <summary>The answer to one question in the words and charts of the report, for a page that shows it by itself.</summary>
/// <param name="Sentence">The whole answer, as a terminal shows it.</param>
/// <param name="Load">The highest sustained load in TPS, as text; a dash if there is none.</param>
/// <param name="BestLoad">The same with the best settings.</param>
/// <param name="Finality">The 95th percentile of finality at 70 % of the load, with its unit; a dash without a load.</param>
/// <param name="Memory">The memory of the fullest container at that load, against its limit; a dash without a load.</param>
/// <param name="Figures">The entry that the question has under <c>cases</c> in capacity.json.</param>
/// <param name="Charts">Throughput, finality and memory, with and without the change, and the map with it; empty if the change was not
/// judged.</param>
public sealed record CaseAnswer(
    string Sentence, string Load, string BestLoad, string Finality, string Memory, JsonObject Figures, IReadOnlyList<DrawnChart> Charts)
{
    /// <summary>Describes a simulated case.</summary>
    /// <param name="study">A finished study of one scenario.</param>
    /// <param name="row">A case of that scenario.</param>
    public static CaseAnswer Of(CapacityStudy study, StudyCase row)
    {
        ArgumentNullException.ThrowIfNull(study);
        ArgumentNullException.ThrowIfNull(row);
        JsonObject figures = CapacityDocument.Build(study with { Cases = [row] })["cases"]![0]!.DeepClone().AsObject();
        double? Judged(string name) => (double?)figures["judged"]?[name];
        string memory = (Judged("memoryPeak"), Judged("memoryLimit")) is ({ } peak, { } limit)
            ? NumberFormat.BytesOf(peak, limit) : NumberFormat.Nothing;
        return new CaseAnswer(CaseWords.Sentence(row), CaseWords.Written(row), CaseWords.Best(row),
            NumberFormat.Milliseconds(Judged("finalityP95")), memory, figures, Drawn(study, row));
    }

    private static DrawnChart[] Drawn(CapacityStudy study, StudyCase row)
    {
        if (row.Written is not { } written)
            return [];
        // The usual cases and the steps belong to the unchanged scenario, and a chart must not take them for those of the answer.
        CapacityStudy compared = !row.IsAsked ? study
            : study with { Scenarios = [study.Subject!, AsScenario(study.Subject!, written, row)], Cases = [], Steps = [] };
        // With a recommended design, the charts of finality and memory would show that one in place of the answer.
        CapacityStudy asPlanned = compared with { Scenarios = [.. compared.Scenarios.Select(s => s with { Tuned = null })], Steps = [] };
        var plain = StudyView.Of(asPlanned, CapacityReportOptions.Default);
        Chart[] charts =
        [
            ThroughputBars.Of(StudyView.Of(compared, CapacityReportOptions.Default)), LoadFinalityDrawing.Of(plain), MemoryUse.Of(plain),
            DeploymentMap.Of(written.Experiment, written.AtKnee?.Result, "What the nodes share, and what is full"),
        ];
        return [.. charts.Select(chart => new DrawnChart(chart.Finding, chart.Drawn, chart.Draw(true).ToString()))];
    }

    /// <summary>A case keeps the best settings of its scenario, but has its own figures with them.</summary>
    private static ScenarioCapacity AsScenario(ScenarioCapacity subject, ScenarioCapacity written, StudyCase row) => written with
    {
        Experiment = written.Experiment with { Name = "what-if" },
        Probes = [.. written.Probes.Concat(AtUsualLoad(written)).OrderBy(probe => probe.Rate)],
        Tuned = subject.Tuned is { } settings && row is { BestTps: > 0 and double tps, Best: { AtKnee: { } atKnee } best }
            ? new(settings.Changes, best.Ceilings.Min(ceiling => ceiling.Tps), tps)
            {
                Experiment = best.Experiment,
                Finality = atKnee.Result.Finality,
                Judged = best,
            }
            : null,
    };

    /// <summary>A case has few probes below its knee. Without this run, its curve would miss the finality that the answer states.</summary>
    private static Probe[] AtUsualLoad(ScenarioCapacity design)
    {
        if (design.AtSeventyPercent is not { Rate: var rate, Result: var run })
            return [];
        double seconds = design.Experiment.Duration.Seconds;
        return [new Probe(rate, design.Experiment.Seed, seconds, run.Throughput.CommittedTps, run.Finality, IsSustained: true, Reason: "")];
    }
}

/// <summary>A chart of a report, drawn for a narrow column. It needs the style sheets page.css and capacity.css.</summary>
/// <param name="Title">What the chart finds.</param>
/// <param name="Subtitle">What is drawn, with units.</param>
/// <param name="Svg">The drawing, as an element of a page. All text in it is escaped.</param>
public sealed record DrawnChart(string Title, string Subtitle, string Svg);
