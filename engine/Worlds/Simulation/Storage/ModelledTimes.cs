using Aurigraph.Ordering.Batches;
using Aurigraph.Simulation.Files;
using Aurigraph.Simulation.Threads;
using Aurigraph.Simulation.Time;
using Aurigraph.Storage.Machines;

namespace Aurigraph.Simulation.Storage;

/// <summary>Makes a request to the real stores take as long as it would with <see cref="ModelledStores"/>.</summary>
/// <remarks>Not modelled: the further syncs with which a segment begins, and the time of a start.</remarks>
internal sealed class ModelledTimes(StoreHardware hardware) : IStoreTimes
{
    private readonly Dictionary<BatchId, LogExtent> _bodies = [];
    private long _bodyBytes;
    private LogExtent[] _nextRead = [];

    /// <summary>Bytes that were given to the archive so far.</summary>
    public long ArchivedBytes { get; private set; }

    /// <summary>The log is given a body.</summary>
    public void OnWritten(BatchReference body)
    {
        var extent = new LogExtent(_bodyBytes, body.Bytes);
        (_bodies[body.Id], _bodyBytes) = (extent, extent.End);
        hardware.LogReader.OnWritten(extent);
    }

    /// <summary>Names the bodies of the next read of the log. A body that the log never got takes no time.</summary>
    public void AnnounceRead(IEnumerable<BatchReference> bodies) =>
        _nextRead = [.. bodies.Select(body => _bodies.GetValueOrDefault(body.Id))];

    /// <inheritdoc/>
    public void Write(StoreThread thread, IQueuedWrite write, IKernelEvent done)
    {
        ArchivedBytes += thread == StoreThread.ArchiveWriter ? write.Bytes : 0;
        if (write.Kind == WriteKind.Checkpoint)
            hardware.State.WriteCheckpoint(state: null, write.Bytes, done);
        else if (write.Kind == WriteKind.Amendment)
            hardware.State.WriteChanges(state: null, write.Bytes, done);
        else if (write.Kind == WriteKind.Restore)
            hardware.State.WriteRestored(state: null, write.Bytes, done);
        else if (write.Bytes == 0)
            done.Fire(0); // It only waits for the writes before it.
        else if (ThreadOf(thread) is { } writer)
            writer.Write(write.Bytes, done);
        else if (thread == StoreThread.LogWriter)
            hardware.Disk.Write(hardware.OnDisk, write.Bytes, done);
        else
            hardware.Disk.WriteBehind(hardware.OnDisk, write.Bytes, done);
    }

    /// <inheritdoc/>
    public void Read(StoreThread thread, long amount, IKernelEvent done)
    {
        if (thread == StoreThread.LogReader)
            hardware.LogReader.Read(_nextRead, done);
        else if (thread != StoreThread.AccountReader)
            hardware.Disk.Read(hardware.OnDisk, amount, done);
        else if (hardware.State.Reader.LookUpAccounts(amount, done))
            done.Fire(0);
    }

    private WriterThread? ThreadOf(StoreThread thread) => thread switch
    {
        StoreThread.LogWriter => hardware.LogWriter,
        StoreThread.ArchiveWriter => hardware.ArchiveWriter,
        _ => null,
    };
}
