using Aurigraph.Experiment;
using Aurigraph.Scenarios.Compose;
using Aurigraph.Scenarios.Yaml;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Drafts;

/// <summary>Makes a scenario from the services of a Docker Compose project.</summary>
public sealed class ComposeDraft
{
    private const double CoresUnstated = 2;
    private const double RateUnstated = 1_000;
    private const long MemoryUnstated = 2_000_000_000;
    private const long MemoryMax = 1_000_000_000_000;

    /// <summary>Keys of a service that change its speed, and that a draft does not follow.</summary>
    private static readonly string[] UnreadKeys =
        ["cpu_shares", "cpu_percent", "cpu_rt_runtime", "blkio_config", "pids_limit", "storage_opt", "configs", "deploy.placement"];

    private readonly DraftChoices _choices;
    private readonly List<string> _remarks;
    private readonly RolloutSource? _rollout;

    private ComposeDraft(ComposeProject project, DraftChoices choices)
    {
        (_choices, _remarks) = (choices, [.. project.Remarks]);
        _rollout = RolloutSource.Of(project.Services, _remarks);
    }

    /// <summary>Reads a project.</summary>
    /// <param name="request">Its files, profiles and variables.</param>
    /// <param name="choices">What the user chose; it wins over the files.</param>
    /// <exception cref="ComposeException">The project is invalid or exceeds a limit.</exception>
    public static ScenarioDraft Read(ComposeRequest request, DraftChoices choices)
    {
        var project = ComposeProject.Load(request);
        return new ComposeDraft(project, choices).Draft(project);
    }

    private ScenarioDraft Draft(ComposeProject project)
    {
        // In a rollout, every node runs our command.
        Member[] members = [.. ServiceRoles.Of(project.Services).Where(n => _rollout is null || RolloutSource.NodesOf(n.Service).Length > 0)
            .Select(n => new Member(n.Service, n.Role, n.IsGuess, new ServiceSettings(n.Service), RolloutSource.NodesOf(n.Service)))];
        List<Part> parts = [.. members.Select(PartOf), .. OnOtherHosts(members)];
        List<ContainerDraft> containers = Grouped(parts);
        NodeRole admits = _rollout?.Experiment.Workload.SubmitTo is { } own && containers.Exists(c => c.Role == own)
            ? own : NodeRole.Business;
        Complete(containers, NodeRole.Validator, _choices.Validators, 4);
        Complete(containers, NodeRole.Business, _choices.Business, admits == NodeRole.Business ? 1 : 0);
        if (project.Services.Except(members.Select(m => m.Service)).Select(s => s.Name).ToArray() is { Length: > 0 } beside)
            _remarks.Add($"Left out, because they seem to run beside the ledger: {NameList.Of(beside)}.");
        (string settings, double electionMax) = _rollout is null
            ? SharedSettings.Of([.. members.Select(m => (m.Role, m.Settings))], _remarks)
            : (_rollout.Sections(_choices.Network is null), _rollout.Experiment.Consensus.ElectionTimeoutMax.Nanoseconds / 1e6);
        if (_rollout is null)
            RemarkOn(members);
        string[] guesses = [.. Names((_choices.Rate is null, "the load (--rate)"),
            (_choices.Network is null && _rollout is null, "the network (--network)"), (true, "the size of transactions, the thresholds"))];
        string files = NameList.Of(project.Files.Append(_rollout?.File).OfType<string>().Select(f => Path.GetFileName(f)));
        string[] remarks = [$"Made from {files}. Check the roles, and every number that is called a guess.", .. _remarks,
            $"Each of these is a guess: {string.Join(", ", guesses)}."];
        ScenarioDraft draft = new(_choices.Name, [.. containers.OrderBy(c => c.Role)], _choices.Rate ?? RateUnstated)
        {
            Remarks = [.. remarks.Distinct().Select(CommentText.Of)],
            Settings = settings,
            DeploymentKeys = _rollout?.DeploymentKeys,
            SubmitTo = admits,
            WarmupSeconds = Math.Max(2, (int)Math.Ceiling(2 * electionMax / 1_000)),
        };
        return draft with { Network = _choices.Network ?? (_rollout is null ? draft.Network : null) };
    }

    private Part PartOf(Member member)
    {
        (ComposeService service, ServiceSettings settings) = (member.Service, member.Settings);
        SettingValue? threads = settings[NodeSetting.Threads], cache = settings[NodeSetting.Cache];
        SettingValue? buffer = settings[NodeSetting.WriteBuffer], heap = settings[NodeSetting.Heap];
        // Without a limit, a heap is taken for three quarters of the memory.
        long memory = (_choices.Memory ?? service.Memory)?.Bytes
            ?? (Math.Max(service.ReservedMemory?.Bytes ?? 0, (long)(heap?.Value * 4 / 3e6 ?? 0) * 1_000_000) is > 0 and var hinted
                ? hinted : MemoryUnstated);
        double cores = _choices.Cores ?? service.Cores ?? service.ReservedCores ?? CoresUnstated;
        if (memory > MemoryMax || cores is < 0.01 or > 1_024)
            _remarks.Add($"{service.Name}: a container has 0.01 to 1,024 cores and at most 1 TB, so the nearest of these was taken.");
        string storage = string.Join(", ", Names((cache is not null, $"cache: {Size(cache)}"),
            (buffer is not null, $"writeBuffer: {Size(buffer)}")));
        string keys = (threads is null ? "" : $", node: {{ threads: {threads.Value:0} }}")
            + (storage.Length == 0 ? "" : $", storage: {{ {storage} }}");
        ContainerDraft container = new(member.Role, 1, Math.Clamp(cores, 0.01, 1_024), new ByteCount(Math.Min(memory, MemoryMax)))
        {
            Nodes = member.Ids.Length > 0 ? member.Ids.Length : (int)(settings[NodeSetting.Nodes]?.Value ?? 1),
            Keys = (member.Ids is [var first, ..] ? _rollout?.KeysOf(first) : null) ?? keys,
        };
        return new(container, service.Name, service.Replicas ?? 1, member.Ids is [var id, ..] ? id.Number : 0,
        [
            .. Names((member.IsGuess, "role"), (service.Replicas is null, "count"), (settings[NodeSetting.Nodes]?.IsGuess == true, "nodes"),
                ((_choices.Cores ?? service.Cores) is null, "cores"), ((_choices.Memory ?? service.Memory) is null, "memory"),
                (cache?.IsGuess == true, "unit of cache"), (buffer?.IsGuess == true, "unit of writeBuffer")),
        ]);

        static string Size(SettingValue? size) => ContainerDraft.Size((long)(size?.Value ?? 0));
    }

    /// <summary>The file of one host has only its own containers, but its scenario has all.</summary>
    private Part[] OnOtherHosts(Member[] members)
    {
        if (_rollout is null || !members.All(m => m.Service.Node["network_mode"]?.Text == "host"))
            return [];
        HashSet<NodeId> here = [.. members.SelectMany(m => m.Ids)];
        Container[] others = [.. _rollout.Experiment.Deployment.Containers.Where(c => !here.Overlaps(c.Nodes))];
        if (others.Length > 0)
            _remarks.Add($"On other hosts, and so taken from the scenario of the rollout: {NameList.Of(others.Select(c => c.Id))}.");
        return [.. others.Select(c => new Part(new(c.Role, 1, _choices.Cores ?? c.Cores, _choices.Memory ?? c.Memory)
        {
            Nodes = c.Nodes.Count,
            Keys = _rollout.KeysOf(c.Nodes[0]) ?? "",
        }, c.Id, 1, c.Nodes[0].Number, []))];
    }

    /// <summary>Joins equal containers. In a rollout only neighbours are joined, so that the nodes keep their numbers.</summary>
    private static List<ContainerDraft> Grouped(List<Part> parts)
    {
        List<List<Part>> groups = [];
        Dictionary<(ContainerDraft, string), List<Part>> byKind = [];
        foreach (Part part in parts.OrderBy(p => p.Container.Role).ThenBy(p => p.FirstNode))
        {
            (ContainerDraft, string) kind = (part.Container, string.Concat(part.Guesses));
            if (!byKind.TryGetValue(kind, out List<Part>? group) || (part.FirstNode > 0 && group != groups[^1]))
                groups.Add(byKind[kind] = group = []);
            group.Add(part);
        }
        return groups.ConvertAll(g => g[0].Container with
        {
            Count = g.Sum(p => p.Count),
            Origin = (g.Count <= 3 ? NameList.Of(g.Select(p => p.Name)) : $"{NameList.Of([g[0].Name])} to {NameList.Of([g[^1].Name])}")
                + (g[0].Guesses.Length > 0 ? $"; {string.Join(" and ", g[0].Guesses)} guessed" : ""),
        });
    }

    /// <summary>Gives a role the number of containers that the user chose, or adds those that a network needs.</summary>
    private void Complete(List<ContainerDraft> containers, NodeRole role, int? chosen, int needed)
    {
        ContainerDraft? first = containers.Find(c => c.Role == role);
        if (first is null && (chosen ?? needed) > 0)
        {
            string[] guesses =
                [.. Names((chosen is null, "count"), (_choices.Cores is null, "cores"), (_choices.Memory is null, "memory"))];
            containers.Add(new(role, chosen ?? needed, _choices.Cores ?? CoresUnstated, _choices.Memory ?? new ByteCount(MemoryUnstated),
                "added: a network needs them" + (guesses.Length > 0 ? $"; {string.Join(" and ", guesses)} guessed" : "")));
            _remarks.Add($"No service seems to be a {role.ToString().ToLowerInvariant()} node, so those in the scenario are a guess.");
        }
        else if (first is not null && chosen is { } count && count != containers.Where(c => c.Role == role).Sum(c => c.Count))
        {
            containers.RemoveAll(c => c.Role == role);
            containers.Add(first with { Count = count, Origin = $"count from the command line; otherwise like {first.Origin}" });
        }
    }

    private void RemarkOn(Member[] members)
    {
        void Remark(string text, IEnumerable<string> names)
        {
            if (NameList.Of(names) is { Length: > 0 } list)
                _remarks.Add($"{text}: {list}.");
        }
        IEnumerable<string> Those(Func<Member, bool> holds) => members.Where(holds).Select(m => m.Service.Name);
        Remark("The role is a guess; NODE_TYPE=validator, business or slim states it", Those(m => m.IsGuess));
        Remark("One node per container is a guess; if there are more, set `nodes`",
            Those(m => m.Ids.Length == 0 && m.Settings[NodeSetting.Nodes] is null));
        Remark("The number of threads is a guess", Those(m => m.Settings[NodeSetting.Threads] is null));
        Remark("The cache is a guess", Those(m => m.Settings[NodeSetting.Cache] is null));
        Remark("The heap may grow beyond the memory limit, which is what the scenario has",
            Those(m => m.Settings[NodeSetting.Heap]?.Value > m.Service.Memory?.Bytes));
        Remark("The heap is below the memory limit, but simulated nodes may use all of that",
            Those(m => m.Settings[NodeSetting.Heap]?.Value < m.Service.Memory?.Bytes));
        Remark("Variables and flags that were not read", members.Where(m => m.Ids.Length == 0).SelectMany(m => m.Settings.Unread));
        Remark("Keys that were not read", UnreadKeys.Where(key => members.Any(m => m.Service.Find(key) is not null)));
        Remark("Mounted files were not read, and may hold settings",
            Those(m => m.Service.Node["volumes"]?.AsList.Any(v => (v["source"] ?? v).Text is ['.' or '/' or '~', ..]) == true));
    }

    private static IEnumerable<string> Names(params (bool Holds, string Name)[] all) => all.Where(n => n.Holds).Select(n => n.Name);

    private sealed record Member(ComposeService Service, NodeRole Role, bool IsGuess, ServiceSettings Settings, NodeId[] Ids);

    private sealed record Part(ContainerDraft Container, string Name, int Count, int FirstNode, string[] Guesses);
}
