using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Network;

/// <summary>The position of one connection in one lane. The bytes of a connection are numbered from 0 over its whole life, so no queue of
/// pieces is needed: the bytes between <see cref="Served"/> and <see cref="Arrived"/> wait.</summary>
internal sealed class LaneFlow(Connection connection, LaneStage stage, Lane lane, TrafficClass trafficClass) : Flow(lane, trafficClass)
{
    /// <summary>The number of the message that is served now or next.</summary>
    internal long Message { get; set; }

    /// <summary>Bytes up to this position can be served. Not used at egress, where whole messages become ready.</summary>
    internal long Arrived { get; set; }

    /// <summary>Bytes up to this position have been served or skipped as lost.</summary>
    internal long Served { get; set; }

    internal override long NextPiece() => stage switch
    {
        LaneStage.Egress => connection.NextEgressPiece(),
        LaneStage.Link => connection.NextLinkPiece(),
        _ => connection.NextIngressPiece(),
    };

    internal override void PieceServed(long bytes, VirtualTime start, VirtualTime finish)
    {
        switch (stage)
        {
            case LaneStage.Egress:
                connection.EgressServed(bytes, start, finish);
                break;
            case LaneStage.Link:
                connection.LinkServed(bytes, start, finish);
                break;
            default:
                connection.IngressServed(bytes, finish);
                break;
        }
    }
}
