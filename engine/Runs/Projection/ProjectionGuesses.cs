using Aurigraph.Experiment;
using static System.FormattableString;

namespace Aurigraph.Runs.Projection;

/// <summary>Lists the assumptions of a projection for this machine.</summary>
internal static class ProjectionGuesses
{
    /// <summary>Returns a sentence for each assumption.</summary>
    /// <param name="projected">What the projection simulated.</param>
    /// <param name="pilot">What a pilot found; null without one.</param>
    /// <param name="inProcess">Whether all nodes of the live run are in one process.</param>
    public static IReadOnlyList<string> Of(ExperimentDefinition projected, PilotFit? pilot, bool inProcess)
    {
        CostTable costs = projected.Costs;
        List<string> guesses =
        [
            pilot?.ToString() ?? $"The costs are those of the table `{costs.Name}`; no pilot ran.",
            projected.Live.EmulateNetwork ? "Loopback adds nothing to the emulated network."
                : Invariant($"Loopback takes {ProjectedScenario.LoopbackMicroseconds} us one way, ")
                    + Invariant($"at {ProjectedScenario.LoopbackGbps} Gb/s."),
            "Nothing but the nodes and the load driver uses the cores and the disk of this machine.",
            Invariant($"A transaction writes {costs.StateBytesPerTransaction.Bytes} bytes of state ")
                + Invariant($"and reads {costs.StoreReadsPerTransaction:0.##} accounts."),
        ];
        if (inProcess)
            guesses.Add("Containers have their own processes and quotas. With --in-process they do not, so CPU time and memory differ.");
        return guesses;
    }
}
