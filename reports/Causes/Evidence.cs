using Aurigraph.Capacity.Planning;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Reports.Causes;

/// <summary>A run with its scenario, and what several kinds of causes need to know about them.</summary>
internal sealed class Evidence(RunResult result, ExperimentDefinition experiment, ScenarioOutline outline)
{
    private const double Headroom = 1.25;
    private const int FactorMin = 2;
    private const int FactorMax = 32;

    public RunResult Result => result;

    public ExperimentDefinition Experiment => experiment;

    public Deployment Deployment => experiment.Deployment;

    public bool ListsFaults => outline.ListsFaults;

    /// <summary>By how much a saturated resource must grow for the offered load, from 2 to 32. A node that is behind refuses queries
    /// however little it lacks, so those say nothing.</summary>
    public int Factor => (int)Math.Clamp(
        Math.Ceiling(Math.Max(
            Headroom * result.Throughput.FirstAttemptTps / Math.Max(1, result.Throughput.CommittedTps),
            result.Queries is { Refused: 0 } queries
                ? Headroom * queries.OfferedPerSecond / Math.Max(1, queries.AnsweredPerSecond) : 0)),
        FactorMin, FactorMax);

    /// <summary>The size of a transaction with its signature, bytes.</summary>
    public long TransactionBytes => experiment.TransactionBytes;

    public static Diagnosis Found(string kind, string cause, string remedy, params IEnumerable<string> overrides) =>
        new(kind, cause, new Remedy(remedy, [.. overrides]));

    /// <summary>"the validators", "the business nodes" or "the slim nodes", or several of these.</summary>
    public static string Roles(IEnumerable<Container> containers) => "the " + string.Join(" and ", containers.Select(c => c.Role)
        .Distinct().Order().Select(role => role == NodeRole.Validator ? "validators" : $"{Summary.SummaryDocument.RoleName(role)} nodes"));

    public static string Times(int factor) => factor == 2 ? "twice" : $"{NumberFormat.WordInside(factor)} times";

    /// <summary>The overrides that make some changes, one after the other. Hosts grow with their containers, so that the scenario stays
    /// valid.</summary>
    public IEnumerable<string> Overrides(params Change[] changes)
    {
        Design design = outline.ContainerGroups.Count > 0 ? new(experiment, outline.ContainerGroups) : new(experiment);
        return PlanChange.Briefly(design.Apply(Upgrade.OnLargerHosts(Settings.All(changes))), design);
    }

    /// <summary>The overrides that give some containers other memory limits.</summary>
    public IEnumerable<string> Memory(IEnumerable<Container> containers, Func<Container, ByteCount> limit) =>
        Overrides(Upgrade.Memory(limit, containers));

    /// <summary>The containers at a place that a bottleneck names: a container, a host, or a node. Empty for other places.</summary>
    public Container[] At(ResourcePlace place) => [.. Deployment.Containers.Where(c => place.IsAt(c.Id, c.Host, c.Nodes))];

    /// <summary>The container with an ID; empty if there is none.</summary>
    public Container[] At(string containerId) => At(ResourcePlace.OfContainer(containerId));

    /// <summary>The override for cores that are <see cref="Factor"/> times as fast.</summary>
    public string FasterCores => $"machine.coreSpeed={Estimates.Number(experiment.Machine.CoreSpeed * Factor)}";

    /// <summary>All containers with the role of one of these. They do the same work, and any validator can become the leader, so a
    /// remedy must change all of them.</summary>
    public Container[] Peers(IReadOnlyCollection<Container> containers) =>
        [.. Deployment.Containers.Where(c => containers.Any(other => other.Role == c.Role))];
}
