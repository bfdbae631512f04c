using Aurigraph.Measurement;
using Aurigraph.Runs;

namespace Aurigraph.Studies.Accuracy;

/// <summary>Runs the designs of a ledger in both worlds.</summary>
public interface ILedgerWorlds
{
    /// <summary>Simulates a scenario as <c>run</c> does.</summary>
    /// <exception cref="OperationCanceledException">The run was cancelled.</exception>
    RunResult Project(LoadedScenario scenario);

    /// <summary>Runs a scenario live, to its end.</summary>
    /// <exception cref="OperationCanceledException">The run was cancelled.</exception>
    /// <exception cref="PredictionException">The run failed.</exception>
    RunResult Measure(LoadedScenario scenario);
}
