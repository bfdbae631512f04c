using Aurigraph.Node.Intake;
using Aurigraph.Node.Ledger;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Clients;

/// <summary>One stream of the <see cref="RecipeClient"/> to one node. It checks that the node batches its transfers in their
/// order.</summary>
/// <param name="client">The client.</param>
/// <param name="door">The node's end.</param>
/// <param name="draws">Decides how transfers are sent, and when the node has no room.</param>
internal sealed class RecipeStream(RecipeClient client, ClientDoor door, SeededGenerator draws)
{
    /// <summary>A node seldom lacks room for so few transfers, so that is drawn.</summary>
    private const double RefusalChance = 0.1;

    private const int BatchMax = 3;

    private readonly StreamOrder _order = new();

    // The transfers below this nonce were taken by the node.
    private ulong _next;
    private ulong _lastBatched;
    private bool _hasEnded;

    /// <summary>The node's end.</summary>
    public ClientDoor Door => door;

    /// <summary>Whether the client must go on with another stream.</summary>
    public bool HasEnded => _hasEnded || door.IsClosed;

    /// <summary>Sends the open transfers that the node has not taken, without waiting for its answers. If it refuses one, the next call
    /// begins there.</summary>
    /// <param name="open">The nonces of all open transfers, rising.</param>
    public void Send(IEnumerable<ulong> open)
    {
        bool wasRefused = false;
        foreach (ulong[] nonces in open.Where(nonce => nonce >= _next).ToArray().Chunk(1 + (int)draws.NextInt64(BatchMax)))
        {
            // The first of each batch is sent alone, so that the rest could overtake it.
            foreach (ulong[] part in (ulong[][])[nonces[..1], nonces[1..]])
            {
                wasRefused |= part.Length > 0 && !TrySubmit([.. part.Select(n => new SentTransfer(this, n, client.BytesOf(n)))]);
                _next = wasRefused || part.Length == 0 ? _next : part[^1] + 1;
            }
        }
    }

    /// <summary>The node has dropped a transfer that it had taken, or cannot tell its outcome.</summary>
    public void End() => _hasEnded = true;

    /// <summary>A transfer has entered a batch.</summary>
    public void OnBatched(ulong nonce)
    {
        if (nonce < _lastBatched && !_hasEnded)
            client.Note($"{door.Node} has batched transfer {nonce} of one stream after transfer {_lastBatched}");
        _lastBatched = nonce;
    }

    /// <summary>The node reports what the ledger did with a transfer.</summary>
    public void OnResult(ulong nonce, TransferResult result) => client.OnResult(this, nonce, result);

    private bool TrySubmit(SentTransfer[] transfers)
    {
        byte[] first = transfers[0].Bytes;
        if (_order.CountOvertaking(first, first.Length) > 0)
            return false;
        if (draws.NextDouble() < RefusalChance)
        {
            _order.OnRefused(first);
            return false;
        }
        if (transfers is [var single])
            door.SubmitOne(single);
        else
            door.SubmitBatch(transfers);
        return true;
    }
}
