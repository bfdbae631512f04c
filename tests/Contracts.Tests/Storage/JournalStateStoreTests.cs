using Aurigraph.Node.Ports;
using Aurigraph.Simulation.Files;
using Aurigraph.Storage.Machines;

namespace Aurigraph.Contracts.Tests.Storage;

/// <summary>Runs the contract of state stores on the database that stands in for RocksDB in simulations.</summary>
public sealed class JournalStateStoreTests : StateStoreContract, IDisposable
{
    private readonly StateInFolder _state = new((folder, _) => JournalDatabase.Open(LocalMachine.At(folder)));

    protected override IStateStore Store => _state.Store;

    public void Dispose() => _state.Dispose();

    protected override void Restart() => _state.Close();
}
