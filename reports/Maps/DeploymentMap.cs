using Aurigraph.Capacity.Orders;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports.Charts;
using Aurigraph.Reports.Planning;
using Aurigraph.Units;

namespace Aurigraph.Reports.Maps;

/// <summary>The map of a deployment, which shows what shares what, and what is full. Equal sites, hosts and containers are drawn once with
/// their number, so that the size of the map depends on how many kinds there are.</summary>
internal static class DeploymentMap
{
    /// <summary>The most boxes that contain no others. So many fit on a printed page.</summary>
    private const int RowsMax = 12;

    /// <summary>Returns the map in the report of a run.</summary>
    public static Chart OfRun(RunResult result, ExperimentDefinition experiment) =>
        Of(experiment, result, $"What the nodes of {result.Scenario} share, and what is full");

    /// <summary>Returns the map.</summary>
    /// <param name="design">The design whose deployment is drawn.</param>
    /// <param name="run">A run of this design; null to show only sizes.</param>
    /// <param name="title">The title of the chart.</param>
    public static Chart Of(ExperimentDefinition design, RunResult? run, string title) =>
        Of(design, run, title, BilledMachine.AllOf(design.Deployment).Select(machine => (machine, machine.Host?.Machine)));

    /// <summary>Returns the map of some machines, each with the name of its type or null. A bill knows more about both than a design
    /// does.</summary>
    public static Chart Of(
        ExperimentDefinition design, RunResult? run, string title, IEnumerable<(BilledMachine Machine, string? Type)> machines)
    {
        IReadOnlyList<MapPart> sites = new MapSurvey(design, run).Sites(machines);
        (IReadOnlyList<MapPart> shown, int omitted) = Busiest(sites);
        string drawn = run is null ? "Sites, hosts and containers, with the size of each resource; a dot is a node"
            : $"Use at {NumberFormat.Short(run.Throughput.ForClients().OfferedTps)} TPS offered: mean busy time, and the peak of memory. "
                + "Equal boxes are drawn once, with the highest use among them; a dot is a node";
        List<string> notes = run is null ? [] : [Full(sites)];
        if (run is not null && design.Deployment.Infrastructure.Count > 0)
            notes.Add("Gateways and other services count with the cores and the memory that are reserved for them.");
        if (omitted > 0)
            notes.Add($"Not drawn: {Counted.Of(omitted, "other kind")} of container or host{(run is null ? "" : ", with no higher use")}.");
        return new Chart(title, drawn, narrow => MapDrawing.Draw(shown, narrow)) { Notes = notes };
    }

    /// <summary>Keeps the rows with the highest use, and counts the others. A row counts as busy if its host is.</summary>
    private static (IReadOnlyList<MapPart> Shown, int Omitted) Busiest(IReadOnlyList<MapPart> sites)
    {
        (MapPart Row, double Use)[] rows =
        [
            .. from machine in sites.SelectMany(site => site.Inside)
               from row in machine.Inside.DefaultIfEmpty(machine)
               select (row, Math.Max(row.Use, machine.Use)),
        ];
        HashSet<MapPart> kept = [.. rows.OrderByDescending(row => row.Use).Take(RowsMax).Select(row => row.Row)];
        MapPart[] Kept(IEnumerable<MapPart> parts) =>
            [.. parts.Where(part => part.WithInner().Any(kept.Contains)).Select(part => part with { Inside = Kept(part.Inside) })];
        return (Kept(sites), rows.Length - kept.Count);
    }

    /// <summary>A box stands for several owners, so this sentence says which of them are full.</summary>
    private static string Full(IReadOnlyList<MapPart> sites)
    {
        string[] clauses =
        [
            .. from part in sites.SelectMany(site => site.WithInner())
               from meter in part.Meters
               from owner in meter.FullIn
               group owner by meter.Resource into owners
               orderby owners.Key
               select $"the {MapDrawing.NounOf(owners.Key)} of {OrderWords.Few([.. owners])}",
        ];
        return (clauses.Length == 0 ? "Nothing on the map is full. " : $"Full: {string.Join("; ", clauses)}. ")
            + $"A resource is full if it is busy at least {NumberFormat.Percent(LoadShares.Saturated)} of the time, or has no room left.";
    }
}
