using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Reports.Text;

/// <summary>Words for a live run on a cluster.</summary>
internal static class ClusterText
{
    /// <summary>The hosts, and the largest error between two of their clocks.</summary>
    public static string Line(RunResult result)
    {
        string lost = Lost(result) is { Length: > 0 } hosts ? $", {hosts} lost" : "";
        return result.Cluster is [var only] ? $"host {only.Id}{lost}; all times are from its clock"
            : $"{Counted.Of(result.Cluster.Count, "host")}{lost}; a time between two of them is off by at most {Bound(result)}";
    }

    /// <summary>The largest error between the clocks of two hosts.</summary>
    public static string Bound(RunResult result) =>
        NumberFormat.Milliseconds(result.Cluster.Select(h => h.ClockBoundMs).OrderDescending().Take(2).Sum());

    /// <summary>A sentence for each lost host, each followed by a space.</summary>
    public static string Losses(RunResult result) => string.Concat(result.Cluster.Where(h => h.LostAtMs is not null)
        .Select(h => $"Host {h.Id} was lost after {NumberFormat.Seconds(h.LostAtMs / 1e3)}. "));

    private static string Lost(RunResult result) =>
        string.Join(" and ", result.Cluster.Where(h => h.LostAtMs is not null).Select(h => h.Id));
}
