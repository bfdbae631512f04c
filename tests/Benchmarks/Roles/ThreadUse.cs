namespace Aurigraph.Benchmarks.Roles;

/// <summary>Transactions that a node has applied, and the CPU time of its single threads in nanoseconds.</summary>
internal sealed record ThreadUse(double Seconds, double Transactions, double Loop, double Writers, double Applying)
{
    public ThreadUse Since(ThreadUse start) => new(
        Seconds - start.Seconds, Transactions - start.Transactions, Loop - start.Loop, Writers - start.Writers, Applying - start.Applying);
}
