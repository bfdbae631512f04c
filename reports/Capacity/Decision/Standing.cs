using Aurigraph.Capacity.Study;
using Aurigraph.Reports.Capacity.Judgement;
using Aurigraph.Reports.Capacity.Wording;
using Aurigraph.Units;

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

    /// <summary>The lowest load that failed, if rare calls leave the loads below it undecided; otherwise null.</summary>
    public double? UndecidedUpTo { get; init; }

    /// <summary>Its highest load in words, such as "about 7,200 TPS".</summary>
    public string Load => UndecidedUpTo is { } high ? $"between {NumberFormat.Count(Tps)} and {NumberFormat.Count(high)} TPS"
        : $"about {LoadWords.About(Tps)} TPS";

    public string Label => ScenarioLabel.Long(Name);

    public bool Misses => Tps <= 0 || Tps < Need;

    /// <summary>The scenarios of a study of which anything is known, the finished ones first.</summary>
    public static IReadOnlyList<Standing> Of(CapacityStudy study) =>
    [
        .. study.Scenarios.Select(s => new Standing(s.Name, s.Experiment.Workload.PeakRate, StudyView.Sustained(s))
        {
            Aged = AgedLimit.Of(s),
            UndecidedUpTo = s.UndecidedUpTo,
        }),
        .. study.Unfinished.Where(s => s.Knee is not null).Select(s =>
            new Standing(s.Experiment.Name, s.Experiment.Workload.PeakRate, s.Knee!.Tps)
            {
                IsCalculated = s.Knee.Basis == KneeBasis.Calculated,
            }),
    ];
}
