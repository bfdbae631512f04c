using System.Globalization;
using Aurigraph.Units;

namespace Aurigraph.Fuzzing;

/// <summary>Formats the result of a campaign for a terminal.</summary>
public static class CampaignText
{
    private const int SeedsShown = 8;

    /// <summary>Returns one line about a campaign in progress.</summary>
    public static string Progress(CampaignResult soFar) => string.Create(CultureInfo.InvariantCulture,
        $"{Counted.Of(soFar.Seeds, "seed")}, {soFar.Seeds / soFar.Seconds:0.0} per second, {Counted.Of(soFar.Failures.Count, "failure")}");

    /// <summary>Returns all lines.</summary>
    /// <param name="result">The result.</param>
    /// <param name="capsules">The file of each failure; empty if none were written.</param>
    public static IEnumerable<string> Lines(CampaignResult result, IReadOnlyList<string> capsules)
    {
        int failed = result.Failures.Sum(f => f.Seeds.Count);
        string verdict = failed == 0 ? "none failed" : $"{failed} failed in {Counted.Of(result.Failures.Count, "way")}";
        yield return $"{Counted.Of(result.Seeds, "seed")}: {verdict}.";
        string simulated = result.VirtualSeconds > 0 ? $", {result.VirtualSeconds:#,0} s of virtual time in {result.Seconds:#,0} s" : "";
        yield return $"  speed     {result.Seeds / result.Seconds:0.0} seeds per second{simulated}";
        if (result.Skipped > 0)
            yield return $"  skipped   {Counted.Of(result.Skipped, "seed")} without a valid scenario, such as {result.SkipReason}";
        foreach (string line in Covered(result))
            yield return line;
        for (int i = 0; i < result.Failures.Count; i++)
        {
            Failure failure = result.Failures[i];
            string more = failure.Seeds.Count > SeedsShown ? ", ..." : "";
            yield return "";
            yield return $"FAILURE     {failure.First.Finding!.Message}";
            yield return $"  seeds     {string.Join(", ", failure.Seeds.Take(SeedsShown))}{more}";
            if (i < capsules.Count)
            {
                yield return $"  scenario  {capsules[i]}";
                yield return $"  next      aurigraph-sim shrink {capsules[i]}";
            }
        }
    }

    /// <summary>Lists the rare events that were reached, a few per line.</summary>
    private static IEnumerable<string> Covered(CampaignResult result)
    {
        const int PerLine = 4;
        IEnumerable<string> counts = result.Coverage.Counts.Select(c => $"{c.Key} {c.Value.ToString("#,0", CultureInfo.InvariantCulture)}");
        return counts.Chunk(PerLine).Select((line, i) => $"  {(i == 0 ? "covered" : ""),-9} {string.Join(", ", line)}");
    }
}
