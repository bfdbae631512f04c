using Aurigraph.Node.Agreement;
using Aurigraph.Node.Ledger;
using Aurigraph.Storage.Folders;
using Aurigraph.Storage.Machines;
using Aurigraph.Storage.Tests.Given;
using Aurigraph.Units;

namespace Aurigraph.Storage.Tests.Folders;

public sealed class LedgerTrailTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_trail_that_was_saved_in_parts_has_the_last_points_after_a_restart()
    {
        const int Last = LedgerTrail.Capacity + 10;
        var trail = new LedgerTrail { Ledger = -7 };
        Save(trail, 1, LedgerTrail.Capacity - 5);
        Save(trail, LedgerTrail.Capacity - 4, Last);

        LedgerTrail read = TrailFile.Read(LocalMachine.At(_folder.Path));

        Assert.Equal((-7, Point(Last)), (read.Ledger, read.Head));
        Assert.Equal(Point(11), read.Find(new LogIndex(11)));
        Assert.Null(read.Find(new LogIndex(10)));
    }

    [Requires(Need.Linux)]
    public void A_trail_that_the_disk_cannot_read_begins_anew()
    {
        // The first page of a process is never mapped, so reading it gives an input/output error.
        File.CreateSymbolicLink(Path.Combine(_folder.Path, TrailFile.Name), "/proc/self/mem");

        LedgerTrail trail = TrailFile.Read(LocalMachine.At(_folder.Path));
        Assert.Empty(Directory.GetFileSystemEntries(_folder.Path));
        Save(trail, 1, 3);

        Assert.Equal(Point(3), TrailFile.Read(LocalMachine.At(_folder.Path)).Head);
    }

    [Fact]
    public void A_damaged_record_is_left_out_and_never_taken_for_another_history()
    {
        Save(new LedgerTrail(), 1, 3);
        string file = Path.Combine(_folder.Path, "trail");
        byte[] bytes = File.ReadAllBytes(file);
        bytes[^20] ^= 4;
        File.WriteAllBytes(file, bytes);

        LedgerTrail read = TrailFile.Read(LocalMachine.At(_folder.Path));

        Assert.Equal(Point(2), read.Head);
        Assert.Null(read.Find(new LogIndex(3)));
    }

    private static LedgerPoint Point(int index) => LedgerPoint.Of(new LogIndex(index), new Term(1), (ulong)index, (ulong)index);

    private void Save(LedgerTrail trail, int first, int last)
    {
        for (int index = first; index <= last; index++)
            trail.Add(Point(index));
        TrailFile.Write(LocalMachine.At(_folder.Path), trail.TakeChanges()!.Value);
    }
}
