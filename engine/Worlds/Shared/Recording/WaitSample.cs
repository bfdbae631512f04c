using Aurigraph.Measurement.Profiles;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Recording;

/// <summary>One phase in the life of a transaction or a query.</summary>
/// <param name="Node">The node that has taken it from its client.</param>
/// <param name="Phase">The phase.</param>
/// <param name="StartMs">When the phase began, from the start of the run.</param>
/// <param name="EndMs">When it ended.</param>
/// <param name="IsRetry">Whether earlier attempts had failed.</param>
internal sealed record WaitSample(NodeId Node, WaitPhase Phase, double StartMs, double EndMs, bool IsRetry)
{
    public double Ms => EndMs - StartMs;
}
