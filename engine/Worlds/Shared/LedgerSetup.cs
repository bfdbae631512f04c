using Aurigraph.Applications.Schedules;
using Aurigraph.Consensus;
using Aurigraph.Experiment;
using Aurigraph.Node;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Transactions;
using Aurigraph.Storage;
using Aurigraph.Storage.Folders;
using Aurigraph.Storage.States;
using Aurigraph.Units;

namespace Aurigraph.Worlds;

/// <summary>Derives the settings of a node that executes real transactions and has real stores: a live one, or one that is simulated in
/// full detail.</summary>
public static class LedgerSetup
{
    /// <summary>The balance that each account starts with.</summary>
    public const long InitialBalance = 1_000_000;

    /// <summary>The accounts of a scenario.</summary>
    public static AccountSettings AccountsOf(ExperimentDefinition experiment) => new(experiment.Workload.Accounts.Count, InitialBalance)
    {
        HasNonces = experiment.Storage.Nonces == NonceRule.Ordered,
        KeepsTotal = experiment.Application is not { } own || new ScheduledApplication(own, experiment.Schedule).KeepsTotal,
        SetUpGain = experiment.Genesis() is null ? 0 : null,
    };

    /// <summary>The name and the version of the user's own application; empty for the built-in one.</summary>
    public static string ApplicationOf(ExperimentDefinition experiment) =>
        experiment.Application is { } own ? FormattableString.Invariant($"{own.Name} {own.Version}") : "";

    /// <summary>The calls that a node takes: as large as the scenario's, or as a request if that fits into a batch.</summary>
    public static CallRules CallsOf(ExperimentDefinition experiment, OriginSettings origin)
    {
        long[] limits = [ClientTraffic.MessageBytesMax, origin.BatchBytes.Bytes, origin.Window.Bytes, origin.MempoolBytes.Bytes];
        int bytesMax = (int)Math.Max(limits.Min(), origin.LargestBytes);
        return new CallRules(experiment.Workload.Accounts.Count, (int)experiment.Crypto.SignatureSize.Bytes, bytesMax)
        {
            Kinds = experiment.Workload.Mix?.Kinds.Count ?? 0,
            CpuNsMax = (long)Math.Ceiling(experiment.Workload.Mix?.Kinds.Max(kind => kind.CpuNs) ?? 0),
            Application = experiment.Application,
            Records = experiment.RecordLimits(),
        };
    }

    /// <summary>The settings that a data folder of a scenario is bound to.</summary>
    public static LedgerSettings FolderOf(ExperimentDefinition experiment) => new(
        experiment.Workload.TransactionSize.Bytes, experiment.Crypto, experiment.Seed, AccountsOf(experiment),
        experiment.Consensus.Protocol)
    {
        Application = ApplicationOf(experiment),
        Schedule = experiment.Schedule,
    };

    /// <summary>Returns the settings of a node with accounts, and with the incarnations of the newest ledger version.</summary>
    public static NodeSettings WithLedger(NodeSettings settings, ExperimentDefinition experiment) => settings with
    {
        Replica = settings.Replica with { GathersInbox = true },
        Accounts = AccountsOf(experiment),
        IncarnationFloor = NodeIdentity.IncarnationFloor,
        MayGrow = !experiment.ChangesMembers && settings.Configuration.Learners.Count == 0,
        Peers = PeersOf(experiment),
    };

    /// <summary>Whether a node archives the committed stream with its bodies.</summary>
    public static bool KeepsArchive(NodeSettings settings) => settings is { Executes: false, Follow: StreamContent.Full };

    /// <summary>The settings of a node's stores.</summary>
    /// <param name="experiment">The scenario.</param>
    /// <param name="container">The node's container, with the cache and the write buffer that it really gets.</param>
    /// <param name="settings">The settings of the node, from <see cref="WithLedger"/>.</param>
    public static NodeStorageSettings StorageOf(ExperimentDefinition experiment, Container container, NodeSettings settings)
    {
        AccountSettings? onDisk = settings.KeepsAccounts && experiment.Storage.IsOnDisk ? settings.Accounts : null;
        AccountSettings? whole = settings.WholeCheckpointEntries is null ? null : settings.Accounts;
        var stored = NodeStorageSettings.Of(
            experiment.Live.Cluster, settings.Self, container, experiment.Storage, onDisk, experiment.Workload.Accounts.AtStart);
        StoredApplication? own = settings is { KeepsAccounts: true, Application: not null }
            ? new StoredApplication(settings.Accounts!, settings.Records.HasRecords, experiment.Genesis()) : null;
        StateStoreSettings state = Scaled(stored.State, StoreScale.Of(experiment, experiment.Deployment.ContainerOf(settings.Self)));
        return stored with { State = state with { WholeAccounts = whole, Application = own }, Ledger = FolderOf(experiment) };
    }

    private static StateStoreSettings Scaled(StateStoreSettings state, StoreScale scale)
    {
        var ofRecords = new ByteCount((long)(state.Cache.Bytes * scale.RecordCacheShare));
        return state with
        {
            Cache = state.Cache - ofRecords,
            RecordCache = ofRecords,
            OpenFiles = scale.OpenFiles,
            MergeThreads = scale.MergeThreads,
            FlushThreads = scale.FlushThreads,
        };
    }

    private static PeerSettings PeersOf(ExperimentDefinition experiment) => new()
    {
        Nodes = [.. experiment.Deployment.AllNodes],
        NewestVersion = experiment.Live.NewestVersion,
    };
}
