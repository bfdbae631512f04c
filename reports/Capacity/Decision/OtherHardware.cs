using Aurigraph.Capacity.Orders;
using Aurigraph.Capacity.Planning;
using Aurigraph.Reports.Planning;
using Aurigraph.Units;

namespace Aurigraph.Reports.Capacity.Decision;

/// <summary>Says what the planned load takes if no scenario sustains it.</summary>
internal static class OtherHardware
{
    /// <summary>The page of the design, beside the report.</summary>
    public const string PageName = "plan.html";

    private const double SecondsPerDay = 86_400;

    /// <summary>The sentences; empty if no search ran, or an earlier step reaches the planned load.</summary>
    public static string Of(StudyView view)
    {
        if (view.Study.Search is not { } search || view.Subject is not { } subject || StepWords.ReachTarget(view))
            return "";
        string need = $"{NumberFormat.Count(subject.Need)} TPS";
        Plan? design = search.Order?.Design ?? search.Nearest;
        bool hasOtherCores = design is not null
            && !string.Equals(design.Experiment.Costs.Machine, subject.Capacity.Experiment.Costs.Machine, StringComparison.Ordinal);
        string finding = search switch
        {
            { Order: { Qualifies: true } order } => $"On other hardware, {need} take {Purchase(order.Design)}.",
            { Order: { } order } => $"No hardware was found that sustains {need} with a safe margin. The nearest design takes "
                + $"{Purchase(order.Design)}, but {order.Shortfall}.",
            { Nearest: { } nearest } => $"No hardware was found for {need}. The nearest design sustains "
                + $"{NumberFormat.Count(nearest.Target.Tps)} TPS and takes {Purchase(nearest)}.",
            { HighestOrder: { } highest } => $"No hardware was found for {need}. The formulas find machines for at most "
                + $"{NumberFormat.Count(highest.Target.Tps)} TPS. To simulate that order, make a plan with this load as its target.",
            { First.Obstacle: { } obstacle } => $"No hardware was found for {need}: {obstacle.Formula}.",
            _ => $"No hardware was found for {need}.",
        };
        return hasOtherCores ? $"{finding} That assumes faster cores (AMD EPYC)." : finding;
    }

    /// <summary>What the disks of the archives cost in a month for each day that they keep; 0 if they have no price.</summary>
    public static double ArchivePricePerDay(Plan design)
    {
        var kept = Duration.Min(design.Experiment.Storage.Retention ?? design.Bill.Horizon, design.Bill.Horizon);
        return Math.Round(design.Bill.ArchivePrice * SecondsPerDay / kept.Seconds, 2);
    }

    /// <summary>The machines of a design and their price, with that of the archives for each day that they keep.</summary>
    public static string Purchase(Plan design)
    {
        Bill bill = design.Bill;
        int machines = bill.Lines.Count(line => line is { Kind: BillKind.Machine, Price: not null });
        string archive = bill.ArchivePrice <= 0 ? ""
            : $", plus {NumberFormat.Count(ArchivePricePerDay(design))} {bill.Currency} a month for each day of archive that you keep";
        return $"{Counted.Of(machines, "machine")} for {NumberFormat.Count(bill.Total - bill.ArchivePrice)} {bill.Currency} a month"
            + $"{archive} ({bill.Source})";
    }
}
