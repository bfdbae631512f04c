using Aurigraph.Experiment;
using Aurigraph.Scenarios.Compose;
using Aurigraph.Scenarios.Yaml;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Drafts;

/// <summary>The scenario that the containers of a rollout mount. It holds the settings that their Compose file lacks.</summary>
internal sealed class RolloutSource
{
    private readonly MappingNode _root;
    private readonly MappingNode _deployment;
    private readonly Dictionary<NodeId, string> _keys = [];

    private RolloutSource(string path, ScenarioReading reading, ExperimentDefinition experiment)
    {
        (File, Experiment) = (path, experiment);
        _root = (MappingNode)YamlTree.Load(reading.ResolvedYaml, new SourceFile(path, null), new ScenarioErrors())!;
        _deployment = (MappingNode)_root.Find("deployment")!;
        IEnumerable<string> keys = ((SequenceNode)_deployment.Find("containers")!).Items.Cast<MappingNode>()
            .Select(group => Only(group, key => key is not ("role" or "count" or "nodes" or "cores" or "memory")))
            .Select(own => own.Entries.Count == 0 ? "" : $", {SourceText.Inline(own)[2..^2]}")
            .Zip(reading.ContainerGroups, Enumerable.Repeat).SelectMany(same => same);
        foreach ((Container container, string own) in experiment.Deployment.Containers.Zip(keys))
        {
            foreach (NodeId node in container.Nodes)
                _keys[node] = own;
        }
    }

    public string File { get; }

    public ExperimentDefinition Experiment { get; }

    /// <summary>The keys of <c>deployment</c> besides its containers, as YAML.</summary>
    public string DeploymentKeys => SourceText.Write(Only(_deployment, key => key != "containers"));

    /// <summary>The nodes that a service starts with our command <c>node</c>; empty for any other service.</summary>
    public static NodeId[] NodesOf(ComposeService service) => !service.Words.Contains("node") ? []
        : [.. service.Flags.Where(f => f.Name == "--id").SelectMany(f => NodeId.TryParse(f.Value, out NodeId id) ? [id] : (NodeId[])[])];

    /// <summary>Reads the scenario of the first service that runs our nodes.</summary>
    /// <returns>Null if there is no such service; also, with a remark, if the scenario is missing or invalid.</returns>
    public static RolloutSource? Of(IEnumerable<ComposeService> services, List<string> remarks)
    {
        if (services.FirstOrDefault(s => NodesOf(s).Length > 0) is not { } service)
            return null;
        string? target = service.Flags.FirstOrDefault(f => f.Name == "--config").Value;
        string? path = null;
        foreach (ComposeNode volume in service.Node["volumes"]?.AsList ?? [])
        {
            string?[] parts = volume.Text?.Split(':') ?? [volume["source"]?.Text ?? "", volume["target"]?.Text ?? ""];
            if (parts is [{ } source, var mounted, ..] && mounted == target)
                path = volume.At.Resolve(source);
        }
        if (path is null || !System.IO.File.Exists(path))
        {
            remarks.Add("Not read, because it is missing: the scenario.yaml of the rollout, which holds the settings of the nodes.");
            return null;
        }
        ScenarioReading reading = ScenarioReader.Read(path);
        if (reading.IsValid)
            return new(path, reading, reading.Experiment);
        remarks.Add($"Not read, because it is invalid: {path}. `{ProgramName.Text} validate` says why.");
        return null;
    }

    /// <summary>The further keys of the container of a node, as in <see cref="ContainerDraft.Keys"/>; null for an unknown node.</summary>
    public string? KeysOf(NodeId node) => _keys.GetValueOrDefault(node);

    /// <summary>The settings of the nodes as YAML, perhaps with the network.</summary>
    public string Sections(bool withNetwork) => SourceText.Write(Only(_root, key =>
        key is "consensus" or "batching" or "mempool" or "node" or "runtime" or "storage" or "crypto" or "observers"
        || (withNetwork && key == "network")));

    private static MappingNode Only(MappingNode map, Func<string, bool> keeps) =>
        map with { Entries = [.. map.Entries.Where(e => keeps(e.Key.Text))] };
}
