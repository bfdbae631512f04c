using Aurigraph.Node.Membership;
using Aurigraph.Storage.Folders;
using Aurigraph.Storage.Machines;
using Aurigraph.Storage.Tests.Given;
using Aurigraph.Units;

namespace Aurigraph.Storage.Tests.Folders;

public sealed class DataFolderTests : IDisposable
{
    private static readonly DateTimeOffset Noon = new(2026, 5, 4, 12, 0, 0, TimeSpan.Zero);
    private readonly TemporaryFolder _folder = new();
    private readonly ManualClock _time = new(Noon);

    private string Path => System.IO.Path.Combine(_folder.Path, "node");

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_new_folder_is_created_and_opened_again()
    {
        using DataFolder first = Open();
        first.Dispose();
        _time.Now = Noon.AddHours(1);
        using DataFolder again = Open();
        Assert.Equal(new NodeIdentity("net", NodeId.Validator(3), "d1", Noon.AddHours(1), first.Identity.DiskGeneration), again.Identity);
    }

    [Fact]
    public void A_recreated_folder_has_another_disk_generation()
    {
        using DataFolder first = Open();
        first.Dispose();
        Directory.Delete(Path, recursive: true);
        using DataFolder second = Open();
        Assert.NotEqual(0, first.Identity.DiskGeneration.Number);
        Assert.NotEqual(0, second.Identity.DiskGeneration.Number);
        Assert.NotEqual(first.Identity.DiskGeneration.Number, second.Identity.DiskGeneration.Number);
        Assert.False(second.Identity.DiskGeneration.IsFounded);
    }

    [Fact]
    public void The_founding_members_are_stored()
    {
        using DataFolder first = Open();
        first.SaveDiskGeneration(
            first.Identity.DiskGeneration with { Founders = [new Founder(NodeId.Validator(1), 7), new Founder(NodeId.Validator(3), 9)] });
        first.Dispose();
        using DataFolder again = Open();
        Assert.Equal(first.Identity.DiskGeneration.Number, again.Identity.DiskGeneration.Number);
        Assert.Equal([new Founder(NodeId.Validator(1), 7), new Founder(NodeId.Validator(3), 9)], again.Identity.DiskGeneration.Founders!);
    }

    [Fact]
    public void An_empty_folder_is_accepted()
    {
        Directory.CreateDirectory(Path);
        using DataFolder folder = Open();
        Assert.Equal(NodeId.Validator(3), folder.Identity.Node);
    }

    [Fact]
    public void The_folder_of_another_cluster_is_refused_and_not_touched()
    {
        Open().Dispose();
        AssertRefused(FolderError.OtherCluster, () => DataFolder.Open(LocalMachine.At(Path), "other", NodeId.Validator(3), null, _time));
    }

    [Fact]
    public void The_folder_of_another_node_is_refused_and_not_touched()
    {
        Open().Dispose();
        AssertRefused(FolderError.OtherNode, () => DataFolder.Open(LocalMachine.At(Path), "net", NodeId.Validator(2), null, _time));
    }

    [Fact]
    public void A_folder_of_a_newer_format_is_refused_and_not_touched()
    {
        Open().Dispose();
        File.WriteAllText(Identity, File.ReadAllText(Identity).Replace("format: 4", "format: 5", StringComparison.Ordinal));
        AssertRefused(FolderError.NewerFormat, () => Open());
    }

    [Theory]
    [InlineData(5, 0)]
    [InlineData(6, 1)]
    [InlineData(40_000_000, 1)] // before 1970
    public void A_clock_that_was_set_back_is_accepted_and_noted_once(int minutes, int expected)
    {
        Open().Dispose();
        _time.Now = Noon.AddMinutes(-minutes);
        List<RecoveryNote> notes = [];

        for (int start = 0; start < 2; start++)
        {
            using DataFolder again = Open();
            again.NoteClock(notes);
            again.BeginDiskGeneration();
        }

        Assert.Equal(expected, notes.Count);
    }

    [Fact]
    public void The_time_of_last_use_is_updated()
    {
        using (DataFolder folder = Open())
        {
            _time.Now = Noon.AddDays(2);
            folder.Touch();
        }
        using var stopped = DataFolder.OpenStopped(LocalMachine.At(Path), _time);
        Assert.Equal(Noon.AddDays(2), stopped.Identity.LastSeen);
    }

    [Fact]
    public void The_root_of_a_new_file_system_counts_as_empty()
    {
        Directory.CreateDirectory(System.IO.Path.Combine(Path, "lost+found"));
        using DataFolder folder = Open();
        Assert.Equal(NodeId.Validator(3), folder.Identity.Node);
    }

    [Theory]
    [InlineData("format: one\n")]
    [InlineData("")]
    [InlineData("format: 1\ncluster: net\nnode: validator-03\nlast-seen: 2026-05-04T12:00:00.0000000Z\n")]
    [InlineData("format: 1\ncluster: net\nnode: validator-3\nlast-seen: yesterday\n")]
    public void An_unreadable_identity_is_refused_and_not_touched(string text)
    {
        Open().Dispose();
        File.WriteAllText(Identity, text);
        AssertRefused(FolderError.Unrecognised, () => Open());
    }

    [Fact]
    public void Damage_reports_warn_against_restoring_older_copies()
    {
        Directory.CreateDirectory(Path);
        File.WriteAllText(System.IO.Path.Combine(Path, "identity"), "nonsense");
        string[] remedies =
            [Assert.Throws<DataFolderException>(Open).Remedy, new CorruptStoreException("log", 0, "a record is damaged").Remedy];
        Assert.All(remedies, remedy =>
        {
            Assert.Contains("Do not restore the data folder from an older copy", remedy, StringComparison.Ordinal);
            Assert.Matches("commits without this node. If it does not, keep all data folders.* aside", remedy);
            Assert.Contains("safe only while a quorum of the other validators keep their data", remedy, StringComparison.Ordinal);
        });
    }

    [Fact]
    public void A_folder_with_foreign_files_is_refused_and_not_touched()
    {
        Directory.CreateDirectory(Path);
        File.WriteAllText(System.IO.Path.Combine(Path, "thesis.txt"), "precious");
        Assert.Contains("thesis.txt", AssertRefused(FolderError.Unrecognised, () => Open()).Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_folder_that_is_in_use_is_refused()
    {
        using DataFolder folder = Open();
        AssertRefused(FolderError.InUse, () => Open());
        AssertRefused(FolderError.InUse, () => DataFolder.OpenStopped(LocalMachine.At(Path), _time));
    }

    [Fact]
    public void A_closed_folder_can_be_opened_again()
    {
        Open().Dispose();
        Open().Dispose();
        using var stopped = DataFolder.OpenStopped(LocalMachine.At(Path), _time);
        Assert.Equal(NodeId.Validator(3), stopped.Identity.Node);
    }

    [Fact]
    public void A_folder_where_no_node_ran_has_nothing_to_read() =>
        Assert.Equal(FolderError.Missing,
            Assert.Throws<DataFolderException>(() => DataFolder.OpenStopped(LocalMachine.At(Path), _time)).Error);

    [Fact]
    public void The_name_of_a_cluster_must_be_one_line() =>
        Assert.Throws<ArgumentException>(() =>
            DataFolder.Open(LocalMachine.At(Path), "a\nnode: validator-9", NodeId.Validator(3), null, _time));

    private string Identity => System.IO.Path.Combine(Path, "identity");

    private DataFolder Open() => DataFolder.Open(LocalMachine.At(Path), "net", NodeId.Validator(3), "d1", _time);

    private DataFolderException AssertRefused(FolderError error, Func<DataFolder> open)
    {
        string[] before = Snapshot();
        DataFolderException found = Assert.Throws<DataFolderException>(open);
        Assert.Equal(error, found.Error);
        Assert.StartsWith(Path, found.Location, StringComparison.Ordinal);
        Assert.NotEmpty(found.Remedy);
        Assert.Equal(before, Snapshot());
        return found;
    }

    private string[] Snapshot() =>
        [.. Directory.GetFiles(Path).Order(StringComparer.Ordinal)
            .Select(f => $"{f} {File.GetLastWriteTimeUtc(f):O} {new FileInfo(f).Length}")];
}
