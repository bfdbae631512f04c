using Aurigraph.Node.Ledger;
using Aurigraph.Units;

namespace Aurigraph.Node.Ports;

/// <summary>Follows the ledger of a node, so that its history can be compared with that of others. Called by the node's actor.</summary>
public interface ILedgerWitness
{
    /// <summary>The ledger has opened its stored state, or has applied the next entry.</summary>
    /// <param name="point">Where it is now.</param>
    /// <param name="coversContent">Whether it has applied the <see cref="LedgerSwitch"/>.</param>
    /// <exception cref="InvariantException">The node got another result when it first applied the entry. The ledger must
    /// stop.</exception>
    void OnReached(LedgerPoint point, bool coversContent);

    /// <summary>A snapshot replaces the state. <see cref="OnReached"/> follows with its point.</summary>
    void OnReplaced();
}
