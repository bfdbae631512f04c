using Aurigraph.Units;

namespace Aurigraph.Reports.Model;

/// <summary>What a cost table admits: that it was fitted to other software, that it failed its check against the network's past, or
/// both.</summary>
/// <param name="Software">Name of that software, as its cost table states it; null for this project's node.</param>
/// <param name="FailedCheck">What was far off in that check; null if nothing was.</param>
/// <param name="IsLive">Whether the figures were measured, and so owe nothing to those costs.</param>
internal sealed record StandIn(string? Software, string? FailedCheck, bool IsLive)
{
    /// <summary>The notice, in whole sentences.</summary>
    public string Text => IsLive
        ? $"This live run runs Aurigraph.Sim’s own node, not {Software}. Its figures say nothing about {Software}."
        : string.Join(' ', Sentences());

    public Caveat Caveat => new(Software is null ? "doubt" : "stand-in", Text);

    /// <summary>The notice with these parts; null if there is nothing to say.</summary>
    public static StandIn? Of(string? software, string? failedCheck, bool isLive)
    {
        string? relevantCheck = isLive ? null : failedCheck;
        return software is null && relevantCheck is null ? null : new StandIn(software, relevantCheck, isLive);
    }

    /// <summary>One notice for all these; null if there is none.</summary>
    public static StandIn? Joined(IReadOnlyList<StandIn> notices) => Of(
        Listed(" and ", notices.Select(n => n.Software)), Listed("; ", notices.Select(n => n.FailedCheck)), notices.All(n => n.IsLive));

    private static string? Listed(string separator, IEnumerable<string?> parts)
    {
        string[] distinct = [.. parts.OfType<string>().Distinct(StringComparer.Ordinal)];
        return distinct.Length == 0 ? null : string.Join(separator, distinct);
    }

    private IEnumerable<string> Sentences()
    {
        if (Software is not null)
        {
            yield return $"Aurigraph.Sim’s own node stands in for {Software}, with fitted costs. That leaves out {Software}’s own "
                + "batching, storage, reads and garbage collection, and its behaviour under faults and overload.";
        }
        if (FailedCheck is not null)
            yield return $"The costs failed their check against the network’s past: {PrintableText.Of(FailedCheck)}.";
    }
}
