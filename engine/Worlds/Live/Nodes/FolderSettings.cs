using Aurigraph.Experiment;
using Aurigraph.Live.Transactions;
using Aurigraph.Storage.Folders;
using Aurigraph.Worlds;

namespace Aurigraph.Live.Nodes;

/// <summary>Takes from a scenario the settings that a data folder is bound to.</summary>
internal static class FolderSettings
{
    /// <summary>Returns the settings of a scenario.</summary>
    public static LedgerSettings Of(ExperimentDefinition experiment) => LedgerSetup.FolderOf(experiment) with
    {
        KeyFingerprint = AccountKeys.FingerprintOf(experiment),
        IsSigned = experiment.Crypto.Scheme == SignatureScheme.None ? null : transaction => IsSigned(experiment, transaction),
    };

    private static bool IsSigned(ExperimentDefinition experiment, ReadOnlyMemory<byte> transaction)
    {
        using AccountKeys keys = AccountKeys.Of(experiment)!;
        return new TransferVerifier(keys).Verify(transaction);
    }
}
