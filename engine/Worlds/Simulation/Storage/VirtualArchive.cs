using Akka.Actor;
using Aurigraph.Consensus.Log;
using Aurigraph.Measurement.Profiles;
using Aurigraph.Node.Ports;
using Aurigraph.Simulation.Disk;
using Aurigraph.Simulation.Threads;
using Aurigraph.Simulation.Time;

namespace Aurigraph.Simulation.Storage;

/// <summary>The archive of one simulated slim node. It stores no content, but loads the disk.</summary>
internal sealed class VirtualArchive(VirtualDisk disk, int node, WriterThread? writer) : IArchive
{
    private readonly Pool<TellEvent> _tells = disk.Kernel.PoolOf<TellEvent>();

    /// <summary>Bytes archived so far, including writes in progress.</summary>
    public long Bytes { get; private set; }

    /// <inheritdoc/>
    public void Store(IReadOnlyList<LogEntry> entries, long bytes, IActorRef replyTo, object completion)
    {
        Bytes += bytes;
        var stored = TellEvent.From(_tells, replyTo, completion);
        if (writer is null)
            disk.WriteBehind(WorkKind.Archive, node, bytes, stored);
        else
            writer.Write(bytes, stored);
    }
}
