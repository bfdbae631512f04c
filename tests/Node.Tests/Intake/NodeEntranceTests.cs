using Aurigraph.Node.Batches;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Tests.Harness;
using Aurigraph.Node.Transactions;
using Aurigraph.Simulation.Time;
using Aurigraph.Worlds.Intake;
using Aurigraph.Worlds.Load;

namespace Aurigraph.Node.Tests.Intake;

/// <summary>The entrance in front of a node's real actors. A stream can keep its order only if the entrance makes every refusal.</summary>
public sealed class NodeEntranceTests : IDisposable
{
    private const int Small = (int)Given.TransactionBytes;
    private const int Large = 60_000;

    private readonly NodeBench _node = new(Given.Node(Given.B1));
    private readonly AdmissionGate _gate;
    private readonly NodeEntrance _entrance;
    private bool _isServing = true;

    public NodeEntranceTests()
    {
        _gate = new AdmissionGate(Given.B1, 10_000, Duration.FromSeconds(1_000), _node.Probe);
        _entrance = new NodeEntrance(Given.B1, _gate, _node.Submit, () => _isServing, new KernelClock(_node.Kernel)) { Room = _node.Room };
    }

    public void Dispose() => _node.Dispose();

    [Fact]
    public void Calls_that_are_larger_than_the_scenario_expects_are_refused_before_they_are_submitted()
    {
        int taken = 0;
        for (; _entrance.Reserve([0, Large], out _) == 1; taken++)
            _entrance.SubmitReserved(Reserved(Large));

        Assert.InRange(taken, 30, 40);
        Assert.Equal((taken, 10_000 - taken), (_node.Probe.AdmittedCount, _gate.Room));
        Assert.Empty(_node.Probe.Rejections);
        Assert.Equal(RejectionReason.Overloaded, _entrance.ReserveOne(Large));
    }

    [Fact]
    public void A_lack_of_memory_is_known_at_once_and_takes_no_room()
    {
        _node.Memory.Refusing.Add(MemoryAccount.Mempool);

        Assert.Equal(RejectionReason.Memory, _entrance.ReserveOne(Small));
        Assert.Equal(10_000, _gate.Room);
    }

    [Fact]
    public void What_has_its_room_is_admitted_whatever_happens_to_the_node_meanwhile()
    {
        for (int i = 0; i < Given.Origin.MempoolTransactions; i++)
            Assert.Null(_entrance.ReserveOne(Small));
        _node.Memory.Refusing.Add(MemoryAccount.Mempool);
        _isServing = false;

        _entrance.SubmitReserved(Reserved(Small));

        Assert.Equal(1, _node.Probe.AdmittedCount);
        Assert.Empty(_node.Probe.Rejections);
        Assert.Equal(Given.Origin.MempoolTransactions * Small, _node.Memory.Held(MemoryAccount.Mempool));
    }

    [Fact]
    public void A_transaction_that_is_not_submitted_after_all_gives_its_memory_back()
    {
        Assert.Null(_entrance.ReserveOne(Large));
        Assert.Equal(Large, _node.Memory.Held(MemoryAccount.Mempool));

        _entrance.ReleaseOne(Large);

        Assert.Equal((0, 10_000), (_node.Memory.Held(MemoryAccount.Mempool), _gate.Room));
    }

    private static TransactionGroup Reserved(int bytes) => new([0]) { Shapes = new[] { new TransactionShape(bytes, 0) }, HasRoom = true };
}
