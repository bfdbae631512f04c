using Aurigraph.Applications.Schedules;
using Aurigraph.Consensus;
using Aurigraph.Experiment;
using Aurigraph.Node.Ledger;
using Aurigraph.Simulation.Files;
using Aurigraph.Storage;
using Aurigraph.Storage.Folders;
using Aurigraph.Units;
using static Aurigraph.Simulation.Exercises.BrokenContractException;

namespace Aurigraph.Simulation.Exercises;

/// <summary>Starts copies of a <see cref="DrawnFolder"/> with other settings. A copy must be refused, and stay as it is, exactly if
/// something in it contradicts them.</summary>
/// <param name="bench">An empty bench.</param>
/// <param name="draws">Chooses the folder and the settings.</param>
internal sealed class SettingsExercise(StoreBench bench, SeededGenerator draws)
{
    private const int Starts = 5;

    private readonly DrawnFolder _folder = new(draws);

    private LedgerSettings Own => _folder.Ledger;

    private bool HasRecord => _folder is { IsRecorded: true, HasRecord: true };

    private bool HasLoggedBodies => _folder is { LoggedBatches: > 0, HasBodies: true };

    /// <summary>The last entry that the node is known to have applied.</summary>
    private long Applied => Math.Max(_folder.Applied, _folder.Trail);

    /// <summary>The last entry that any node may have executed, as far as the folder knows.</summary>
    private long Known => Math.Max(Applied, _folder.Begin + _folder.LoggedBatches);

    private bool Executes => bench.Settings.Node.Role != NodeRole.Slim;

    /// <summary>Runs the exercise.</summary>
    /// <exception cref="BrokenContractException">A start is judged wrongly.</exception>
    public void Run()
    {
        _folder.WriteTo(bench);
        (MemoryDisk written, NodeStorageSettings settings) = (bench.Disk, bench.Settings);
        written.Root.SyncAll();
        Change[] changes = [.. Changes(), .. Own.Application.Length > 0 ? Upgrades() : []];
        foreach (Change change in changes.OrderBy(_ => draws.NextUInt64()).Take(Starts))
        {
            bench.Step($"{change.Words} for a folder {(HasRecord ? "with" : "without")} its file `settings`");
            bench.Disk = written.Fork();
            bench.Settings = settings with
            {
                Ledger = DrawnFolder.Signed(change.Settings),
                Engine = change.Engine ?? settings.Engine,
                State = settings.State.With(_folder.Layout, change.Settings.Accounts),
            };
            Judge(change);
        }
    }

    private void Judge(Change change)
    {
        StorageException? refusal = bench.Try();
        FolderError? due = change.IsRefused ? FolderError.OtherSettings : _folder.HasLostVersions ? FolderError.Unrecognised : null;
        bool isRight = due is null ? refusal is null : (refusal as DataFolderException)?.Error == due;
        Require(isRight, refusal is null ? "the folder opens" : $"the folder is refused for a wrong reason: {refusal.Message}");
        Require(!change.IsRefused || bench.Files.BytesWritten == 0, "the refusal has changed the folder");
    }

    private IEnumerable<Change> Changes()
    {
        yield return new("the same settings", Own, IsRefused: false);
        // Before calls, a batch shows by its size alone how large a transfer is.
        bool precedesCalls = _folder is { Promised: > PeerVersions.Unagreed and < PeerVersions.WithCalls, HasLostVersions: false };
        bool hasBodies = HasLoggedBodies || _folder.HasArchive;
        yield return new("another size", Own with { TransactionSize = Own.TransactionSize + draws.OneOf(-1, 1, 40) },
            HasRecord || hasBodies || (precedesCalls && _folder.LoggedBatches > 0));
        yield return new("another seed", Own with { Seed = 2 }, Own.Crypto.Scheme != SignatureScheme.None && (HasRecord || hasBodies));
        yield return new("another protocol", Own with { Protocol = OrderingProtocols.All.First(other => other != Own.Protocol) },
            HasRecord || _folder.HasHardState);
        StateEngine engine = bench.Settings.Engine == StateEngine.LevelDb ? StateEngine.RocksDb : StateEngine.LevelDb;
        yield return new("another engine", Own, _folder.Begin > 0) { Engine = draws.OneOf(engine, StateEngine.Memory) };
        // An application of the user has only calls, so batches from before calls belong to the built-in one.
        bool isBuiltIn = (_folder.LoggedBatches > 0 || _folder.StateHasBatches)
            && _folder is { Promised: < PeerVersions.WithCalls, HasLostVersions: false };
        yield return new("another application", Own with { Application = "other 2" }, _folder.IsRecorded || isBuiltIn);
        yield return WithAccounts(_folder.Highest + draws.Between(0, 1));
        yield return WithAccounts(Own.Accounts.Count + draws.OneOf(-1, 1));
    }

    private Change WithAccounts(long count)
    {
        // A last page that is full shows only that there are no fewer accounts.
        bool isNamed = _folder.Applied > 0 && (_folder.Layout != AccountLayout.Pages || Own.Accounts.Count % AccountPages.Size != 0);
        bool isRefused = HasRecord || isNamed ? count != Own.Accounts.Count
            : (_folder.Applied > 0 && count < Own.Accounts.Count) || (HasLoggedBodies && count <= _folder.Highest);
        return new($"{count} accounts", Own with { Accounts = Own.Accounts with { Count = count } }, isRefused);
    }

    private IEnumerable<Change> Upgrades()
    {
        (IReadOnlyList<EarlierVersion> earlier, IReadOnlyList<CallPlace> skipped) = Own.Schedule;
        long first = earlier.Count == 0 ? 1 : earlier[0].LastEntry + 1;
        long last = Math.Max(first, Known - draws.Between(0, 1)), stuck = Math.Max(1, Applied + draws.Between(0, 1));
        LedgerSettings upgraded = Own with { Application = "own 3", Schedule = new([.. earlier, new(2, last)], skipped) };
        CallPlace[] skipping = [.. skipped, new(stuck, 1)];
        bool isExecuted = Executes && stuck <= Applied;

        yield return new("an older version", Own with { Application = "own 1", Schedule = new([], skipped) }, IsRefused: true);
        yield return new($"a new version after entry {last}", upgraded, last < Known);
        yield return new("a new version for all entries", Own with { Application = "own 3", Schedule = new([], skipped) }, Known > 0);
        yield return new($"a skipped call in entry {stuck}", Own with { Schedule = new(earlier, skipping) }, isExecuted);
        // No node has got past a call that is newly skipped.
        last = Math.Max(first, stuck - draws.Between(1, 2));
        yield return new($"a skipped call in entry {stuck}, and a new version after entry {last}",
            upgraded with { Schedule = new([.. earlier, new(2, last)], skipping) }, isExecuted || (last < Known && last + 1 < stuck));
        if (skipped is [var call])
            yield return new("no skipped call", Own with { Schedule = new(earlier, []) }, Executes && call.Entry <= Applied);
    }

    /// <summary>A start with other settings, and whether the folder has evidence against them.</summary>
    private sealed record Change(string Words, LedgerSettings Settings, bool IsRefused)
    {
        public StateEngine? Engine { get; init; }
    }
}
