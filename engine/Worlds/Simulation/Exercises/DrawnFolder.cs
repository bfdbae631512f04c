using Aurigraph.Applications.Schedules;
using Aurigraph.Consensus;
using Aurigraph.Consensus.Durability;
using Aurigraph.Consensus.Log;
using Aurigraph.Experiment;
using Aurigraph.Node.Agreement;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Transactions;
using Aurigraph.Ordering.Batches;
using Aurigraph.Storage;
using Aurigraph.Storage.Folders;
using Aurigraph.Units;
using static Aurigraph.Simulation.Exercises.DrawnEntries;

namespace Aurigraph.Simulation.Exercises;

/// <summary>A small data folder of which each part is drawn on its own, as releases and repairs may leave it. So each piece of evidence
/// about its settings is sometimes the only one.</summary>
internal sealed class DrawnFolder
{
    private readonly SeededGenerator _draws;

    /// <summary>Draws the parts.</summary>
    public DrawnFolder(SeededGenerator draws)
    {
        _draws = draws;
        var accounts = new AccountSettings(draws.OneOf(20, 512, 530), 1_000);
        var crypto = new CryptoSettings(draws.OneOf(SignatureScheme.None, SignatureScheme.Ed25519), VerifyAt.Ingress);
        bool hasApplication = draws.Chance(0.45);
        Ledger = Signed(new LedgerSettings(40, crypto, Seed: 1, accounts, draws.OneOf(OrderingProtocols.All))
        {
            Application = hasApplication ? "own 2" : "",
            Schedule = !hasApplication ? ExecutionSchedule.Empty
                : new(draws.Chance(0.5) ? [new(1, 2)] : [], draws.Chance(0.5) ? [new(draws.Between(1, 8), 0)] : []),
        });
        int oldest = hasApplication ? PeerVersions.WithCalls : PeerVersions.Unagreed;
        Promised = draws.Chance(0.25) ? 0 : draws.Between(oldest, PeerVersions.Newest);
        HasLostVersions = Promised > 0 && draws.Chance(0.12);
        (Layout, Applied) = (draws.OneOf(Enum.GetValues<AccountLayout>()), draws.Chance(0.4) ? 0 : draws.Between(2, 5));
        (Begin, Trail) = (draws.Chance(0.5) ? draws.Between(0, Applied) : 0, draws.Chance(0.3) ? draws.Between(1, 7) : 0);
        (LoggedBatches, HasBodies, HasHardState) = (draws.OneOf(0, 1, 3), draws.Chance(0.65), draws.Chance(0.5));
        (HasArchive, StateHasBatches, Highest) = (draws.Chance(0.35), Applied > 0 && draws.Chance(0.5), draws.Between(3, 19));
        (IsRecorded, HasRecord) = (hasApplication || draws.Chance(0.5), draws.Chance(hasApplication ? 0.5 : 0.25));
    }

    /// <summary>The settings with which it is written.</summary>
    public LedgerSettings Ledger { get; }

    /// <summary>The protocol version that it has promised; 0 if it has no such file.</summary>
    public int Promised { get; }

    /// <summary>Whether that file has been lost since, which is a reason of its own to refuse the folder.</summary>
    public bool HasLostVersions { get; }

    /// <summary>The layout of its balances. The first and the last account have a changed balance.</summary>
    public AccountLayout Layout { get; }

    /// <summary>The entry of its checkpoint; 0 if it has none.</summary>
    public long Applied { get; }

    /// <summary>Whether that checkpoint shows that a batch was applied.</summary>
    public bool StateHasBatches { get; }

    /// <summary>The last entry in its trail; 0 if it has none.</summary>
    public long Trail { get; }

    /// <summary>The entry after which its log begins.</summary>
    public long Begin { get; }

    /// <summary>How many batches of transfers its log begins with. An entry without a batch follows them.</summary>
    public int LoggedBatches { get; }

    /// <summary>Whether the log has their bodies.</summary>
    public bool HasBodies { get; }

    /// <summary>The highest account in those bodies.</summary>
    public long Highest { get; }

    /// <summary>Whether the log has a state of its consensus protocol.</summary>
    public bool HasHardState { get; }

    /// <summary>Whether it has an archive with a batch.</summary>
    public bool HasArchive { get; }

    /// <summary>Whether it has ever recorded its settings, so that its identity names the application.</summary>
    public bool IsRecorded { get; }

    /// <summary>Whether that record, if there was one, is still there.</summary>
    public bool HasRecord { get; }

    /// <summary>Gives settings the check of their signatures. A made-up signature ends with the seed.</summary>
    public static LedgerSettings Signed(LedgerSettings settings) => settings with
    {
        IsSigned = settings.Crypto.Scheme == SignatureScheme.None ? null
            : transaction => transaction.Length == SizeOf(settings) && transaction.Span[^1] == settings.Seed,
    };

    /// <summary>Writes the folder to an empty bench, and stops its stores.</summary>
    public void WriteTo(StoreBench bench)
    {
        bench.Settings = bench.Settings with
        {
            Node = _draws.Chance(0.25) ? NodeId.Slim(1) : NodeId.Validator(1),
            Engine = _draws.OneOf(StateEngine.RocksDb, StateEngine.LevelDb),
            State = bench.Settings.State.With(Layout, Ledger.Accounts),
            Ledger = Ledger,
        };
        bench.Start();
        WriteSmallFiles(bench.Storage.OpenAgreement(PeerVersions.Newest));
        WriteLog(bench);
        WriteState(bench);
        LogEntry[] archived = [Batch(1, hasBody: true), Batch(2, hasBody: false), EntryOf(3, _draws.Operation())];
        if (HasArchive)
            bench.Storage.Archive.Store(archived, 0, bench.Replies, this);
        bench.Stop();
        // Each start adds an empty segment to the archive.
        for (int starts = HasArchive ? _draws.OneOf(0, 1, 2) : 0; starts > 0; starts--)
            BrokenContractException.RequireNo(bench.Try()?.Message);
        if (IsRecorded && !HasRecord)
            bench.Data.Remove("settings");
        if (HasLostVersions)
            bench.Data.Remove("protocol");
    }

    private static int SizeOf(LedgerSettings settings) => (int)(settings.TransactionSize + settings.Crypto.SignatureSize.Bytes);

    private void WriteSmallFiles(AgreementFiles files)
    {
        if (Promised > 0)
            files.WriteVersions(new StoredVersions(Promised, Promised));
        // A folder records an application of the user by itself.
        if (IsRecorded && Ledger.Application.Length == 0)
            files.WriteSettings();
        if (Trail == 0)
            return;
        files.Trail.Add(new LedgerPoint(new LogIndex(Trail), 1, 1));
        while (files.Trail.TakeChanges() is { } changes)
            files.WriteTrail(changes);
    }

    private void WriteLog(StoreBench bench)
    {
        IEnumerable<LogEntry> batches = Enumerable.Range(1, LoggedBatches).Select(place => Batch(Begin + place, HasBodies));
        DurableWrite write = WriteOf(HasHardState ? _draws.State(Ledger.Protocol) : null, Begin > 0 ? _draws.Mark(Begin) : null,
            [.. batches, EntryOf(Begin + LoggedBatches + 1, null)]);
        bench.Storage.Log.Append(write, bench.Replies, this);
    }

    private void WriteState(StoreBench bench)
    {
        if (Applied == 0)
            return;
        var first = PlainState.First(Ledger.Accounts);
        PlainState next = first with { Balances = [first.Balances[0] - 1, .. first.Balances[1..^1], first.Balances[^1] + 1] };
        var state = new LedgerState(new LogIndex(Applied), 1, StateHasBatches ? [new OriginMark(NodeId.Business(1), 1, 1)] : []);
        bench.Storage.State.Checkpoint(state, first, next, bench.Replies);
    }

    /// <summary>Only the second transfer of the log's first batch names the highest account.</summary>
    private LogEntry Batch(long index, bool hasBody)
    {
        int size = SizeOf(Ledger);
        byte[] content = new byte[2 * size];
        (long from, long to) = index > Begin + 1 ? (0, 1) : _draws.OneOf((Highest, 1L), (1L, Highest));
        new Transfer(0, 1, 1, 1).Write(content);
        new Transfer(from, to, 1, 2).Write(content.AsSpan(size));
        content[size - 1] = content[^1] = (byte)Ledger.Seed;
        BatchBody body = BodyOf(new BatchId(NodeId.Business(1), 1, index), content, transactions: 2);
        return EntryOf(index, new BatchPayload(body.Reference, hasBody ? body : null));
    }
}
