using Aurigraph.Calibration.Monitoring;
using Aurigraph.Runs;
using Aurigraph.Scenarios;
using Aurigraph.Scenarios.Costs;
using Aurigraph.Units;

namespace Aurigraph.Calibration.Fitting.Prometheus;

/// <summary>A scenario with the history of its running network. It holds what all fits to that history share, whichever steps they
/// see.</summary>
internal sealed class MonitoredNetwork
{
    private const int StepsMin = 3;

    private readonly DateTimeOffset[] _restarts;

    /// <summary>Pairs a scenario with a history.</summary>
    /// <param name="scenario">The scenario. Its load, faults and costs do not matter.</param>
    /// <param name="history">What the network did.</param>
    /// <param name="tableName">Name of the cost table to write.</param>
    /// <exception cref="MonitoringException">The history has too few steady steps.</exception>
    public MonitoredNetwork(LoadedScenario scenario, NetworkHistory history, string tableName)
    {
        (Scenario, History) = (scenario, history);
        Steady = [.. history.Steps.Where(step => step.IsSteady)];
        if (Steady.Length < StepsMin)
        {
            throw new MonitoringException($"the range has {Counted.Of(Steady.Length, "step")} in which all nodes ran and were scraped, "
                + $"and a fit needs {StepsMin}; choose a longer range with --from and --to");
        }
        string scheme = CostTableFile.KeyOf(scenario.Experiment.Crypto.Scheme);
        Priors = NetworkPriors.For(isOwn: history.Software is null, scheme);
        Table = new LearnedTable(tableName, history, Priors.Base, scheme);
        Grid = new LoadGrid(Steady, scenario.Experiment);
        Kinds = new ContainerKinds(scenario.Experiment.Deployment, Steady.All(step => step.Containers.Count(c => c.HasLeader) == 1));
        _restarts = [.. Enumerable.Range(0, Steady[0].Containers.Count).Select(FirstRestart)];
    }

    /// <summary>The scenario.</summary>
    public LoadedScenario Scenario { get; }

    /// <summary>The history.</summary>
    public NetworkHistory History { get; }

    /// <summary>Its steady steps; at least three.</summary>
    public HistoryStep[] Steady { get; }

    /// <summary>What is believed of the costs without the history.</summary>
    public NetworkPriors Priors { get; }

    /// <summary>Writes costs as a table.</summary>
    public LearnedTable Table { get; }

    /// <summary>The loads that are simulated.</summary>
    public LoadGrid Grid { get; }

    /// <summary>The kinds of containers.</summary>
    public ContainerKinds Kinds { get; }

    /// <summary>Reads the scenario with a table of some costs, as a later run will.</summary>
    /// <exception cref="MonitoringException">No table can state the costs.</exception>
    public LoadedScenario With(IReadOnlyList<CostEstimate> costs)
    {
        ScenarioReading reading = ScenarioReader.Read(Scenario.File, [.. Scenario.Overrides, Table.Override(costs)]);
        return reading.IsValid ? Scenario with { Experiment = reading.Experiment } : throw new MonitoringException(
            $"the scenario is not valid with the fitted costs: {reading.Errors[0].Path}: {reading.Errors[0].Message}");
    }

    /// <summary>The containers that stand for each kind in a step, by their index. One that has restarted works differently for long, so it
    /// counts only if its kind has no other.</summary>
    /// <param name="step">A steady step.</param>
    /// <param name="isMeasured">Whether a container has the figure in question.</param>
    public IEnumerable<(string Kind, int[] Containers)> Typical(HistoryStep step, Func<ContainerStep, bool> isMeasured)
    {
        IEnumerable<int> measured = Enumerable.Range(0, step.Containers.Count).Where(i => isMeasured(step.Containers[i]));
        foreach (IGrouping<string, int> kind in measured.GroupBy(i => Kinds.Of(i, step.Containers[i].HasLeader)))
        {
            int[] unbroken = [.. kind.Where(i => step.End < _restarts[i])];
            yield return (kind.Key, unbroken.Length > 0 ? unbroken : [.. kind]);
        }
    }

    private DateTimeOffset FirstRestart(int container) =>
        Steady.FirstOrDefault(step => step.Containers[container].Uptime < step.End - Steady[0].End)?.End ?? DateTimeOffset.MaxValue;
}
