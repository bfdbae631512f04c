using Aurigraph.Experiment;
using Aurigraph.Live.Network;
using Aurigraph.Live.Nodes;
using Aurigraph.Measurement;
using Aurigraph.Runs;
using Aurigraph.Scenarios;
using Aurigraph.Scenarios.Yaml;
using Aurigraph.Testbed.Hosts.Links;
using Aurigraph.Testbed.Sessions;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Hosts;

/// <summary>Places the containers of an experiment on the workers of a cluster. Whatever can be checked is checked before a node
/// starts. Disposing ends the nodes.</summary>
/// <param name="scenario">The scenario.</param>
/// <param name="experiment">Its experiment, or a variant of it.</param>
internal sealed class ClusterRun(LoadedScenario scenario, ExperimentDefinition experiment) : IAsyncDisposable
{
    private readonly Dictionary<NodeId, NodeAddress> _addresses = [];

    /// <summary>The places on the workers.</summary>
    public HostSites Sites { get; } = new();

    /// <summary>Places the containers, has the run carried out, and ends the nodes.</summary>
    /// <param name="cluster">The coordinator.</param>
    /// <param name="options">The run, as it would be on this machine.</param>
    /// <param name="run">Carries out the run on the cluster.</param>
    /// <param name="cancellation">Cancels the preparation.</param>
    /// <exception cref="Workers.ClusterException">A host has no worker, or not the right one.</exception>
    /// <exception cref="LiveRunException">A host cannot run its part.</exception>
    public async Task<LiveOutcome> RunAsync(
        HostCluster cluster, LiveRunOptions options, Func<LiveRunOptions, Task<LiveOutcome>> run, CancellationToken cancellation)
    {
        await using (this.ConfigureAwait(false))
        {
            await OpenAsync(cluster, cancellation).ConfigureAwait(false);
            MeasuredLinks links = await Sites.MeasureLinksAsync(withBandwidth: false, cancellation).ConfigureAwait(false);
            Warning[] notes = [.. HostFit.Shared(Sites.All.Select(s => s.Machine)), .. links.Differences(experiment)];
            foreach (Warning note in notes)
                options.Log($"warning: {note.Text}");
            try
            {
                LiveOutcome seen = await run(await PrepareAsync(options, cancellation).ConfigureAwait(false)).ConfigureAwait(false);
                ClusterHost[] hosts = [.. seen.Result.Cluster.Select(h => h with { LatencyMs = links.FarthestMs(h.Id) })];
                return seen with { Result = seen.Result with { Cluster = hosts, Warnings = [.. notes, .. seen.Result.Warnings] } };
            }
            catch (LiveRunException failure) when (failure.Evidence.Count > 0)
            {
                Sites.KeepsFolders = true;
                throw;
            }
            finally
            {
                foreach (HostSite site in Sites.All.Where(_ => Sites.KeepsFolders || options.KeepsFolder))
                    options.Log($"Host {site.Id} keeps the data and logs of its nodes in {site.Place.Folder}.");
            }
        }
    }

    /// <summary>Waits for the workers, checks their machines, and gives each node an address.</summary>
    /// <exception cref="Workers.ClusterException">A host has no worker, or not the right one.</exception>
    /// <exception cref="LiveRunException">A host is too small, or its ports cannot be used.</exception>
    public async Task OpenAsync(HostCluster cluster, CancellationToken cancellation)
    {
        string[] ids =
            [.. experiment.Deployment.Hosts.Select(h => h.Id).Where(id => experiment.Deployment.Containers.Any(c => c.Host == id))];
        IReadOnlyList<JoinedHost> workers = await cluster.AwaitAsync(ids.Length == 0 ? null : ids, cancellation).ConfigureAwait(false);
        if (ids.Length == 0 && workers.Count > 1)
            throw Refusal($"{scenario.File} places no container on a host, but {workers.Count} workers have joined. "
                + "List them in `deployment.hosts`, and give each group of containers its `host`.");
        var stated = new AddressBook(experiment);
        foreach (JoinedHost worker in workers)
        {
            Container[] containers = ContainersOf(worker.Id);
            NodeId[] nodes = NodesOf(worker.Id);
            bool isOpen = scenario.Reading.LeavesPortsOpen;
            HostSite site = await Sites.OpenAsync(worker, new HostRequest.Open(
                experiment.Deployment.HostOf(containers[0])?.Address, isOpen ? nodes.Length * LiveSettings.PortsPerNode : 0,
                isOpen ? [] : [.. nodes.SelectMany(n => Enumerable.Range(stated.All[n].Port, LiveSettings.PortsPerNode))]),
                cancellation).ConfigureAwait(false);
            if (!cluster.TakesSmallHosts && HostFit.Shortage(experiment, site.Machine, containers) is { } shortage)
                throw Refusal(shortage);
            foreach ((int i, NodeId node) in nodes.Index())
            {
                _addresses[node] = experiment.Live.Addresses.GetValueOrDefault(node) ?? new NodeAddress(
                    site.Place.Address, isOpen ? site.Place.FirstPort + (i * LiveSettings.PortsPerNode) : stated.All[node].Port);
            }
        }
        if (_addresses.SelectMany(a => Enumerable.Range(a.Value.Port, LiveSettings.PortsPerNode).Select(port => (Node: a, Port: port)))
            .GroupBy(p => $"{p.Node.Value.Host}:{p.Port}", p => p.Node.Key).FirstOrDefault(p => p.Skip(1).Any()) is { } shared)
            throw Refusal($"{string.Join(" and ", shared)} would both listen on {shared.Key}. A worker's nodes take three ports each from "
                + "its --listen on; give the workers ports that are further apart.");
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => Sites.DisposeAsync();

    private async Task<LiveRunOptions> PrepareAsync(LiveRunOptions options, CancellationToken cancellation)
    {
        string? secret = experiment.Live is { Certificates: null, Secret: null } ? ClusterSecret.Draw() : null;
        List<RemoteHost> hosts = [];
        foreach (HostSite site in Sites.All)
        {
            LiveSettings live = experiment.Live with
            {
                Listen = experiment.Live.Listen is "0.0.0.0" or "::" ? experiment.Live.Listen : site.Place.Address,
                Addresses = _addresses,
                Access = LiveSession.LeavesCredentialsToRollout(experiment.Live) ? ClientAccess.Open : experiment.Live.Access,
                Secret = secret is null ? experiment.Live.Secret : $"{site.Place.Folder}/{LiveSession.SecretName}",
            };
            Container[] containers = ContainersOf(site.Id);
            hosts.Add(new RemoteHost(site.Worker, site.Machine, NodesOf(site.Id), new RunFolder(options.WorkFolder)));
            await site.Worker.TryAsync(new HostRequest.Prepare(
                experiment with { Live = live }, options.Command is null ? null : YamlWith(live), options.Digest.ToArray(), secret,
                [.. experiment.Deployment.Containers.Index().Where(c => containers.Contains(c.Item)).Select(c => c.Index)],
                options.KeepsFolder, options.JournalsMessages, options.RequiredServices)).WaitAsync(cancellation).ConfigureAwait(false);
            // Its clock is known from the first answer on.
            if (!await site.Worker.PingAsync().WaitAsync(cancellation).ConfigureAwait(false))
                throw Refusal($"Host {site.Id} was lost: {site.Worker.Loss}. Nothing was measured.");
        }
        return options with
        {
            Experiment = experiment with { Live = experiment.Live with { Addresses = _addresses } },
            Identity = options.Identity with { Environment = Sites.All[0].Machine.Environment },
            Hosts = hosts,
        };
    }

    private Container[] ContainersOf(string host) => [.. experiment.Deployment.Containers.Where(c => (c.Host ?? host) == host)];

    private NodeId[] NodesOf(string host) => [.. ContainersOf(host).SelectMany(c => c.Nodes).Order()];

    private string YamlWith(LiveSettings live)
    {
        IEnumerable<string> addresses =
            live.Addresses.Select(a => $"{{node: {a.Key}, at: {YamlString.Quoted($"{a.Value.Host}:{a.Value.Port}")}}}");
        ScenarioReading reading = ScenarioReader.ReadText(ExportUses.YamlFor(scenario.Reading, live), LiveSession.ScenarioName,
        [
            $"live.listen={YamlString.Quoted(live.Listen)}", $"live.addresses=[{string.Join(", ", addresses)}]",
            .. live.Access == ClientAccess.Open ? ["live.access=open"] : (string[])[],
            .. live.Secret is { } file ? [$"live.secret={YamlString.Quoted(file)}"] : (string[])[],
        ]);
        return reading.IsValid ? reading.ResolvedYaml : throw Refusal($"{scenario.File} cannot be given to the hosts: {reading.Errors[0]}");
    }

    private static LiveRunException Refusal(string message) => new(message) { IsRefusal = true };
}
