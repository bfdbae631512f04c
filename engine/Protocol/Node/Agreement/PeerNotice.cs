namespace Aurigraph.Node.Agreement;

/// <summary>What a node tells its peers about itself, on its control lanes.</summary>
/// <param name="Promised">The sender never again speaks a version below this one.</param>
/// <param name="State">The sender knows that all nodes have promised this version.</param>
/// <param name="Validators">The number of validators in the sender's scenario.</param>
public readonly record struct PeerNotice(int Promised, int State, int Validators)
{
    /// <summary>Tells the sender's ledger from all others; 0 unless the sender is a validator that knows its founders.</summary>
    public long Ledger { get; init; }

    /// <summary>The sender's history; null until the sender has opened its ledger.</summary>
    public HistoryNotice? History { get; init; }
}
