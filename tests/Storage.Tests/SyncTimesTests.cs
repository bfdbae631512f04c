namespace Aurigraph.Storage.Tests;

public sealed class SyncTimesTests
{
    [Fact]
    public void Syncs_that_overlap_keep_the_disk_busy_only_once()
    {
        var times = new SyncTimes();

        long checkpoint = times.Begin(10);
        times.End(times.Begin(20), 30);
        long log = times.Begin(90);
        times.End(checkpoint, 100);
        times.End(log, 110);
        times.End(times.Begin(500), 505);

        Assert.Equal((4, 125, 105), (times.Count, times.TotalNanoseconds, times.BusyNanoseconds));
    }
}
