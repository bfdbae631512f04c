using Aurigraph.NetworkModels;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Network;

/// <summary>A fault that changes the latency, the loss or the bandwidth of paths. Null leaves a property unchanged. Instances are compared
/// by identity, so two equal faults stay separate.</summary>
internal sealed class LinkDegradation(LatencyModel? latency, double? loss, Bandwidth? bandwidth, VirtualTime end)
{
    internal LatencyModel? Latency { get; } = latency;

    internal double? Loss { get; } = loss;

    internal Bandwidth? Bandwidth { get; } = bandwidth;

    /// <summary>When the fault ends. Retransmissions after that time get through, and waiting bytes are sent at full speed.</summary>
    internal VirtualTime End { get; } = end;
}
