using Aurigraph.Node.Ledger;
using Aurigraph.Units;

namespace Aurigraph.Node.Intake;

/// <summary>A submitter that also wants to know what the ledger did with its transactions.</summary>
public interface IOutcomeReader : ISubmitter
{
    /// <summary>Follows each <see cref="ISubmitter.OnFinal"/> once, with the same transactions. Must not block.</summary>
    /// <param name="first">Index of the first one among those submitted together.</param>
    /// <param name="count">Number of transactions.</param>
    /// <param name="results">One for each; empty if this node will not learn them.</param>
    /// <param name="index">The entry of the log that holds them; zero if there are no results.</param>
    void OnExecuted(int first, int count, ReadOnlySpan<TransferResult> results, LogIndex index);
}
