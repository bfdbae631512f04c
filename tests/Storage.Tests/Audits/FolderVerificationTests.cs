using System.Security.Cryptography;
using Aurigraph.Consensus.Membership;
using Aurigraph.Consensus.Snapshots;
using Aurigraph.Contracts.Tests.Storage;
using Aurigraph.Experiment;
using Aurigraph.Node.Agreement;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Transactions;
using Aurigraph.Ordering.Batches;
using Aurigraph.Storage.Audits;
using Aurigraph.Storage.Faults;
using Aurigraph.Storage.Folders;
using Aurigraph.Storage.Machines;
using Aurigraph.Storage.States;
using Aurigraph.Storage.States.Whole;
using Aurigraph.Storage.Tests.Given;
using Aurigraph.Units;

namespace Aurigraph.Storage.Tests.Audits;

public sealed class FolderVerificationTests : IDisposable
{
    private static readonly AccountSettings Accounts = new(5_000, 1_000);

    private readonly TemporaryFolder _folder = new();
    private readonly Completions _answers = new();
    private readonly AccountBook _book = new(Accounts);
    private NodeStorageSettings _settings = new() { Cluster = "net", Node = NodeId.Validator(1), SegmentSize = new ByteCount(65_536) };

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("rows")]
    [InlineData("pages")]
    [InlineData("whole")]
    public async Task An_intact_folder_is_read_completely(string layout)
    {
        await FillAsync(layout);

        FolderVerdict verdict = Verify();

        Assert.Empty(verdict.Damage);
        Assert.Empty(verdict.Notes);
        Assert.Equal(
            [
                "validator-1 of cluster 'net'", "entries 1 to 4, bodies: 4",
                $"checkpoint at entry 4, state hash 0000000000000001, balances add up, with hash {_book.Hash:x16}",
                "entries: 4, bodies: 4",
            ],
            verdict.Intact.Select(i => i.Content));
    }

    [RequiresTheory(typeof(InstalledLevelDb))]
    [InlineData("rows", "*.log")]
    [InlineData("pages", "*.ldb")]
    [InlineData("whole", "accounts-*")]
    public async Task A_LevelDB_store_is_read_without_a_change_and_its_damage_is_found(string layout, string files)
    {
        _settings = _settings with { Engine = StateEngine.LevelDb };
        await FillAsync(layout);
        Assert.EndsWith($"with hash {_book.Hash:x16}", Verify().Intact[^2].Content);

        Flip($"state-leveldb/{files}", 20);

        Assert.StartsWith(Path.Combine(_folder.Path, "state-leveldb"), Assert.Single(Verify().Damage).Problem.Location);
    }

    [Theory]
    [InlineData("rows", "identity", 12, "identity")]
    [InlineData("rows", "log/*.segment", 20, "log")] // the header
    [InlineData("rows", "log/*.segment", 600, "log")] // a body
    [InlineData("rows", "archive/*.segment", 600, "archive")]
    [InlineData("rows", "state/*.sst", 20, "state")]
    [InlineData("rows", "state/*.log", 20, "state")]
    [InlineData("rows", "state/MANIFEST-*", 20, "state")]
    [InlineData("rows", "state/CURRENT", 12, "state")]
    [InlineData("pages", "state/*.sst", 20, "state")]
    [InlineData("pages", "state/*.log", 20, "state")]
    [InlineData("whole", "state/accounts-*", 20, "state")]
    public async Task A_flipped_bit_is_named_with_its_file_and_the_other_parts_are_still_read(
        string layout, string files, int offset, string part)
    {
        await FillAsync(layout);
        string file = Flip(files, offset);

        FolderVerdict verdict = Verify();

        (string found, StorageException problem) = Assert.Single(verdict.Damage);
        Assert.Equal((part, 3), (found, verdict.Intact.Count));
        Assert.Contains(file, problem.Message);
        Assert.Contains(part == "archive" ? "move only this file" : "aside, except a slim node's `archive`", problem.Remedy);
    }

    [Theory]
    [InlineData("identity", "identity")]
    [InlineData("log", "log")]
    [InlineData("log/*2.segment", "log")] // the last one
    [InlineData("protocol", "protocol")]
    [InlineData("state", "state")]
    [InlineData("state/*.log", "state")]
    [InlineData("state/*.sst", "state")]
    [InlineData("state/CURRENT", "state")]
    public async Task A_missing_file_is_damage(string files, string part)
    {
        await FillAsync("rows");
        if (part == "protocol")
        {
            await using NodeStorage running = Open();
            running.OpenAgreement(PeerVersions.Newest).WriteVersions(new StoredVersions(4, 4));
        }
        bool isFolder = Directory.Exists(Path.Combine(_folder.Path, files));
        if (isFolder)
            Directory.Delete(Path.Combine(_folder.Path, files), recursive: true);
        else
            File.Delete(First(files));

        Assert.Equal(part, Assert.Single(Verify().Damage).Part);
        if (!isFolder)
        {
            Assert.ThrowsAny<StorageException>(Open);
            return;
        }
        await using NodeStorage again = Open();
        Assert.Contains("is missing", Assert.Single(again.RecoveryNotes).What);
    }

    [Fact]
    public async Task Lost_settings_are_named_but_do_not_stop_a_start()
    {
        await FillAsync("rows");
        await File.WriteAllTextAsync(Path.Combine(_folder.Path, "settings"), "");
        await Open().DisposeAsync();
        File.Delete(First("settings"));

        Assert.Equal("settings", Assert.Single(Verify().Damage).Part);
        await Open().DisposeAsync();
    }

    [Theory]
    [InlineData("identity", "identity")]
    [InlineData("protocol", "protocol")]
    [InlineData("log/*2.segment", "log")]
    public async Task A_file_that_has_lost_its_end_is_damage_and_stops_a_start(string files, string part)
    {
        await FillAsync("rows");
        VersionsFile.Write(LocalMachine.At(_folder.Path), new StoredVersions(4, 4));
        byte[] bytes = File.ReadAllBytes(First(files));
        File.WriteAllBytes(First(files), bytes[..Math.Min(bytes.Length - 10, 1_500)]);

        Assert.Equal(part, Assert.Single(Verify().Damage).Part);
        Assert.ThrowsAny<StorageException>(Open);
    }

    [Fact]
    public async Task A_node_does_not_start_without_the_state_that_its_compacted_log_needs()
    {
        await FillAsync("pages");
        await using (NodeStorage storage = Open())
        {
            storage.Log.Compact(new SnapshotMark(new LogIndex(3), new Term(1), MemberConfiguration.Empty));
        }
        Directory.Delete(Path.Combine(_folder.Path, "state"), recursive: true);

        Assert.StartsWith("the state store is missing, and the log begins only after", Assert.Throws<CorruptStoreException>(Open).What);
        Assert.False(Directory.Exists(Path.Combine(_folder.Path, "state")));
    }

    [Fact]
    public async Task Writes_that_a_crash_has_torn_are_no_damage()
    {
        await FillAsync("rows");
        Assert.True(LogDamage.TearWrite(LocalMachine.At(_folder.Path)));
        string journal = First("state/*.log");
        File.WriteAllBytes(journal, File.ReadAllBytes(journal)[..^10]);

        FolderVerdict verdict = Verify();

        Assert.Empty(verdict.Damage);
        Assert.Equal([".segment", ".log"], verdict.Notes.Select(n => Path.GetExtension(n.File)));
        Assert.StartsWith("checkpoint at entry 3,", verdict.Intact[^2].Content);
    }

    [Fact]
    public async Task A_body_with_a_right_checksum_and_a_wrong_digest_is_damage()
    {
        await using (NodeStorage storage = Open())
        {
            storage.Log.AppendBody(new BatchBody(GivenLog.Body(1).Reference, GivenLog.Body(2).Payload), _answers, "body");
            Assert.Equal("body", _answers.Next());
        }

        Assert.EndsWith("does not match its digest", Assert.Single(Verify().Damage).Problem.What);
    }

    [Theory]
    [InlineData("rows", "but the node recorded")]
    [InlineData("pages", "add up to 5000001, but the accounts started with 5000000")]
    public async Task Balances_with_a_wrong_sum_or_hash_are_damage(string layout, string expected)
    {
        await FillAsync(layout, lastBalanceError: 1);

        Assert.Contains(expected, Assert.Single(Verify().Damage).Problem.What);
    }

    [Fact]
    public async Task A_whole_checkpoint_with_right_checksums_and_a_wrong_sum_is_damage()
    {
        await FillAsync("whole");
        string file = First("state/accounts-4");
        byte[] bytes = File.ReadAllBytes(file);
        bytes[0] ^= 1;
        BitConverter.GetBytes(AccountFile.ChecksumOf(new WholeMark(4, Accounts), 0, bytes.AsSpan(..^4))).CopyTo(bytes, bytes.Length - 4);
        File.WriteAllBytes(file, bytes);

        Assert.EndsWith("add up to 5000001, but the accounts started with 5000000", Assert.Single(Verify().Damage).Problem.What);
    }

    [Fact]
    public async Task The_folder_of_a_running_node_or_of_another_one_is_refused()
    {
        await using (NodeStorage running = Open())
        {
            Assert.Equal(FolderError.InUse,
                Assert.Throws<DataFolderException>(() => FolderVerification.Run(_folder.Path, _settings, Accounts)).Error);
        }
        _settings = _settings with { Node = NodeId.Validator(2) };
        Assert.Equal(FolderError.OtherNode, Assert.Throws<DataFolderException>(Verify).Error);
    }

    /// <summary>Verifies the folder, and asserts that this changed nothing in it.</summary>
    private FolderVerdict Verify()
    {
        File.Delete(Path.Combine(_folder.Path, "lock")); // Not even this file is created.
        string[] before = Files();
        FolderVerdict verdict = FolderVerification.Run(_folder.Path, _settings, Accounts);
        Assert.Equal(before, Files());
        return verdict;
    }

    private string[] Files() => [.. Directory.GetFiles(_folder.Path, "*", SearchOption.AllDirectories).Order(StringComparer.Ordinal)
        .Select(f => $"{f} {File.GetLastWriteTimeUtc(f):O} {Convert.ToHexString(SHA256.HashData(File.ReadAllBytes(f)))}")];

    private string First(string files) => Directory.GetFiles(_folder.Path, files).Order(StringComparer.Ordinal).First();

    private string Flip(string files, int offset)
    {
        string file = First(files);
        byte[] bytes = File.ReadAllBytes(file);
        bytes[offset] ^= 1;
        File.WriteAllBytes(file, bytes);
        return file;
    }

    private NodeStorage Open() =>
        StorageProvider.Open(LocalMachine.At(_folder.Path), _settings, failure => throw failure, TimeProvider.System);

    /// <summary>Writes four entries and checkpoints. The restart after the second moves the first checkpoints into a table.</summary>
    private async Task FillAsync(string layout, long lastBalanceError = 0)
    {
        _settings = _settings with
        {
            State = new StateStoreSettings
            {
                AccountsOnDisk = layout == "rows" ? Accounts : null,
                WholeAccounts = layout == "whole" ? Accounts : null,
            },
        };
        for (int start = 1; start <= 3; start += 2)
        {
            await using NodeStorage storage = Open();
            for (int index = start; index <= start + 1; index++)
            {
                storage.Log.Append(GivenLog.Write(GivenLog.State(1, index), GivenLog.BatchWithBody(1, index, index)), _answers, "log");
                Assert.Equal("log", _answers.Next());
                storage.Archive.Store([GivenLog.BatchWithBody(1, index, index)], 1_000, _answers, "archive");
                Assert.Equal("archive", _answers.Next());
                Checkpoint(storage, index, index == 4 ? lastBalanceError : 0);
            }
        }
    }

    private void Checkpoint(NodeStorage storage, int index, long error)
    {
        Assert.True(_book.Apply(new Transfer(0, index, 7, (ulong)index)));
        var state = new LedgerState(new LogIndex(index), 1, []);
        var changes = new BalanceChanges([0, index], [_book.Balance(0), _book.Balance(index)], _book.Hash + (ulong)error);
        _book.Load(0, [_book.Balance(0) + error]); // Pages get a wrong sum, and rows a wrong hash.
        if (storage.State.Balances is { } rows)
            rows.Checkpoint(state, changes, 1, _answers, index);
        else if (storage.State.Whole is { } whole)
            whole.Checkpoint(state, _book.Freeze(), _answers, index);
        else
            storage.State.Checkpoint(state, _book.TakeChanges(), 1, _answers, index);
        Assert.Equal(index, _answers.Next());
    }
}
