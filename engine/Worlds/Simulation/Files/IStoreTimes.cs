using Aurigraph.Simulation.Time;
using Aurigraph.Storage.Machines;

namespace Aurigraph.Simulation.Files;

/// <summary>Says how long the requests of a node's stores take.</summary>
internal interface IStoreTimes
{
    /// <summary>Begins a write. The event fires when it would be durable.</summary>
    void Write(StoreThread thread, IQueuedWrite write, IKernelEvent done);

    /// <summary>Begins a read of some bytes, or a lookup of some accounts. The event fires when it would be done.</summary>
    void Read(StoreThread thread, long amount, IKernelEvent done);
}
