using Aurigraph.Units;

namespace Aurigraph.Node.Ledger;

/// <summary>What all nodes with one history have in common after an entry.</summary>
/// <param name="Index">The entry.</param>
/// <param name="Chain">Hash of the state hash and of the entry's term; 0 if it is not known.</param>
/// <param name="Balances">Hash of the balances; 0 if it is not known, as on a slim node. Up to ledger version 2, only this depends on the
/// content of batches.</param>
public readonly record struct LedgerPoint(LogIndex Index, ulong Chain, ulong Balances)
{
    /// <summary>Creates a point. The lowest bit keeps a known hash from being 0.</summary>
    /// <param name="index">The entry.</param>
    /// <param name="term">Its term.</param>
    /// <param name="stateHash">The state hash after it.</param>
    /// <param name="balancesHash">The hash of the balances after it; null if it is not known.</param>
    public static LedgerPoint Of(LogIndex index, Term term, ulong stateHash, ulong? balancesHash) =>
        new(index, StableHash.Mix(stateHash, term.Value) | 1, balancesHash is { } known ? known | 1 : 0);

    /// <summary>Whether another point at the same index is of another history.</summary>
    public bool Contradicts(LedgerPoint other) => Differ(Chain, other.Chain) || Differ(Balances, other.Balances);

    private static bool Differ(ulong one, ulong other) => one != 0 && other != 0 && one != other;
}
