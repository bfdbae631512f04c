using Aurigraph.Storage.Machines;

namespace Aurigraph.Simulation.Files;

/// <summary>Follows the writes of a simulated process, to know what its stores must hold after a crash.</summary>
internal interface IWriteWatcher
{
    /// <summary>A group of writes has been committed.</summary>
    void OnCommitted(StoreThread thread);
}
