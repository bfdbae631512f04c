using Aurigraph.Node.Ports;
using Aurigraph.Node.Tests.Harness;
using Aurigraph.Node.Wire;
using Aurigraph.Ordering.Batches;

namespace Aurigraph.Node.Tests.Admission;

public sealed class AdmissionActorTests : IDisposable
{
    private readonly NodeBench _node = new(Given.Node(Given.B1));

    public void Dispose() => _node.Dispose();

    [Fact]
    public void Transactions_beyond_the_mempool_limit_are_rejected_as_overload()
    {
        _node.Submit(Given.Transactions(990));
        _node.Submit(Given.Transactions(15));
        Assert.Equal(1000, _node.Probe.AdmittedCount);
        Assert.Equal([(RejectionReason.Overloaded, 5L)], _node.Probe.Rejections);
    }

    [Fact]
    public void The_mempool_has_a_byte_limit_as_well()
    {
        NodeSettings settings = Given.Node(Given.B1);
        using var node = new NodeBench(settings with { Origin = settings.Origin with { MempoolBytes = new ByteCount(450) } });
        node.Submit(Given.Transactions(10));
        Assert.Equal(4, node.Probe.AdmittedCount);
        Assert.Equal(400, node.Memory.Held(MemoryAccount.Mempool));
    }

    [Fact]
    public void Without_memory_transactions_are_rejected_and_nothing_is_charged()
    {
        _node.Memory.Refusing.Add(MemoryAccount.Mempool);
        _node.Submit(Given.Transactions(10));
        Assert.Equal([(RejectionReason.Memory, 10L)], _node.Probe.Rejections);
        _node.Memory.Refusing.Clear();
        _node.Submit(Given.Transactions(1000));
        Assert.Equal(1000, _node.Probe.AdmittedCount);
    }

    [Fact]
    public void The_mempool_counts_from_submission_until_final()
    {
        _node.Submit(Given.Transactions(1000));
        _node.Run(1000);
        _node.Submit(Given.Transactions(1));
        Assert.Equal(1, _node.Probe.Rejections.Sum(r => r.Transactions));
        _node.Receive(Given.V1, new FinalNotice(new BatchId(Given.B1, 1, 1), default));
        Assert.Equal(990 * Given.TransactionBytes, _node.Memory.Held(MemoryAccount.Mempool));
        _node.Submit(Given.Transactions(11));
        Assert.Equal(2, _node.Probe.Rejections.Sum(r => r.Transactions));
    }

    [Fact]
    public void Signed_transactions_are_forwarded_once_their_signatures_are_checked()
    {
        NodeSettings settings = Given.Node(Given.B1);
        using var node = new NodeBench(settings with { Origin = settings.Origin with { Signed = true } });
        node.Compute.Holding.Add(ComputeKind.VerifySignatures);
        node.Submit(Given.Transactions(10));
        node.Run(100);
        Assert.Empty(node.Probe.Closed);
        node.Compute.Complete(ComputeKind.VerifySignatures);
        node.Settle();
        Assert.Equal(node.Kernel.Now, Assert.Single(node.Probe.Closed).Batch.Groups[0].AdmittedAt);
    }

    [Theory]
    [InlineData(true, "10 on 1, 90 on 1")]
    [InlineData(false, "10 on 2, 20 on 2, 30 on 2, 40 on 2")]
    public void Submissions_that_arrive_during_a_check_form_one_group_if_that_saves_time(bool gains, string jobs)
    {
        NodeSettings settings = Given.Node(Given.B1);
        using var node = new NodeBench(settings with { Origin = settings.Origin with { Signed = true, GainsFromSignatureGroups = gains } });
        node.Compute.Holding.Add(ComputeKind.VerifySignatures);
        Array.ForEach([10, 20, 30, 40], count => node.Submit(Given.Transactions(count)));
        node.Compute.Complete(ComputeKind.VerifySignatures);
        node.Settle();

        IEnumerable<ComputeJob> checks = node.Compute.Jobs.Where(job => job.Kind == ComputeKind.VerifySignatures);
        Assert.Equal(jobs, string.Join(", ", checks.Select(job => $"{job.Items} on {job.Parallelism}")));
    }
}
