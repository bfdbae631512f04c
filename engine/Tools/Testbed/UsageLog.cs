using Aurigraph.Measurement;
using Aurigraph.Units;
using Aurigraph.Worlds.Journal;

namespace Aurigraph.Testbed;

/// <summary>Resources that one node used over a run. The counters of a process start at 0; here they continue across restarts.</summary>
internal sealed class UsageLog
{
    private readonly List<(VirtualTime At, UsageSample Sum)> _samples = [];
    private UsageSample? _last;

    /// <summary>The sample of the run with the highest resident memory; null if there is none. Earlier ones do not count: the first node
    /// of a process has all its memory until the others have started.</summary>
    public UsageSample? Peak => _samples.Select(s => s.Sum).MaxBy(s => s.ResidentBytes);

    /// <summary>CPU time before the run began, in nanoseconds.</summary>
    public long StartCpu => At(VirtualTime.Zero).CpuNanoseconds;

    /// <summary>Adds a sample.</summary>
    public void Add(VirtualTime at, UsageSample sample)
    {
        UsageSample before = _samples.Count == 0 ? Nothing : _samples[^1].Sum;
        UsageSample last = _last ?? Nothing;
        _last = sample;
        // Samples from before the run all have its start as their time. Only the last one stays, or starting would count as load.
        if (_samples.Count > 0 && _samples[^1].At == at)
            _samples.RemoveAt(_samples.Count - 1);
        _samples.Add((at, sample with
        {
            CpuNanoseconds = before.CpuNanoseconds + Since(last.CpuNanoseconds, sample.CpuNanoseconds),
            SentBytes = before.SentBytes + Since(last.SentBytes, sample.SentBytes),
            ReceivedBytes = before.ReceivedBytes + Since(last.ReceivedBytes, sample.ReceivedBytes),
            WrittenBytes = before.WrittenBytes + Since(last.WrittenBytes, sample.WrittenBytes),
            DiskBusyNanoseconds = before.DiskBusyNanoseconds + Since(last.DiskBusyNanoseconds, sample.DiskBusyNanoseconds),
            Store = before.Store + last.Store.With(sample.Store, Since),
            Runtime = before.Runtime + last.Runtime.With(sample.Runtime, Since),
        }));
    }

    /// <summary>Returns the increase of a counter. A counter that fell has started again. Each counter is checked by itself: when a node
    /// restarts within a process, its network counters start again, but the CPU time continues.</summary>
    private static long Since(long before, long now) => now >= before ? now - before : now;

    /// <summary>Adds a sample of CPU time only.</summary>
    /// <param name="at">Time of the sample.</param>
    /// <param name="cpu">CPU time so far, in nanoseconds.</param>
    public void Add(VirtualTime at, long cpu) => Add(at, Nothing with { CpuNanoseconds = cpu });

    /// <summary>Returns the resources used between two instants, interpolated between samples.</summary>
    public UsageSample Between(VirtualTime start, VirtualTime end)
    {
        UsageSample from = At(start);
        UsageSample to = At(end);
        return to with
        {
            CpuNanoseconds = to.CpuNanoseconds - from.CpuNanoseconds,
            SentBytes = to.SentBytes - from.SentBytes,
            ReceivedBytes = to.ReceivedBytes - from.ReceivedBytes,
            WrittenBytes = to.WrittenBytes - from.WrittenBytes,
            DiskBusyNanoseconds = to.DiskBusyNanoseconds - from.DiskBusyNanoseconds,
            Store = to.Store.With(from.Store, (later, earlier) => later - earlier),
            Runtime = to.Runtime.With(from.Runtime, (later, earlier) => later - earlier),
        };
    }

    /// <summary>Returns what some nodes spent between two instants for each transaction, if they committed so many a second.</summary>
    public static CpuFigures PerTransaction(IEnumerable<UsageLog> logs, VirtualTime start, VirtualTime end, double committedTps)
    {
        UsageSample[] used = [.. logs.Select(log => log.Between(start, end))];
        double transactions = committedTps * (end - start).Seconds;
        return transactions <= 0 || used.Length == 0 ? CpuFigures.None : new CpuFigures(
            used.Sum(u => u.CpuNanoseconds) / 1e6 / transactions,
            used.Sum(u => u.Runtime.PauseNanoseconds) / 1e6 / transactions,
            used.Sum(u => u.Runtime.AllocatedBytes) / transactions);
    }

    /// <summary>Returns a sample of each node from the time when they held the most memory together.</summary>
    public static IEnumerable<UsageSample> AtCommonPeak(IReadOnlyList<UsageLog> logs)
    {
        VirtualTime peak = logs.SelectMany(l => l._samples).Select(s => s.At).DefaultIfEmpty()
            .MaxBy(time => logs.Sum(l => l.LatestAt(time).ResidentBytes));
        return logs.Select(l => l.LatestAt(peak));
    }

    private UsageSample LatestAt(VirtualTime time) =>
        FirstFrom(new VirtualTime(time.Nanoseconds + 1)) is > 0 and int later ? _samples[later - 1].Sum : Nothing;

    /// <summary>The position of the first sample that is not before an instant; the number of samples if there is none.</summary>
    private int FirstFrom(VirtualTime time)
    {
        (int low, int high) = (0, _samples.Count);
        while (low < high)
        {
            int middle = (low + high) / 2;
            (low, high) = _samples[middle].At < time ? (middle + 1, high) : (low, middle);
        }
        return low;
    }

    private UsageSample At(VirtualTime time)
    {
        if (_samples.Count == 0)
            return Nothing;
        int next = FirstFrom(time);
        if (next == _samples.Count)
            return _samples[^1].Sum;
        if (next == 0)
            return _samples[0].Sum;
        (VirtualTime beforeAt, UsageSample before) = _samples[next - 1];
        (VirtualTime afterAt, UsageSample after) = _samples[next];
        double part = (double)(time - beforeAt).Nanoseconds / Math.Max(1, (afterAt - beforeAt).Nanoseconds);
        return after with
        {
            CpuNanoseconds = Mid(before.CpuNanoseconds, after.CpuNanoseconds),
            SentBytes = Mid(before.SentBytes, after.SentBytes),
            ReceivedBytes = Mid(before.ReceivedBytes, after.ReceivedBytes),
            WrittenBytes = Mid(before.WrittenBytes, after.WrittenBytes),
            DiskBusyNanoseconds = Mid(before.DiskBusyNanoseconds, after.DiskBusyNanoseconds),
            Store = before.Store.With(after.Store, Mid),
            Runtime = before.Runtime.With(after.Runtime, Mid),
        };

        long Mid(long low, long high) => low + (long)((high - low) * part);
    }

    private static UsageSample Nothing { get; } = new()
    {
        CpuNanoseconds = 0,
        ResidentBytes = 0,
        SentBytes = 0,
        ReceivedBytes = 0,
        WrittenBytes = 0,
        DiskBusyNanoseconds = 0,
        Memory = [0, 0, 0, 0, 0, 0, 0],
    };
}
