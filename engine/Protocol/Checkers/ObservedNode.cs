using Aurigraph.Units;

namespace Aurigraph.Checkers;

/// <summary>What the checkers know about one node.</summary>
internal sealed class ObservedNode(NodeId id, VotingConfiguration configuration)
{
    // The durable log of each earlier disk generation, as it was when the next one began.
    private readonly SortedDictionary<long, TermRuns> _formerDiskGenerations = [];

    /// <summary>The node's name.</summary>
    public NodeId Id { get; } = id;

    /// <summary>The log in the node's memory.</summary>
    public TermRuns Log { get; private set; } = new();

    /// <summary>The log on the node's disk.</summary>
    public TermRuns Durable { get; private set; } = new();

    /// <summary>The disk generation.</summary>
    public long DiskGeneration { get; private set; }

    /// <summary>The term that the node last reported; 0 before its first report.</summary>
    public Term Term { get; set; }

    /// <summary>The term that the node leads; 0 if it does not lead.</summary>
    public Term LeadingTerm { get; set; }

    /// <summary>The highest index that the node counted as committed since it started.</summary>
    public LogIndex Committed { get; set; }

    /// <summary>The last index that the node applied.</summary>
    public LogIndex Applied { get; set; }

    /// <summary>The configuration that the node uses.</summary>
    public VotingConfiguration Configuration { get; set; } = configuration;

    /// <summary>The configuration changes in the node's log that no node has applied, in ascending order.</summary>
    public List<LogIndex> Changes { get; } = [];

    /// <summary>Begins a disk generation, with an empty disk. What an earlier one held was durable when it was counted. Like a node that
    /// failed for good, it still counts for what others know it acknowledged.</summary>
    /// <returns>Whether the generation is new.</returns>
    public bool Begin(long diskGeneration)
    {
        if (diskGeneration == DiskGeneration)
            return false;
        _formerDiskGenerations[DiskGeneration] = Durable;
        (DiskGeneration, Log, Durable) = (diskGeneration, new TermRuns(), new TermRuns());
        Changes.Clear();
        return true;
    }

    /// <summary>The log on the disk of a generation, past or present; null if the generation is unknown.</summary>
    public TermRuns? DurableIn(long diskGeneration) =>
        diskGeneration == DiskGeneration ? Durable : _formerDiskGenerations.GetValueOrDefault(diskGeneration);

    /// <inheritdoc/>
    public override string ToString() => Id.ToString();
}
