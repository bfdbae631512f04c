using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>How many connections and streams the clients of a public protocol need, so that their round trip does not limit the rate. The
/// simulation assumes that they have them. Pure.</summary>
public static class ClientStreams
{
    /// <summary>The bytes that a stream of HTTP/2 may send before the node has read them. A node with much memory allows more.</summary>
    public const int WindowBytes = 65_535;

    /// <summary>Calls at a time on one connection of HTTP/2. Clients hold further ones back.</summary>
    public const int CallsPerConnection = 100;

    /// <summary>A node gives the window back only once it has read half of it, so a stream can count on the other half.</summary>
    private const int SureBytes = WindowBytes / 2;

    /// <summary>A guess for clients in the same data centre, with the time that the node takes to answer.</summary>
    private static readonly Duration RoundTripMin = Duration.FromMilliseconds(1);

    /// <summary>One sentence that says what clients need; null for the load driver's own protocol, or without load.</summary>
    /// <param name="experiment">The scenario. The round trip is twice <see cref="Workload.ClientLatency"/>, and at least 1 ms.</param>
    /// <param name="tps">The rate of the whole network, in transactions per second.</param>
    public static string? Advice(ExperimentDefinition experiment, double tps)
    {
        Workload workload = experiment.Workload;
        int admitting = experiment.Deployment.Nodes(workload.SubmitTo).Count();
        if (workload.Protocol == ClientProtocol.Driver || tps <= 0 || admitting == 0)
            return null;
        var roundTrip = Duration.Max(workload.ClientLatency + workload.ClientLatency, RoundTripMin);
        double busiest = tps * BusiestShare(workload, admitting);
        // A transaction that comes alone takes two round trips: one to submit it, and one to ask for its status.
        long calls = workload.Protocol.Polls() ? AtLeastOne(2 * busiest * roundTrip.Seconds) : BatchStreams(experiment, busiest, roundTrip);
        long connections = workload.Protocol == ClientProtocol.Http ? calls : AtLeastOne((double)calls / CallsPerConnection);
        string target = workload.ToLeader ? "the leader"
            : admitting == 1 ? "the admitting node" : $"each of the {admitting} admitting nodes";
        long each = AtLeastOne((double)calls / connections);
        string on = connections == 1 ? "it" : "each";
        string use = workload.Protocol switch
        {
            ClientProtocol.Http => "",
            ClientProtocol.Grpc => $", with {Counted.Of(each, "call")} at a time on {on}",
            _ => $", with {Counted.Of(each, "stream")} of SubmitBatches on {on}",
        };
        return FormattableString.Invariant($"With a round trip of {roundTrip.Milliseconds:#,0.#} ms, clients need at least ")
            + $"{Counted.Of(connections, "connection")} to {target}{use}.";
    }

    /// <summary>The streams of <c>SubmitBatches</c> that carry a rate to one node; at least 1.</summary>
    /// <param name="experiment">Gives the size of a transaction.</param>
    /// <param name="tps">Transactions per second to that node; not negative.</param>
    /// <param name="roundTrip">From the client to the node and back.</param>
    public static long BatchStreams(ExperimentDefinition experiment, double tps, Duration roundTrip)
    {
        // The load driver adds a due time to each transaction.
        long bytes = experiment.TransactionBytes + sizeof(long);
        return AtLeastOne(tps * bytes * roundTrip.Seconds / SureBytes);
    }

    /// <summary>The share of the load that the busiest node gets, in (0, 1]. If clients fail over, one node may be down.</summary>
    /// <param name="workload">The load.</param>
    /// <param name="admitting">The number of nodes that share it; at least 1.</param>
    public static double BusiestShare(Workload workload, int admitting)
    {
        int serving = workload.ToLeader ? 1 : Math.Max(1, workload.FailsOver ? admitting - 1 : admitting);
        return 1 / Enumerable.Range(1, serving).Sum(rank => DeterministicMath.Pow(rank, -workload.Imbalance));
    }

    /// <summary>The highest rate of a load with its bursts and its measured curve, in transactions per second.</summary>
    public static double HighestRate(Workload workload)
    {
        double peak = workload.PeakRate * (workload.Burst?.Factor ?? 1);
        return workload.Trace is { } trace && trace.Average() is > 0 and double mean ? peak * trace.Max() / mean : peak;
    }

    private static long AtLeastOne(double needed) => Math.Max(1, (long)Math.Ceiling(needed));
}
