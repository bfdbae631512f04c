using Aurigraph.Consensus.Membership;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Recording;

/// <summary>Tracks the members of the cluster, by the newest configuration that any validator uses.</summary>
/// <param name="first">The initial voters.</param>
/// <param name="rule">The quorum rule.</param>
public sealed class MembershipRecorder(IReadOnlyList<NodeId> first, QuorumRule rule)
{
    private const long UnknownDiskGeneration = -1;

    private readonly Dictionary<NodeId, long> _diskGenerations = [];
    private readonly Dictionary<NodeId, LogIndex> _reached = [];
    private LogIndex _index;
    private MemberConfiguration? _configuration;
    private IReadOnlyList<NodeId> _earlierVoters = first;

    /// <summary>The current voters, in order.</summary>
    public IReadOnlyList<NodeId> Voters { get; private set; } = first;

    /// <summary>The voters that can count towards a quorum. Excludes a node that lost its disk until it joins again, although its old disk
    /// generation is still a voter.</summary>
    public IEnumerable<NodeId> Counted =>
        Voters.Where(v => _diskGenerations.GetValueOrDefault(v) == (_configuration?.DiskGenerationOf(v) ?? 0));

    /// <summary>The current voters and learners.</summary>
    public IReadOnlyList<NodeId> Members { get; private set; } = first;

    /// <summary>The members, and the validators that were removed while no quorum of the voters knows it. The others may still need the
    /// votes of those to elect a leader, so they must not be stopped yet.</summary>
    public IReadOnlyList<NodeId> Needed { get; private set; } = first;

    /// <summary>The number of voters in a quorum.</summary>
    public int Quorum => rule.Size(Voters.Count);

    /// <summary>Returns whether a node takes part in the network. False for a validator that does not vote yet, or no longer
    /// votes.</summary>
    public bool Counts(NodeId node) => node.Role != NodeRole.Validator || Voters.Contains(node);

    /// <summary>Whether some validators can elect a leader as far as the last change of members is concerned. If none of them knows that
    /// it was committed, they still count the voters before it.</summary>
    public bool AgreeOnVoters(IReadOnlyCollection<NodeId> validators) => validators.Any(v => _reached.GetValueOrDefault(v) >= _index)
        || _earlierVoters.Intersect(validators).Count() >= rule.Size(_earlierVoters.Count);

    /// <summary>Raised when <see cref="Members"/> or <see cref="Needed"/> have changed.</summary>
    public event Action? Changed;

    /// <summary>A validator uses the configuration of an entry from now on.</summary>
    /// <param name="index">The index of the entry.</param>
    /// <param name="configuration">The configuration.</param>
    public void OnConfigurationAdopted(LogIndex index, MemberConfiguration configuration)
    {
        ArgumentNullException.ThrowIfNull(configuration);
        if (index >= _index)
            _configuration = configuration;
        if (index <= _index)
            return;
        _earlierVoters = Voters;
        (_index, Voters, Members) = (index, configuration.AllVoters, configuration.Members);
        Needed = [.. Needed.Union(Members)];
        Changed?.Invoke();
    }

    /// <summary>A node knows the members as of an entry, because it has adopted them or has restored a snapshot.</summary>
    public void OnReached(NodeId node, LogIndex index)
    {
        _reached[node] = LogIndex.Max(index, _reached.GetValueOrDefault(node));
        if (Needed.Count == Members.Count || Voters.Count(voter => _reached.GetValueOrDefault(voter) >= _index) < Quorum)
            return;
        Needed = Members;
        Changed?.Invoke();
    }

    /// <summary>A node lost its disk and has a new disk generation, or reports its disk generation for the first time.</summary>
    public void OnDiskGeneration(NodeId node, long diskGeneration) => _diskGenerations[node] = diskGeneration;

    /// <summary>A node died. Its disk generation is unknown until it reports it again.</summary>
    public void OnDied(NodeId node) => _diskGenerations[node] = UnknownDiskGeneration;
}
