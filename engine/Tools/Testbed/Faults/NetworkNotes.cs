using Aurigraph.Experiment;
using Aurigraph.Live.Network.Shaping;
using Aurigraph.Measurement;
using Aurigraph.NetworkModels;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Faults;

/// <summary>Says how the network of live nodes differs from that of their scenario.</summary>
public static class NetworkNotes
{
    /// <summary>What emulation leaves out.</summary>
    public const string Limits = "The delays of the real network come on top. Membership, HTTP and the opening of connections are not "
        + "emulated, and a node that crashes loses what it had on the way.";

    /// <summary>Loopback under load has latencies of this order by itself.</summary>
    private static readonly Duration Negligible = Duration.FromMilliseconds(1);

    /// <summary>The warning for a live run on this machine; null if loopback is close to the scenario's network.</summary>
    public static Warning? OfRun(ExperimentDefinition experiment)
    {
        if (experiment.Live.EmulateNetwork)
            return new Warning("live.network-emulated", $"Senders emulate the scenario's latency, bandwidth and loss. {Limits}");
        NodeId[] nodes = [.. experiment.Deployment.AllNodes];
        LinkModel?[] links = [.. nodes.SelectMany(from => nodes.Where(to => to != from)
            .Select(to => EmulatedNetwork.LinkBetween(experiment.Network, experiment.Deployment, from, to)))];
        Duration longest = links.Select(l => (l?.Latency ?? experiment.Network.Local.Latency).Mean)
            .Append(experiment.Workload.ClientLatency).Max();
        // A scale model is judged by the scenario that it stands for.
        double longestMs = longest.Milliseconds / experiment.Live.Slowdown;
        string[] missing =
        [
            .. longestMs > Negligible.Milliseconds ? [FormattableString.Invariant($"latencies of up to {longestMs:0.#} ms")] : (string[])[],
            .. links.Any(l => l?.Loss > 0) ? ["packet loss"] : (string[])[],
        ];
        return missing.Length == 0 ? null : new Warning("live.network-not-applied",
            $"The scenario's network is not applied: it has {string.Join(" and ", missing)}, but the nodes use loopback. "
            + "Add --emulate-network.");
    }
}
