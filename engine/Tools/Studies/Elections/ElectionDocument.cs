using System.Text.Json.Nodes;
using Aurigraph.Simulation.Elections;
using Aurigraph.Units;

namespace Aurigraph.Studies.Elections;

/// <summary>Writes the JSON document of <c>elections --json</c>, with times in milliseconds. Existing keys must not be removed or change
/// their meaning.</summary>
public static class ElectionDocument
{
    /// <summary>The document as text, with a final newline.</summary>
    public static string Text(ElectionSettings settings, ElectionDistribution times, TimeoutAdvice advice)
    {
        var document = new JsonObject
        {
            ["trials"] = times.Outcomes.Count,
            ["splitVoteRate"] = times.SplitVoteRate,
            ["min"] = times.Min.Milliseconds,
        };
        foreach (int percent in ElectionReport.Percents)
            document[$"p{percent}"] = times.Percentile(percent).Milliseconds;
        document["max"] = times.Max.Milliseconds;
        document["mean"] = times.MeanMilliseconds;
        document["settings"] = SettingsOf(settings);
        document["recommendation"] = Recommendation(settings, advice);
        return JsonText.Of(document);
    }

    private static JsonObject SettingsOf(ElectionSettings settings) => new()
    {
        ["servers"] = settings.Servers,
        ["alive"] = settings.Alive,
        ["range"] = Range(settings.TimeoutMin, settings.TimeoutMax),
        ["oneWay"] = ElectionReport.OneWay(settings),
        ["voteDisk"] = settings.VoteDisk.ToString(),
        ["unequalLogs"] = settings.UnequalLogs,
        ["freshTimers"] = settings.FreshTimers,
        ["preVote"] = settings.PreVote,
        ["seed"] = settings.Seed,
    };

    private static JsonObject Recommendation(ElectionSettings settings, TimeoutAdvice advice) => new()
    {
        ["range"] = advice.Recommended is { } range ? Range(range.Min, range.Max) : null,
        ["min"] = advice.Recommended?.Min.Milliseconds,
        ["max"] = advice.Recommended?.Max.Milliseconds,
        ["rule"] = TimeoutAdvice.Rule,
        ["trials"] = TimeoutAdvice.TrialsFor(settings.Servers),
        ["candidates"] = new JsonArray([.. advice.Candidates.Select(Candidate)]),
    };

    private static JsonObject Candidate(TimeoutCandidate candidate) => new()
    {
        ["range"] = Range(candidate.Min, candidate.Max),
        ["splitVoteRate"] = candidate.Distribution?.SplitVoteRate,
        ["p50"] = candidate.Distribution?.Percentile(50).Milliseconds,
        ["p99"] = candidate.Distribution?.Percentile(99).Milliseconds,
    };

    private static string Range(Duration min, Duration max) => $"{min}..{max}";
}
