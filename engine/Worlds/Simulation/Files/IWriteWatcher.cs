using Aurigraph.Storage.Machines;

namespace Aurigraph.Simulation.Files;

/// <summary>Follows the writes of a simulated process, to know what its stores must hold after a crash.</summary>
internal interface IWriteWatcher
{
    /// <summary>A group of writes may be cut short. Called before and after each of its writes is staged.</summary>
    void OnDoubt(StoreThread thread);

    /// <summary>A group of writes has been committed.</summary>
    void OnCommitted(StoreThread thread);
}
