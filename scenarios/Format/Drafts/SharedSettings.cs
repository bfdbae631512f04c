using Aurigraph.Consensus;
using Aurigraph.Scenarios.Compose;
using Aurigraph.Scenarios.Yaml;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Drafts;

/// <summary>Time-outs and batches: each service may have its own, but a scenario has one value for all nodes.</summary>
internal static class SharedSettings
{
    /// <summary>The sections <c>consensus</c> and <c>batching</c> as YAML, and the longest election timeout in milliseconds.</summary>
    /// <param name="nodes">The settings of all nodes.</param>
    /// <param name="remarks">Gets what is guessed or contradictory.</param>
    public static (string Yaml, double ElectionMax) Of(IReadOnlyList<(NodeRole Role, ServiceSettings Settings)> nodes, List<string> remarks)
    {
        SettingValue? Shared(NodeSetting setting, NodeRole first)
        {
            SettingValue[] all = [.. nodes.Where(n => n.Role == first).Select(n => n.Settings[setting]).OfType<SettingValue>()];
            all = all.Length > 0 ? all : [.. nodes.Select(n => n.Settings[setting]).OfType<SettingValue>()];
            SettingValue? most = all.GroupBy(v => v.Value).MaxBy(g => g.Count())?.First();
            if (most is null || nodes.All(n => n.Settings[setting] is not { } own || own.Value == most.Value))
                return most is { IsGuess: true } ? most with { Source = $"{most.Source}; unit guessed" } : most;
            remarks.Add($"The services differ in {most.Source}. A scenario has one value, so {most.Value} is a guess.");
            return most with { Source = $"{most.Source}; guessed, because the services differ" };
        }
        SettingValue? election = Shared(NodeSetting.Election, NodeRole.Validator);
        SettingValue? max = Shared(NodeSetting.ElectionMax, NodeRole.Validator);
        SettingValue? heartbeat = Shared(NodeSetting.Heartbeat, NodeRole.Validator);
        SettingValue? size = Shared(NodeSetting.BatchSize, NodeRole.Business), delay = Shared(NodeSetting.BatchDelay, NodeRole.Business);
        if (nodes.Any(n => n.Role == NodeRole.Validator && n.Settings.IsEtcd))
        {
            election ??= new(1_000, "guessed: the default of etcd", IsGuess: true);
            heartbeat ??= new(100, "guessed: the default of etcd", IsGuess: true);
        }
        double usualElection = ConsensusSettings.Default.ElectionTimeoutMin.Nanoseconds / 1e6;
        if (election is null && max is not null)
            election = new(max.Value / 2, $"guessed: half of {max.Source}", IsGuess: true);
        if (election is null && heartbeat?.Value * 3 > usualElection)
            election = new(heartbeat!.Value * 10, "guessed: ten heartbeats", IsGuess: true);
        if (election is not null && heartbeat?.Value >= election.Value)
        {
            remarks.Add($"Not read, because it is not below the election timeout: {heartbeat!.Source}.");
            heartbeat = null;
        }
        if (election is not null && max?.Value <= election.Value)
        {
            remarks.Add($"Not read, because it is not above the shortest election timeout: {max!.Source}.");
            max = null;
        }
        if (heartbeat is null && election?.Value < usualElection)
            heartbeat = new(election!.Value / 3, "guessed: a third of the election timeout", IsGuess: true);
        (string Name, SettingValue? Value)[] keys =
            [("election timeout", election), ("heartbeat", heartbeat), ("batch size", size), ("batch delay", delay)];
        if (keys.Where(k => k.Value is null).Select(k => k.Name).ToArray() is { Length: > 0 } unstated)
            remarks.Add($"Not stated, so the defaults are a guess: {NameList.Of(unstated)}.");
        string consensus = Line("electionTimeout", election, v => max is null ? Time(v) : $"{{ min: {Time(v)}, max: {Time(max.Value)} }}")
            + Line("heartbeat", heartbeat, Time);
        string batching = Line("maxTransactions", size, v => $"{v:0}") + Line("maxDelay", delay, Time);
        return ((consensus.Length > 0 ? $"consensus:\n{consensus}" : "") + (batching.Length > 0 ? $"batching:\n{batching}" : ""),
            max?.Value ?? (2 * (election?.Value ?? usualElection)));
    }

    private static string Time(double milliseconds) => $"{milliseconds:0.######}ms";

    private static string Line(string key, SettingValue? value, Func<double, string> text) =>
        value is null ? "" : $"  {key}: {text(value.Value)} # {CommentText.Of(value.Source)}\n";
}
