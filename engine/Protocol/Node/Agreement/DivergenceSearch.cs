using Aurigraph.Node.Ledger;
using Aurigraph.Units;

namespace Aurigraph.Node.Agreement;

/// <summary>Finds by bisection the entry at which a node's balances began to differ from a peer's. The node names an earlier point as its
/// head, and the peer echoes its own point there, as it does for any head. Pure.</summary>
/// <param name="peer">The peer.</param>
/// <param name="trail">The node's trail.</param>
/// <param name="same">An entry after which the two agree; 0 if none is known.</param>
/// <param name="differing">A later entry after which they differ.</param>
internal sealed class DivergenceSearch(NodeId peer, LedgerTrail trail, LogIndex same, LogIndex differing)
{
    // The entry is after _low, and not after _high. Where a trail lacks a point, the search goes on above it, without being sure.
    private long _low = same.Value;
    private long _high = differing.Value;
    private bool _agreesAtLow = true;
    private bool _hasGivenUp;

    /// <summary>The peer that is asked.</summary>
    public NodeId Peer => peer;

    /// <summary>The point to ask about next; null when the search is over.</summary>
    public LedgerPoint? Question => _hasGivenUp || _high - _low <= 1 ? null : trail.Find(Middle) ?? new LedgerPoint(Middle, 0, 0);

    /// <summary>What is known so far, as a clause.</summary>
    public string Finding => $"its balances have differed from those of {peer} since entry {_high}"
        + (_agreesAtLow && _high - _low == 1 ? "" : " or earlier");

    private LogIndex Middle => new((_low + _high) / 2);

    /// <summary>Takes an echo of the peer, which may answer an earlier question.</summary>
    public void Take(LedgerPoint echo)
    {
        if (Question is not { } asked || echo.Index != asked.Index)
            return;
        if (asked.Contradicts(echo))
            _high = asked.Index.Value;
        else
            (_low, _agreesAtLow) = (asked.Index.Value, asked.Balances != 0 && echo.Balances != 0);
    }

    /// <summary>Ends the search, because the peer does not answer.</summary>
    public void GiveUp() => _hasGivenUp = true;
}
