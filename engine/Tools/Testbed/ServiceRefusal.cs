using Aurigraph.Experiment;
using Aurigraph.Live.Nodes;
using Aurigraph.Units;

namespace Aurigraph.Testbed;

/// <summary>Refuses a new ledger whose services cannot be used from this machine.</summary>
internal static class ServiceRefusal
{
    /// <summary>Asks the services, as <see cref="ServiceChecks.UnansweredAsync"/> does.</summary>
    /// <exception cref="LiveRunException">A service cannot be used. The message has a line for each.</exception>
    /// <exception cref="OperationCanceledException">The caller cancelled.</exception>
    public static async Task ThrowIfAnyAsync(
        ExperimentDefinition experiment, LiveServices services, IReadOnlyList<NodeId> nodes, CancellationToken cancellation)
    {
        IReadOnlyList<string> problems =
            await ServiceChecks.UnansweredAsync(experiment, services, nodes, cancellation).ConfigureAwait(false);
        if (problems.Count > 0)
            throw new LiveRunException(string.Join('\n', problems)) { IsRefusal = true, IsAboutServices = true };
    }
}
