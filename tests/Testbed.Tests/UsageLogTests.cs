using Aurigraph.Node.Events;
using Aurigraph.Units;
using Aurigraph.Worlds.Journal;

namespace Aurigraph.Testbed.Tests;

public sealed class UsageLogTests
{
    [Fact]
    public void A_sample_is_read_from_a_journal_with_the_time_of_writers()
    {
        EventWriter fields = new EventWriter().Begin(ResourcesUsed.Number, At(1), NodeId.Validator(1));
        new ResourcesUsed(NodeId.Validator(1), Sample(cpu: 9) with { Runtime = new RuntimeUse(1, 2, 3, 4) }).Write(fields);

        NodeEvent read = new JournalRecord(fields.Written.ToArray()).Event(VirtualTime.Zero);

        Assert.Equal(new RuntimeUse(1, 2, 3, 4), Assert.IsType<ResourcesUsed>(read).Sample.Runtime);
    }

    [Fact]
    public void Usage_is_interpolated_between_samples()
    {
        var log = new UsageLog();
        log.Add(At(0), Sample(cpu: 0));
        log.Add(At(2), Sample(cpu: 200));
        Assert.Equal(100, log.Between(At(0.5), At(1.5)).CpuNanoseconds);
    }

    [Fact]
    public void What_a_process_used_before_the_run_does_not_count_in_its_first_second()
    {
        var log = new UsageLog();
        log.Add(At(0), Sample(cpu: 100));
        log.Add(At(0), Sample(cpu: 900));
        log.Add(At(1), Sample(cpu: 950));
        Assert.Equal(50, log.Between(At(0), At(1)).CpuNanoseconds);
    }

    [Fact]
    public void The_memory_that_a_node_had_alone_before_the_run_is_not_its_peak()
    {
        var log = new UsageLog();
        log.Add(At(0), Sample(cpu: 1) with { ResidentBytes = 60 });
        log.Add(At(0), Sample(cpu: 2) with { ResidentBytes = 20 });
        log.Add(At(1), Sample(cpu: 3) with { ResidentBytes = 25 });
        Assert.Equal(25, log.Peak!.ResidentBytes);
    }

    [Fact]
    public void Usage_continues_after_a_process_restart()
    {
        var log = new UsageLog();
        log.Add(At(0), Sample(cpu: 0));
        log.Add(At(1), Sample(cpu: 500));
        log.Add(At(2), Sample(cpu: 100));
        Assert.Equal(600, log.Between(At(0), At(2)).CpuNanoseconds);
    }

    [Fact]
    public void A_node_restarted_in_the_same_process_loses_no_bytes()
    {
        var log = new UsageLog();
        log.Add(At(0), Sample(cpu: 0));
        log.Add(At(1), Sample(cpu: 500, sent: 900));
        log.Add(At(2), Sample(cpu: 600, sent: 50));
        UsageSample used = log.Between(At(0), At(2));
        Assert.Equal((600, 950), (used.CpuNanoseconds, used.SentBytes));
    }

    private static VirtualTime At(double seconds) => new((long)(seconds * 1e9));

    private static UsageSample Sample(long cpu, long sent = 0) => new()
    {
        CpuNanoseconds = cpu,
        ResidentBytes = 1,
        SentBytes = sent,
        ReceivedBytes = 0,
        WrittenBytes = 0,
        DiskBusyNanoseconds = 0,
        Memory = [0, 0, 0, 0, 0, 0, 0],
    };
}
