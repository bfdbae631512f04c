namespace Aurigraph.Benchmarks.Etcd;

/// <summary>What a process used.</summary>
/// <param name="ProcessorMs">CPU time of all its threads, in user mode and in the kernel.</param>
/// <param name="WakeUps">How often a thread went to sleep. Threads that have ended do not count.</param>
internal readonly record struct Usage(double ProcessorMs, double WakeUps)
{
    /// <summary>The usage since an earlier reading, per entry or per second.</summary>
    public Usage Since(Usage earlier, double per) => new((ProcessorMs - earlier.ProcessorMs) / per, (WakeUps - earlier.WakeUps) / per);
}
