using Aurigraph.Experiment;
using Aurigraph.Reports.Model;
using Aurigraph.Units;

using static System.FormattableString;

namespace Aurigraph.Calibration.Projection;

/// <summary>Lists the assumptions of a projection.</summary>
internal static class ProjectionGuesses
{
    /// <summary>Returns a sentence for each assumption.</summary>
    /// <param name="projected">What the projection simulated.</param>
    /// <param name="scenario">Where it runs.</param>
    /// <param name="pilot">What a pilot found; null without one.</param>
    /// <param name="inProcess">Whether all nodes of the live run are in one process.</param>
    public static IReadOnlyList<string> Of(ExperimentDefinition projected, ProjectedScenario scenario, PilotFit? pilot, bool inProcess)
    {
        CostTable costs = projected.Costs;
        List<string> guesses =
        [
            pilot?.ToString() ?? $"The costs are those of the table `{costs.Name}`; no pilot ran.",
            .. Caveats.Of(projected).Sentences,
            scenario.EmulatedSlowdown is not null ? "The design is simulated at full size. Its rates and times are converted to this run."
                : projected.Live.EmulateNetwork ? "Loopback adds nothing to the emulated network."
                : Invariant($"Loopback takes {ProjectedScenario.LoopbackMicroseconds} us one way, ")
                    + Invariant($"at {ProjectedScenario.LoopbackGbps} Gb/s."),
            .. OfHosts(projected, scenario),
            Invariant($"A transaction writes {costs.StateBytesPerTransaction.Bytes} bytes of state ")
                + Invariant($"and reads {costs.StoreReadsPerTransaction:0.##} accounts."),
        ];
        if (pilot is null && costs.MachineSpeed is null)
            guesses.Add("The machine is as fast as during its calibration. The table has no `machineSpeed`; calibrate again to get one.");
        if (inProcess)
            guesses.Add("Containers have their own processes and quotas. With --in-process they do not, so CPU time and memory differ.");
        return guesses;
    }

    private static IEnumerable<string> OfHosts(ExperimentDefinition projected, ProjectedScenario scenario)
    {
        yield return "Nothing but the nodes and the load driver uses the cores and the disk of "
            + (scenario.Cluster is null ? "this machine." : "the hosts.");
        if (scenario.Cluster is not { Hosts.Count: > 1 } cluster)
            yield break;
        string[] processors = [.. cluster.Hosts.Select(h => h.Environment.Cpu).Distinct()];
        yield return "All hosts have the cores and the disk of the cost table"
            + (processors.Length > 1 ? $", although their processors differ: {string.Join("; ", processors)}." : ".");
        string latencies = NumberFormat.Range(NumberFormat.Milliseconds(cluster.Links.Pairs.Min(p => p.Link.LatencyMs)),
            NumberFormat.Milliseconds(cluster.Links.Pairs.Max(p => p.Link.LatencyMs)));
        yield return projected.Live.EmulateNetwork ? $"The real network adds nothing to the emulated one. It takes {latencies} one way."
            : $"The network stays as it was measured before the run: {latencies} one way, and the bandwidth of one TCP connection.";
        if (scenario.DriverHost is null)
            yield return "The load drivers use none of the hosts' cores. A scenario has one host for clients, and they are on several.";
    }
}
