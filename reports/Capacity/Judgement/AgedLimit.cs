using Aurigraph.Capacity.Horizons;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Reports.Capacity.Judgement;

/// <summary>What a scenario sustains at its horizon, if its state grows. Every other load of a report is for the start.</summary>
/// <param name="Tps">The highest load then, in transactions per second; 0 if it sustains none.</param>
/// <param name="Seconds">The age of the ledger then.</param>
/// <param name="Likely">The likely range of that load, with the same relative errors as at the start; null if that has none.</param>
internal sealed record AgedLimit(double Tps, double Seconds, (double Low, double High)? Likely)
{
    /// <summary>Such as "after 365 days".</summary>
    public string When => $"after {NumberFormat.Span(Seconds)}";

    /// <summary>What the ledger is at the start, such as "a new ledger".</summary>
    public string Start { get; private init; } = "a new ledger";

    /// <summary>The limit of a scenario; null if its state does not grow, or its highest load does not fall with age.</summary>
    public static AgedLimit? Of(ScenarioCapacity scenario)
    {
        if (scenario is not { Knee: { } knee, Horizon: { } horizon }
            || scenario.Curves.FirstOrDefault(curve => curve.Name == Ageing.CurveName) is not { Points: [.., var oldest] })
            return null;
        double tps = oldest.Y ?? 0, share = tps / knee.Mid;
        (double, double)? likely = scenario.Likely is { } young ? (young.Low * share, young.High * share) : null;
        AgedLimit? aged = share < 1 ? new AgedLimit(tps, horizon.Horizon.Seconds, likely) : null;
        Accounts stated = scenario.Experiment.Workload.Accounts;
        return aged is null || stated is { AddedRecords: 0, Records: <= Accounts.UsualRecords } ? aged
            : aged with { Start = $"today's {NumberFormat.Short(stated.Records + stated.AddedRecords)} records" };
    }
}
