using Aurigraph.Experiment;
using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Scenarios.Yaml;

namespace Aurigraph.Scenarios.Advice;

/// <summary>Warns of overrides that change nothing, because other keys or later overrides replace them everywhere.</summary>
internal static class OverrideAdvice
{
    /// <summary>Returns these warnings.</summary>
    /// <param name="overrides">The overrides, in order.</param>
    /// <param name="experiment">The experiment with all of them.</param>
    /// <param name="root">Its keys.</param>
    public static IEnumerable<ScenarioWarning> Of(
        IReadOnlyList<(string Path, SourceNode Value)> overrides, ExperimentDefinition experiment, KeyValues root)
    {
        WarningList warnings = new();
        void Warn(string path, string? reason) =>
            warnings.When(reason is not null, ScenarioWarning.NoEffect, $"Setting `{path}` changes nothing: {reason}.");
        for (int i = 0; i < overrides.Count; i++)
        {
            (string path, SourceNode value) = overrides[i];
            if (overrides.Skip(i + 1).Select(o => o.Path).FirstOrDefault(p => Covers(p, path)) is { } later)
            {
                Warn(path, $"`{later}` is set after it and replaces it. Swap the two");
                continue;
            }
            foreach (string key in Keys(path, value))
                Warn(key, Replacement(key, experiment, root));
        }
        return warnings.Warnings.Distinct();
    }

    /// <summary>Whether one path replaces the value at another. Setting the same path again is the documented way to correct it.</summary>
    private static bool Covers(string outer, string inner)
    {
        string[] above = Steps(outer), below = Steps(inner);
        return outer != inner && above.Length <= below.Length && above.Zip(below).All(s => s.First == s.Second || s.First == "*");
    }

    private static string[] Steps(string path) => path.Split(['.', '[', ']'], StringSplitOptions.RemoveEmptyEntries);

    /// <summary>The keys that an override sets. A group sets each of its keys.</summary>
    private static IEnumerable<string> Keys(string path, SourceNode value) =>
        value is MappingNode map && map.Find(UncertainForm.Value) is null && path != "network.default.latency"
            ? map.Entries.SelectMany(e => Keys($"{path}.{e.Key.Text}", e.Value)) : [path];

    /// <summary>What replaces a key, and what to set instead; null if the key applies somewhere.</summary>
    private static string? Replacement(string key, ExperimentDefinition experiment, KeyValues root)
    {
        Deployment deployment = experiment.Deployment;
        bool AllHosts(Func<Container, string?> idOf, Func<Host, bool> states) =>
            deployment.Containers.All(c => deployment.Hosts.Any(h => h.Id == idOf(c) && states(h)));
        static string? DiskHost(Container container) => container.HasOwnDisk ? null : container.Host;
        return Steps(key) switch
        {
            [.., "storage", "cache"] when experiment.Storage.Engine != StateEngine.Memory && !experiment.LooksUpState() =>
                "with `storage.state: memory`, the balances replace the cache. Set `storage.state=disk` to use one",
            [var group, var name] when AllContainersState(root, group, name) => Instead($"deployment.containers[*].{key}", "container"),
            ["network", "nic"] when AllHosts(c => c.HostOnNetwork, h => h.Nic is not null) => Instead("deployment.hosts[*].nic", "host"),
            ["costs", "diskBandwidth"] when AllHosts(DiskHost, h => h.Disk?.Bandwidth is not null) =>
                Instead("deployment.hosts[*].disk.bandwidth", "host"),
            ["costs", "diskSyncLatency"] when AllHosts(DiskHost, h => h.Disk?.SyncLatency is not null) =>
                Instead("deployment.hosts[*].disk.syncLatency", "host"),
            ["costs", "diskReadIops"] when AllHosts(DiskHost, h => h.Disk?.ReadIops is not null) =>
                Instead("deployment.hosts[*].disk.readIops", "host"),
            ["costs", "diskReadLatency"] when AllHosts(DiskHost, h => h.Disk?.ReadLatency is not null) =>
                Instead("deployment.hosts[*].disk.readLatency", "host"),
            ["network", "default", var name, ..] when AllLinksState(experiment, root, name) => Instead($"network.links[*].{name}", "link"),
            ["batching", "maxDelay"] when experiment.Batching.Policy == BatchingPolicy.Waiting =>
                "with `batching.policy: waiting`, `batching.underWay` decides when a batch closes. Set `batching.policy=age` to use it",
            _ => null,
        };
    }

    private static string Instead(string path, string item) => $"every {item} has its own, `{path}`. Set that, with `[*]` for all of them";

    private static bool AllContainersState(KeyValues root, string group, string name) =>
        root.Get(ScenarioKeys.Deployment).Get(DeploymentKeys.Containers).All(container =>
            container.Value.Group.Keys.FirstOrDefault(k => k.Name == group) is { } key && container.Value.Has(key)
            && container.Value.Value(key) is KeyValues own && States(own, name));

    /// <summary>Whether links between regions connect all containers, and none of the links inherits a key of the default link.</summary>
    private static bool AllLinksState(ExperimentDefinition experiment, KeyValues root, string name)
    {
        IGrouping<string?, Container>[] regions = [.. experiment.Deployment.Containers.GroupBy(c => c.Region)];
        IReadOnlyList<ListItem<KeyValues>> links = root.Get(ScenarioKeys.Network).Readable(NetworkKeys.Links);
        return links.Count > 0 && links.All(link => States(link.Value, name)) && regions.All(from => regions
            .Where(to => to != from || from.Count() > 1)
            .All(to => !ReferenceEquals(experiment.Network.Between("", from.Key, "", to.Key), experiment.Network.Default)));
    }

    private static bool States(KeyValues values, string name) => values.Group.Keys.Any(k => k.Name == name && values.IsWritten(k));
}
