using System.Runtime.ExceptionServices;
using Aurigraph.Simulation.Files;
using Aurigraph.Simulation.Storage;
using Aurigraph.Storage;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Ledgers;

/// <summary>Opens copies of a node's data folder in processes of their own.</summary>
/// <param name="stores">The stores of the node.</param>
/// <param name="draws">The source of randomness of those processes.</param>
internal sealed class FolderCopy(StoresOnFiles stores, SeededGenerator draws)
{
    /// <summary>Changes a new copy, opens it, reads from it, and closes it as in a clean shutdown.</summary>
    /// <exception cref="StorageException">The copy is refused.</exception>
    public T Read<T>(NodeStorageSettings settings, Action<MemoryFolder> change, Func<NodeStorage, T> read)
    {
        MemoryDisk disk = stores.ForkDisk();
        change(stores.DataIn(disk.Root)!);
        disk.Root.SyncAll();
        CopyProcess process = stores.NewProcessOn(disk, draws);
        NodeStorage storage = StorageProvider.Open(process.At(stores.Folder.Text), settings, ExceptionDispatchInfo.Throw, process.Time);
        T found = read(storage);
        // A simulated machine does all work at once.
        bool isClosed = storage.DisposeAsync().AsTask().IsCompletedSuccessfully && !process.IsInUse;
        return isClosed ? found : throw new InvariantException(settings.Node, "its stores keep files or threads when they close");
    }
}
