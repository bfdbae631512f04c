using Aurigraph.Node.Intake;
using Aurigraph.Node.Ledger;
using Aurigraph.Units;
using Aurigraph.Worlds.Intake;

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

    // The transfers that the node took alone, and whose statuses have no outcome yet.
    private readonly List<(ulong Nonce, string Id)> _polled = [];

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
        Poll();
        bool wasRefused = false;
        foreach (ulong[] nonces in open.Where(nonce => nonce >= _next).ToArray().Chunk(1 + (int)draws.NextInt64(BatchMax)))
        {
            // The first of each batch is sent alone, so that the rest could overtake it.
            foreach (ulong[] part in (ulong[][])[nonces[..1], nonces[1..]])
            {
                int taken = part.Length == 0 ? 0 : Submit([.. part.Select(n => new SentTransfer(this, n, client.BytesOf(n)))]);
                _next = wasRefused || taken == 0 ? _next : part[taken - 1] + 1;
                wasRefused |= taken < part.Length;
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

    /// <summary>The node reports that a transfer is final. It stays open until it is executed.</summary>
    public void OnFinal(ulong nonce) => client.OnFinal(this, nonce);

    /// <summary>The node reports what the ledger did with a transfer.</summary>
    public void OnResult(ulong nonce, TransferResult result) => client.OnResult(this, nonce, result);

    /// <summary>Returns how many of the transfers the node takes.</summary>
    private int Submit(SentTransfer[] transfers)
    {
        byte[] first = transfers[0].Bytes;
        if (_order.CountOvertaking(first, first.Length) > 0)
            return 0;
        // A node answers a single transfer that it knows with the old status, which may never get an outcome.
        int taken = draws.NextDouble() < RefusalChance ? 0
            : transfers is [var single] && client.IsFirstSending(single.Nonce) ? SubmitAlone(single)
            : door.SubmitBatch([.. transfers.SelectMany(t => t.Bytes)], place => new SentGroup(transfers[place..]));
        if (taken < transfers.Length)
            _order.OnRefused(transfers[taken].Bytes);
        return taken;
    }

    private int SubmitAlone(SentTransfer transfer)
    {
        if (door.SubmitOne(transfer.Bytes, () => OnBatched(transfer.Nonce)) is not { } id)
            return 0;
        _polled.Add((transfer.Nonce, id));
        return 1;
    }

    private void Poll()
    {
        foreach ((ulong nonce, string id) in _polled.ToArray())
        {
            TransactionStatus? status = door.StatusOf(id);
            if (status is { Status: "FINALIZED" })
                OnFinal(nonce);
            if (status is null or { Status: "REJECTED" })
                End();
            else if (status.Result.Outcome != TransferOutcome.Unknown)
                OnResult(nonce, status.Result);
            else
                continue;
            _polled.Remove((nonce, id));
        }
    }
}
