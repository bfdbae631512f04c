using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Reports.Text;

/// <summary>Answers which resource filled first, and when, from the use of resources over time. A resource counts as full once it is busy
/// for 90 % of the time over at least three seconds, and memory once it is refused.</summary>
internal static class FirstFull
{
    private const double Full = LoadShares.Saturated;
    private const double SecondsMin = 3;

    /// <summary>A resource that was full.</summary>
    /// <param name="Resource">Its name as in <see cref="Bottleneck"/>.</param>
    /// <param name="Where">The container or host that has it.</param>
    /// <param name="Second">When it became full.</param>
    private sealed record Filled(string Resource, ResourcePlace Where, double Second);

    // The apply lane and the window fill up behind other resources, so they count only if no other resource is full.
    private static readonly (string Resource, bool IsShared, Func<ResourceRow, double> Of)[] Hardware =
        [("disk", true, r => r.Disk), ("cpu", false, r => r.Cpu), ("egress", true, r => r.Egress), ("ingress", true, r => r.Ingress)];

    private static readonly (string Resource, bool IsShared, Func<ResourceRow, double> Of)[] Limits =
        [("apply", false, r => r.Apply ?? 0), ("window", false, r => r.Window)];

    /// <summary>Returns the answer as a sentence; empty if nothing was recorded.</summary>
    public static string Sentence(RunResult result, ExperimentDefinition experiment)
    {
        if (result.Resources.Count == 0 || result.MemoryShortages.Count > 0)
            return "";
        double end = Math.Min(experiment.LoadTime.Seconds, ResultCompletion.RunSeconds(result));
        HashSet<string> withVolumes = [.. experiment.Deployment.Containers.Where(c => c.Volume is not null).Select(c => c.Id)];
        Filled Placed(ResourceSeries series, Filled full) =>
            full.Resource == "disk" && withVolumes.Contains(series.Container)
                ? full with { Where = ResourcePlace.OfContainer(series.Container) } : full;
        Filled[] filled = [.. result.Resources.SelectMany(s => Memory(s).Concat(Busy(s, Hardware, end).Select(full => Placed(s, full))))];
        if (filled.Length == 0)
            filled = [.. result.Resources.SelectMany(s => Busy(s, Limits, end))];
        Bottleneck bottleneck = result.Bottleneck;
        bool isSaturated = bottleneck.Utilisation >= Full && bottleneck.Resource is not ("none" or "");
        if (filled.Length == 0)
            return isSaturated ? $"No resource of a single container was full for {SecondsMin} s, but {LossCause.Use(bottleneck)}."
                : "No resource filled up.";
        double first = filled.Min(f => f.Second);
        Filled[] together = [.. filled.Where(f => f.Second <= first)];
        // Among resources that filled in the same second, the one that the report names as the bottleneck comes first.
        Filled named = together.OrderByDescending(f => f.Resource == bottleneck.Resource && IsAt(f, result))
            .ThenByDescending(f => f.Resource == bottleneck.Resource).First();
        string when = first < 1 ? "within the first second" : $"after {NumberFormat.Seconds(first)}";
        string sentence = $"The first resource to fill up was {Name(named)}, {when}";
        if (named.Resource == bottleneck.Name)
        {
            return IsAt(named, result) || !isSaturated ? $"{sentence}."
                : $"{sentence}; over the whole window, that of {bottleneck.Where} was the busiest.";
        }
        return isSaturated ? $"{sentence}; over the whole window, another was busier: {LossCause.Use(bottleneck)}."
            : $"{sentence}, but it was not full for most of the window.";
    }

    /// <summary>Whether a bottleneck is in the container or host of a full resource. It may name a node there, as in "leader
    /// validator-3".</summary>
    private static bool IsAt(Filled filled, RunResult result)
    {
        string where = result.Bottleneck.Place.Id;
        return filled.Where.Id == (result.Nodes.FirstOrDefault(n => n.Id.ToString() == where)?.Container ?? where);
    }

    private static string Name(Filled filled) => ResourceName.Of(filled.Resource).At(filled.Where.Text);

    private static IEnumerable<Filled> Memory(ResourceSeries series) => series.Rows.Where(r => r.MemoryRefusals > 0).Take(1)
        .Select(r => new Filled("memory", ResourcePlace.OfContainer(series.Container), r.Second));

    private static IEnumerable<Filled> Busy(
        ResourceSeries series, (string Resource, bool IsShared, Func<ResourceRow, double> Of)[] resources, double end)
    {
        foreach ((string resource, bool isShared, Func<ResourceRow, double> of) in resources)
        {
            ResourcePlace where = isShared && series.Host is { } host
                ? ResourcePlace.OfHost(host) : ResourcePlace.OfContainer(series.Container);
            if (Start(series.Rows, of, end) is { } second)
                yield return new Filled(resource, where, second);
        }
    }

    /// <summary>The start of the first time in which a resource was full for long enough, or for the whole load if that was
    /// shorter.</summary>
    private static double? Start(IReadOnlyList<ResourceRow> rows, Func<ResourceRow, double> of, double end)
    {
        double seconds = 0;
        double start = 0;
        foreach (ResourceRow row in rows.Where(r => r.Second < end))
        {
            if (of(row) < Full)
            {
                seconds = 0;
                continue;
            }
            if (seconds == 0)
                start = row.Second;
            seconds += row.Seconds;
            if (seconds >= Math.Min(SecondsMin, Math.Floor(end)))
                return start;
        }
        return null;
    }
}
