using System.Globalization;
using Aurigraph.Measurement;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Workloads;
using Aurigraph.Units;

namespace Aurigraph.Fuzzing;

/// <summary>Reports a campaign.</summary>
public static class CampaignReport
{
    private const int SeedsShown = 8;
    private const int PairsShown = 4;
    private const int EventsPerLine = 4;
    private const int NameWidth = 10;

    /// <summary>Returns one line about a campaign in progress.</summary>
    public static string Progress(CampaignResult soFar) => string.Create(CultureInfo.InvariantCulture,
        $"{Counted.Of(soFar.Seeds, "seed")}, {soFar.Seeds / soFar.Seconds:0.0} per second, {Counted.Of(soFar.Failures.Count, "failure")}");

    /// <summary>The report of a campaign.</summary>
    /// <param name="result">The result.</param>
    /// <param name="capsules">The file of each failure; empty if none were written.</param>
    /// <param name="caveats">Those of the scenario that was disturbed; none for random scenarios.</param>
    public static Report Of(CampaignResult result, IReadOnlyList<string> capsules, Caveats caveats)
    {
        int failed = result.Failures.Sum(f => f.Seeds.Count);
        string outcome = failed == 0 ? "none failed" : $"{failed} failed in {Counted.Of(result.Failures.Count, "way")}";
        if (result.BetweenProcesses is not null)
            outcome += ", but the application differs between processes";
        return new Report("campaign", $"{Counted.Of(result.Seeds, "seed")}: {outcome}.", caveats)
        {
            Body =
            [
                new Facts([.. Calls(result.Calls), .. Effort(result)]) { NameWidth = NameWidth },
                .. result.Failures.Select((failure, i) => Described(failure, capsules.ElementAtOrDefault(i))),
                .. result.BetweenProcesses is { } difference ? [Described(difference)] : Array.Empty<Section>(),
            ],
        };
    }

    private static IEnumerable<Fact> Calls(ApplicationCalls calls)
    {
        foreach (Warning warning in calls.Warnings)
            yield return new("warning", $"{warning.Code}: {warning.Text}");
        foreach (KindOutcomes counts in calls.Outcomes)
            yield return OutcomeWords.Line(counts);
        if (calls.Changed > 0)
            yield return new("changed", $"{Counted.Of(calls.Changed, "more call")} with another signer, kind, account, number or length");
    }

    /// <summary>The speed, what was skipped, and the rare events that were reached.</summary>
    private static IEnumerable<Fact> Effort(CampaignResult result)
    {
        string simulated = result.VirtualSeconds > 0 ? $", {result.VirtualSeconds:#,0} s of virtual time in {result.Seconds:#,0} s" : "";
        yield return new("speed", $"{result.Seeds / result.Seconds:0.0} seeds per second{simulated}");
        if (result.Skipped > 0)
            yield return new("skipped", $"{Counted.Of(result.Skipped, "seed")} without a valid scenario, such as {result.SkipReason}");
        if (result.Resumptions.LongestSeed is not null)
            yield return new("recovery", Recovery(result.Resumptions, result.Seeds));
        foreach ((int line, string[] counts) in result.Coverage.Counts.Select(c => $"{c.Key} {c.Value:#,0}").Chunk(EventsPerLine).Index())
            yield return new(line == 0 ? "covered" : "", string.Join(", ", counts));
        foreach ((int line, string[] paths) in result.Coverage.Missed.Chunk(EventsPerLine).Index())
            yield return new(line == 0 ? "missed" : "", string.Join(", ", paths));
        if (result.Pairs is { } pairs)
            yield return new("features", Meetings(pairs));
        if (result.VirtualSeconds > 0)
            yield return new("not run", "sockets, TLS, HTTP, gRPC, signatures, RocksDB, LevelDB and other services; they run only live");
    }

    private static string Meetings(FeaturePairs pairs)
    {
        if (pairs.NeverMet.Count == 0)
            return $"all {pairs.Possible} pairs have met";
        string more = pairs.NeverMet.Count > PairsShown ? ", ... (--json lists all)" : "";
        return $"{pairs.NeverMet.Count} of {pairs.Possible} pairs never met: {string.Join(", ", pairs.NeverMet.Take(PairsShown))}{more}";
    }

    private static string Recovery(Resumptions waits, long seeds)
    {
        string expected = waits.AreUsuallyQuick(seeds) ? "" : $", although {100 * Resumptions.QuickShare:0} % should";
        return string.Create(CultureInfo.InvariantCulture,
            $"{seeds - waits.SlowSeeds:#,0} of {Counted.Of(seeds, "seed")} resumed commits within {Resumptions.QuickWait} election " +
            $"timeouts{expected}; seed {waits.LongestSeed} took longest, {waits.LongestWait:0.0} timeouts");
    }

    private static Section Described(Finding difference) => new(new Heading($"FAILURE     {difference.Message}"),
        new Facts([new("next", "mend the application, and run `fuzz` again; no seed can show this")]) { NameWidth = NameWidth });

    private static Section Described(Failure failure, string? capsule)
    {
        string more = failure.Seeds.Count > SeedsShown ? ", ..." : "";
        List<Fact> facts = [new("seeds", string.Join(", ", failure.Seeds.Take(SeedsShown)) + more)];
        if (capsule is not null)
            facts.AddRange([new("scenario", capsule), new("next", $"{ProgramName.Text} shrink {capsule}")]);
        return new Section(new Heading($"FAILURE     {failure.First.Finding!.Message}"), new Facts(facts) { NameWidth = NameWidth });
    }
}
