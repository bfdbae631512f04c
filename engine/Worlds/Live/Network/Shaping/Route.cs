using Aurigraph.NetworkModels;
using Aurigraph.Units;

namespace Aurigraph.Live.Network.Shaping;

/// <summary>What is emulated on the way from a node to a peer or a driver, without faults.</summary>
/// <param name="Latency">One-way latency.</param>
/// <param name="ReturnLatency">Mean latency of the way back.</param>
/// <param name="Loss">Probability that a packet is lost, in [0, 1).</param>
/// <param name="Lines">The limited bandwidths on the way.</param>
internal sealed record Route(LatencyModel Latency, Duration ReturnLatency, double Loss, IReadOnlyList<SharedLine> Lines)
{
    /// <summary>Nothing is emulated.</summary>
    public static Route Direct { get; } = Delayed(Duration.Zero);

    /// <summary>How lost packets are sent again.</summary>
    public RetransmissionModel Retransmission { get; init; } = RetransmissionModel.Tcp;

    /// <summary>Whether the route changes anything.</summary>
    public bool HasEffect => Latency.Mean > Duration.Zero || Loss > 0 || Lines.Count > 0;

    /// <summary>A route with only a constant latency, the same in both directions.</summary>
    public static Route Delayed(Duration latency) => new(new ConstantLatency(latency), latency, 0, []);
}
