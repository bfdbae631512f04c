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
    private const string FullDetail = "simulation.detail=full";
    private const string ChangedCalls = "simulation.changedCalls=20%";

    /// <summary>Least time to recover from the last faults.</summary>
    private static readonly Duration Recovery = Duration.FromSeconds(30);

    private readonly LoadedScenario _scenario;
    private readonly string[] _overrides;
    private readonly bool _changesCalls;

    /// <summary>Prepares a scenario.</summary>
    public DisturbedScenario(LoadedScenario scenario)
    {
        _scenario = scenario;
        ExperimentDefinition experiment = scenario.Experiment;
        List<string> overrides =
            [.. scenario.Overrides, "safety.liveness=on", "simulation.closing=true", $"drain={Duration.Max(experiment.Drain, Recovery)}"];
        if (experiment.Faults.Count == 0)
            overrides.Add($"chaos={{ every: {Duration.Max(experiment.LoadTime / FaultsPerRun, Duration.FromMilliseconds(1))} }}");
        if (experiment.Application is not null)
        {
            WhyNotExecuted = ScenarioReader.Read(scenario.File, [.. overrides, FullDetail]).Errors is [var error, ..] ? error : null;
            if (WhyNotExecuted is null)
                overrides.Add(FullDetail);
            _changesCalls = WhyNotExecuted is null && experiment.OwnApplication() is not null && experiment.Simulation.ChangedCalls is null;
        }
        _overrides = [.. overrides];
        Errors = Read(scenario.Experiment.Seed).Errors;
    }

    /// <summary>Why the scenario's own application cannot be simulated in full detail, and so is not executed; usually null.</summary>
    public ScenarioError? WhyNotExecuted { get; }

    /// <summary>What prevents random faults; usually empty.</summary>
    public IReadOnlyList<ScenarioError> Errors { get; }

    /// <summary>Returns the scenario of a seed. With odd seeds, clients also change calls of the user's application.</summary>
    public ScenarioReading Read(ulong seed)
    {
        string[] changing = _changesCalls && seed % 2 == 1 ? [ChangedCalls] : [];
        return ScenarioReader.Read(_scenario.File, [.. _overrides, .. changing, $"seed={seed}"]);
    }
}
