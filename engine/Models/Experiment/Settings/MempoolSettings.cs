using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>Limits on what a node holds from submission to finality. Beyond any of them, it rejects transactions as overloaded.</summary>
/// <param name="MaxTransactions">Largest number of transactions per node.</param>
/// <param name="MaxBytes">Largest size of all transactions per node, signatures included.</param>
public sealed record MempoolSettings(int MaxTransactions, ByteCount MaxBytes)
{
    /// <summary>Largest number of transactions that are proposed and not final; 0 for no limit.</summary>
    public int MaxInFlight { get; init; }

    /// <summary>Where <see cref="MaxInFlight"/> applies.</summary>
    public InFlightScope InFlightScope { get; init; } = InFlightScope.Node;
}

/// <summary>Where the limit on transactions in flight applies.</summary>
public enum InFlightScope
{
    /// <summary>At each admitting node.</summary>
    Node,

    /// <summary>At the leader, over all origins.</summary>
    Leader,
}
