using Aurigraph.Experiment;
using Aurigraph.Live.Nodes;
using Aurigraph.Node.Ledger;
using Aurigraph.Worlds;

namespace Aurigraph.Live.Export;

/// <summary>The settings that decide what a batch means. Rows that were made by other ones cannot be continued.</summary>
/// <param name="Cluster">Name of the cluster.</param>
/// <param name="Accounts">The accounts.</param>
/// <param name="TransactionBytes">Size of a transaction with its signature, in bytes.</param>
internal sealed record LedgerRules(string Cluster, AccountSettings Accounts, int TransactionBytes)
{
    /// <summary>The rules of the live nodes of a scenario, as far as the database records them.</summary>
    public static LedgerRules Of(ExperimentDefinition experiment) => new(
        experiment.Live.Cluster, LedgerSetup.AccountsOf(experiment) with { KeepsTotal = true, SetUpGain = 0 },
        (int)experiment.TransferBytes);

    /// <inheritdoc/>
    public override string ToString() => $"cluster {Cluster}, {Accounts.Count} accounts that begin with {Accounts.InitialBalance}, "
        + $"transactions of {TransactionBytes} bytes, {(Accounts.HasNonces ? "ordered" : "unordered")} nonces";
}
