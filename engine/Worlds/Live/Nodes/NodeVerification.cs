using Aurigraph.Experiment;
using Aurigraph.Storage;
using Aurigraph.Storage.Audits;
using Aurigraph.Units;
using Aurigraph.Worlds;

namespace Aurigraph.Live.Nodes;

/// <summary>Verifies the data of a stopped node of a scenario.</summary>
public static class NodeVerification
{
    /// <summary>Reads a node's data folder. See <see cref="FolderVerification.Run"/> for the errors.</summary>
    public static FolderVerdict Run(ExperimentDefinition experiment, NodeId node, string folder) => FolderVerification.Run(
        folder, NodeStorageSettings.Of(experiment.Live.Cluster, node, experiment.Deployment.ContainerOf(node), experiment.Storage)
            with { Ledger = FolderSettings.Of(experiment) },
        LedgerSetup.AccountsOf(experiment));
}
