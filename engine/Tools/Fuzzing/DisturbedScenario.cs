using Aurigraph.Experiment;
using Aurigraph.Runs;
using Aurigraph.Scenarios;
using Aurigraph.Units;

namespace Aurigraph.Fuzzing;

/// <summary>A scenario of the user that each seed disturbs in another way. Without faults of its own, it gets random ones. It must
/// recover.</summary>
public sealed class DisturbedScenario
{
    private const int FaultsPerRun = 10;

    /// <summary>Least time to recover from the last faults.</summary>
    private static readonly Duration Recovery = Duration.FromSeconds(30);

    private readonly LoadedScenario _scenario;
    private readonly string[] _overrides;

    /// <summary>Prepares a scenario.</summary>
    public DisturbedScenario(LoadedScenario scenario)
    {
        _scenario = scenario;
        ExperimentDefinition experiment = scenario.Experiment;
        List<string> overrides = [.. scenario.Overrides, "safety.liveness=on", $"drain={Duration.Max(experiment.Drain, Recovery)}"];
        if (experiment.Faults.Count == 0)
            overrides.Add($"chaos={{ every: {Duration.Max(experiment.LoadTime / FaultsPerRun, Duration.FromMilliseconds(1))} }}");
        _overrides = [.. overrides];
        Errors = Read(scenario.Experiment.Seed).Errors;
    }

    /// <summary>What prevents random faults; usually empty.</summary>
    public IReadOnlyList<ScenarioError> Errors { get; }

    /// <summary>Returns the scenario of a seed.</summary>
    public ScenarioReading Read(ulong seed) => ScenarioReader.Read(_scenario.File, [.. _overrides, $"seed={seed}"]);
}
