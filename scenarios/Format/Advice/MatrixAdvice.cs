using Aurigraph.Experiment;
using Aurigraph.Scenarios.Tables;

namespace Aurigraph.Scenarios.Advice;

/// <summary>Warns of regions between which a file of latencies has none, so that the default link applies.</summary>
internal static class MatrixAdvice
{
    private const int ShownMax = 5;

    /// <summary>The warning, if there is one.</summary>
    public static IEnumerable<ScenarioWarning> Of(ExperimentDefinition experiment, IEnumerable<TableReading> tables)
    {
        if (tables.FirstOrDefault(table => table.IsBetweenRegions) is not { } file)
            yield break;
        HashSet<(string From, string To)> linked = [.. experiment.Network.Links.SelectMany(link =>
            link.OneWay ? [(link.From, link.To)] : new[] { (link.From, link.To), (link.To, link.From) })];
        // A region without any link has a warning of its own.
        string[] regions = [.. experiment.Deployment.Containers.Select(c => c.Region).OfType<string>()
            .Intersect(linked.SelectMany(link => new[] { link.From, link.To }), StringComparer.Ordinal)];
        List<string> open = [.. regions.SelectMany((one, i) => regions.Skip(i + 1).Select(other =>
            (linked.Contains((one, other)), linked.Contains((other, one))) switch
            {
                (false, false) => $"between {one} and {other}",
                (false, true) => $"from {one} to {other}",
                (true, false) => $"from {other} to {one}",
                _ => null,
            })).OfType<string>().Take(ShownMax + 1)];
        if (open.Count > 0)
            yield return new ScenarioWarning("network.pair-not-measured",
                $"{file.File} has no latency {string.Join(", ", open.Take(ShownMax))}{(open.Count > ShownMax ? ", and more" : "")}, so the "
                + $"default link with {experiment.Network.Default.Latency.Mean} applies. Add it to the file or to `network.links`.");
    }
}
