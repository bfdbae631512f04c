using Aurigraph.Experiment;
using Aurigraph.Live.Time;
using Aurigraph.Live.Transactions;
using Aurigraph.Node.Batches;
using Aurigraph.Units;

namespace Aurigraph.Benchmarks.Roles;

/// <summary>Submits its share of the load to a business node. The rate rises while the runtime compiles code. A network that is behind
/// gets less, so the load never queues up.</summary>
/// <param name="experiment">Has the full rate.</param>
/// <param name="node">The business node.</param>
/// <param name="size">Transactions in a submission.</param>
/// <param name="slowest">Returns how many transactions the node under test has applied.</param>
internal sealed class RoleLoad(ExperimentDefinition experiment, RoleNode node, int size, Func<long> slowest)
{
    /// <summary>The transactions of a fifth of a second.</summary>
    private const int BehindMax = 200_000;
    private const double RampSeconds = 8;
    private static readonly Duration LatenessMax = Duration.FromMilliseconds(200);

    /// <summary>Starts a thread that runs as long as the process.</summary>
    public void Start() => new Thread(Run) { IsBackground = true, Name = "load" }.Start();

    private void Run()
    {
        (int number, int origins) = (node.Settings.Self.Number, node.Settings.Origins.Count);
        var source = new TransferSource(experiment, keys: null, (uint)number, new PayerLane(number - 1, origins, DateTimeOffset.UtcNow));
        VirtualTime start = MonotonicClock.Instance.Now, due = start;
        long submitted = 0;
        while (true)
        {
            double share = Math.Clamp((due - start).Seconds / RampSeconds, 0.05, 1);
            due += Duration.FromSeconds(size * origins / (share * experiment.Workload.PeakRate));
            PreciseSleep.Until(due);
            while ((submitted - node.Settled) * origins > BehindMax || node.Applied - slowest() > BehindMax)
                PreciseSleep.Until(MonotonicClock.Instance.Now + Duration.FromMilliseconds(2));
            VirtualTime now = MonotonicClock.Instance.Now;
            due = VirtualTime.Max(due, now - LatenessMax);
            byte[] content = source.Next(size);
            node.Entry.Submit(new TransactionGroup([.. Enumerable.Repeat(now.Nanoseconds, size)], content, submitter: null));
            submitted += size;
        }
    }
}
