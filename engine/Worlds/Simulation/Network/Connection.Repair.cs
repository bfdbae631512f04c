using Aurigraph.NetworkModels;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Network;

/// <summary>Lost packets. The time of a repair depends on what is sent later, so a piece with a loss gets its arrival only when the repair
/// is due. The pieces behind it wait with it.</summary>
internal sealed partial class Connection
{
    private LossRecovery? _recovery;

    /// <summary>Pieces that have left, in order. The first has a repair that is not due yet. Null until the path loses packets.</summary>
    private Queue<(Piece Piece, Repair? Repair)>? _blocked;

    /// <summary>When the <see cref="ConnectionEvent.RepairDue"/> fires that counts; never if none is posted.</summary>
    private VirtualTime _repairAt = VirtualTime.Never;

    private void TravelWithLoss(in Piece piece)
    {
        // Only the last piece of a message is delayed by its losses. Those of earlier pieces are repaired while later ones are sent, and
        // the connection's limit covers their effect on throughput.
        LossyPath path = piece.Position == _messages[piece.Message].End ? _path.Losses : _path.Losses with { Loss = 0 };
        _recovery ??= _path.NewRecovery(_class);
        Repair? repair = _recovery.Send(piece.Start, piece.Finish, new ByteCount(piece.Bytes), path);
        (_blocked ??= []).Enqueue((piece, repair));
        ReleaseRepaired();
    }

    private void OnRepairDue()
    {
        if (_repairAt > _kernel.Now)
            return;
        _repairAt = VirtualTime.Never;
        ReleaseRepaired();
    }

    private void ReleaseRepaired()
    {
        while (_blocked!.TryPeek(out (Piece Piece, Repair? Repair) next))
        {
            VirtualTime? repairedAt = next.Repair?.At;
            if (repairedAt is { } due && due > _kernel.Now)
            {
                if (due < _repairAt)
                    Post(_repairAt = due, ConnectionEvent.RepairDue);
                return;
            }
            _blocked.Dequeue();
            Arrive(next.Piece, (repairedAt ?? next.Piece.Finish) - next.Piece.Finish);
        }
    }
}
