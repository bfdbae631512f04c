using Akka.Actor;
using Aurigraph.Node.Ports;
using Aurigraph.Simulation.Disk;
using Aurigraph.Simulation.Storage;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Contracts.Tests.Storage;

/// <summary>Runs the contract on the simulated log store.</summary>
public sealed class SimulatedLogStoreTests : LogStoreContract
{
    private readonly Kernel _kernel = new();
    private readonly VirtualDisk _disk;
    private readonly VirtualLogStore _store;

    public SimulatedLogStoreTests()
    {
        _disk = new VirtualDisk(_kernel,
            new DiskSettings { Nodes = 1, SyncLatency = Duration.FromMilliseconds(1), Bandwidth = new Bandwidth(1e9) });
        _store = new VirtualLogStore(_disk, 0, new StoredBodies());
    }

    protected override ILogStore Store => _store;

    protected override bool KeepsContent => false;

    [Fact]
    public void A_crashed_node_cannot_write_until_it_starts_again()
    {
        _store.Close(torn: null);
        _store.RaiseIncarnation(7, ActorRefs.Nobody, "stored");
        Run();
        Assert.Equal(0, _store.Recover().Incarnation);

        _store.Open();
        _store.RaiseIncarnation(8, ActorRefs.Nobody, "stored");
        Run();
        Assert.Equal(8, _store.Recover().Incarnation);
    }

    protected override void Restart() => _disk.Cancel(0);

    protected override void Run() => _kernel.RunUntil(VirtualTime.Never);
}
