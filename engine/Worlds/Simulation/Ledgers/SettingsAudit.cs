using System.Globalization;
using Aurigraph.Applications.Schedules;
using Aurigraph.Consensus;
using Aurigraph.Consensus.Log;
using Aurigraph.Experiment;
using Aurigraph.Ordering.Batches;
using Aurigraph.Simulation.Files;
using Aurigraph.Simulation.Storage;
using Aurigraph.Simulation.World;
using Aurigraph.Storage;
using Aurigraph.Storage.Folders;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Ledgers;

/// <summary>Starts copies of a data folder with a changed scenario, as after a typing error or an upgrade of the application. The folder
/// must refuse a change that would give its data another meaning, and accept one that concerns only later entries.</summary>
/// <param name="stores">The stores of a running node in a network that has settled.</param>
/// <param name="world">Has the committed entries.</param>
/// <param name="draws">Chooses the changes.</param>
internal sealed class SettingsAudit(StoresOnFiles stores, FullDetail world, SeededGenerator draws)
{
    private const string SettingsFile = "settings";
    private const int TrialsMax = 3;

    private NodeId Node => stores.Settings.Node;

    private LedgerSettings Own => stores.Settings.Ledger!;

    private long Committed => world.Ledger.Entries.Count - 1;

    /// <summary>The entry of the stored balances; 0 if there are none.</summary>
    private long Stored => Node.Role == NodeRole.Slim || stores.Settings.Engine == StateEngine.Memory ? 0
        : stores.State.Recover()?.Applied.Value ?? 0;

    private IEnumerable<LogEntry> LoggedBatches => stores.Durable.Entries.Where(entry => entry.Payload is BatchPayload);

    /// <summary>Returns the violation, if any.</summary>
    public string? Run()
    {
        bool isRecorded = stores.Data!.Entries.ContainsKey(SettingsFile) && draws.NextInt64(2) == 0;
        Trial[] trials = [.. isRecorded ? Recorded() : [], .. Evident(), OtherOwner(), .. Own.Application.Length > 0 ? Upgrades() : []];
        return trials.OrderBy(_ => draws.NextUInt64()).Take(TrialsMax).Select(trial => Judge(trial, isRecorded))
            .FirstOrDefault(violation => violation is not null);
    }

    /// <summary>A change that the identity of the folder shows.</summary>
    private Trial OtherOwner() => draws.NextInt64(3) switch
    {
        0 => new("another cluster", Own) { Error = FolderError.OtherCluster, Stores = stores.Settings with { Cluster = "other" } },
        1 => new("another name", Own) { Error = FolderError.OtherNode, Stores = stores.Settings with { Node = NodeId.None } },
        _ => new("another rule for nonces", Own)
        {
            Error = FolderError.OtherNonces,
            Stores = stores.Settings with { OrdersNonces = !stores.Settings.OrdersNonces },
        },
    };

    /// <summary>The changes that the file of settings shows.</summary>
    private IEnumerable<Trial> Recorded()
    {
        yield return new("another number of accounts", Own with { Accounts = Own.Accounts with { Count = Own.Accounts.Count + 1 } });
        yield return new("another size of transactions", Own with { TransactionSize = Own.TransactionSize + 1 });
        yield return new("another application", Own with { Application = "other 9", Schedule = ExecutionSchedule.Empty });
        yield return new("another seed", Own with { Seed = Own.Seed + 1 }, IsAllowed: Own.Crypto.Scheme == SignatureScheme.None);
    }

    /// <summary>The changes that the data shows by itself.</summary>
    private IEnumerable<Trial> Evident()
    {
        if (world.Experiment.Workload.Mix is null && LoggedBatches.Any())
            yield return new("another size of transactions", Own with { TransactionSize = Own.TransactionSize + 1 });
        if (stores.Log.Recover().State?.ProtocolState is not null)
            yield return new("another protocol", Own with { Protocol = OrderingProtocols.All.First(other => other != Own.Protocol) });
        if (world.Ledger.Entries[(int)Stored] is var facts && facts.Hash != facts.Records.Hash && Stored > 0)
            yield return new("too few accounts", Own with { Accounts = Own.Accounts with { Count = 2 } });
        if (Stored > 0 && stores.Durable.BeginIndex.Value > 1 && Node.Role == NodeRole.Validator)
        {
            StateEngine other = stores.Settings.Engine == StateEngine.LevelDb ? StateEngine.RocksDb : StateEngine.LevelDb;
            yield return new("another engine", Own) { Stores = stores.Settings with { Engine = other } };
        }
    }

    private IEnumerable<Trial> Upgrades()
    {
        string[] words = Own.Application.Split(' ');
        (string name, int version) = (words[0], int.Parse(words[1], CultureInfo.InvariantCulture));
        (IReadOnlyList<EarlierVersion> earlier, IReadOnlyList<CallPlace> skipped) = Own.Schedule;
        long begins = 1 + earlier.Select(one => one.LastEntry).LastOrDefault();
        LedgerSettings UpgradedAfter(long entry) =>
            Own with { Application = $"{name} {version + 1}", Schedule = new([.. earlier, new(version, entry)], skipped) };
        LedgerSettings Skipping(IEnumerable<CallPlace> calls) => Own with { Schedule = new(earlier, [.. calls]) };

        yield return new("a new version for later entries", UpgradedAfter(Math.Max(begins, Committed)), IsAllowed: true);
        yield return new("a later call that is skipped", Skipping(skipped.Append(new(Committed + 1, 0))), IsAllowed: true);
        if (version > 1)
            yield return new("an older version", Own with { Application = $"{name} {version - 1}", Schedule = new([], skipped) });
        long known = Math.Max(Stored, LoggedBatches.LastOrDefault()?.Index.Value ?? 0);
        if (known > begins)
            yield return new("a new version for an entry that it has", UpgradedAfter(known - 1));
        if (Stored > 0 && !skipped.Contains(new(Stored, 0)))
            yield return new("an executed call that is skipped", Skipping(skipped.Append(new(Stored, 0))));
        if (skipped.Any(call => call.Entry <= Stored))
            yield return new("a skipped call that is executed", Skipping(skipped.Where(call => call.Entry > Stored)));
    }

    private string? Judge(Trial trial, bool isRecorded)
    {
        NodeStorageSettings settings = (trial.Stores ?? stores.Settings) with { Ledger = trial.Settings };
        string how = isRecorded ? trial.Change : $"{trial.Change} and without its file `{SettingsFile}`";
        try
        {
            new FolderCopy(stores, draws).Read(settings, isRecorded ? _ => { } : MoveAside, storage => storage);
            return trial.IsAllowed ? null : $"{LedgerAudit.Property}: {Node} would start with {how}";
        }
        catch (StorageException refusal)
        {
            bool isRight = !trial.IsAllowed && (refusal as DataFolderException)?.Error == trial.Error;
            return isRight ? null : $"{LedgerAudit.Property}: {Node} gives the wrong answer to a start with {how}: {refusal.Message}";
        }
    }

    private static void MoveAside(MemoryFolder data)
    {
        if (data.Entries.ContainsKey(SettingsFile))
            data.Remove(SettingsFile);
    }

    /// <summary>A start with other settings.</summary>
    /// <param name="Change">What is different, in words.</param>
    /// <param name="Settings">The settings.</param>
    /// <param name="IsAllowed">Whether the folder must open. Otherwise it must name the settings as the reason why it does not.</param>
    private sealed record Trial(string Change, LedgerSettings Settings, bool IsAllowed = false)
    {
        public NodeStorageSettings? Stores { get; init; }

        public FolderError Error { get; init; } = FolderError.OtherSettings;
    }
}
