using Aurigraph.Capacity.Study;
using Aurigraph.Reports.Capacity.Judgement;
using Aurigraph.Reports.Capacity.Wording;

namespace Aurigraph.Reports.Capacity.Decision;

/// <summary>What a scenario sustains, beside what it plans. That is all that a headline needs, so an unfinished scenario has one,
/// too.</summary>
/// <param name="Name">Name of the scenario.</param>
/// <param name="Need">Its planned load, transactions per second; 0 if it plans none.</param>
/// <param name="Tps">The highest load that it sustains; 0 if it sustains none.</param>
internal sealed record Standing(string Name, double Need, double Tps)
{
    /// <summary>Whether the figure comes from formulas alone.</summary>
    public bool IsCalculated { get; init; }

    /// <summary>What it sustains at its horizon; null if that is as much.</summary>
    public AgedLimit? Aged { get; init; }

    public string Label => ScenarioLabel.Long(Name);

    public bool Misses => Tps <= 0 || Tps < Need;

    /// <summary>The scenarios of a study of which anything is known, the finished ones first.</summary>
    public static IReadOnlyList<Standing> Of(CapacityStudy study) =>
    [
        .. study.Scenarios.Select(s => new Standing(s.Name, s.Experiment.Workload.PeakRate, StudyView.Sustained(s))
        {
            Aged = AgedLimit.Of(s),
        }),
        .. study.Unfinished.Where(s => s.Knee is not null).Select(s =>
            new Standing(s.Experiment.Name, s.Experiment.Workload.PeakRate, s.Knee!.Tps)
            {
                IsCalculated = s.Knee.Basis == KneeBasis.Calculated,
            }),
    ];
}
