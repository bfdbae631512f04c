using Akka.Actor;
using Aurigraph.Consensus.Log;
using Aurigraph.Measurement.Profiles;
using Aurigraph.Node.Ports;
using Aurigraph.Simulation.Disk;
using Aurigraph.Simulation.Threads;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Storage;

/// <summary>The archive of one simulated slim node. It stores no content, but loads the disk.</summary>
internal sealed class VirtualArchive(VirtualDisk disk, int node, WriterThread? writer) : IArchive
{
    private readonly Pool<TellEvent> _tells = disk.Kernel.PoolOf<TellEvent>();
    private long _unfinishedBytes;
    private int _crashes;

    /// <summary>Bytes archived so far, including writes in progress.</summary>
    public long Bytes { get; private set; }

    /// <inheritdoc/>
    public LogIndex? WholeUpTo { get; set; } = LogIndex.Zero;

    /// <inheritdoc/>
    public void Store(IReadOnlyList<LogEntry> entries, long bytes, IActorRef replyTo, object completion)
    {
        if (entries is [var first, ..] && first.Index.Previous <= WholeUpTo && entries[^1].Index > WholeUpTo)
            WholeUpTo = entries[^1].Index;
        Bytes += bytes;
        _unfinishedBytes += bytes;
        var stored = new Stored(this, bytes, TellEvent.From(_tells, replyTo, completion));
        if (writer is null)
            disk.WriteBehind(WorkKind.Archive, node, bytes, stored);
        else
            writer.Write(bytes, stored);
    }

    /// <summary>The node has crashed. Writes that have not reached the disk take no room.</summary>
    public void Close() => (Bytes, _unfinishedBytes, _crashes) = (Bytes - _unfinishedBytes, 0, _crashes + 1);

    private sealed class Stored(VirtualArchive archive, long bytes, TellEvent reply) : IKernelEvent
    {
        private readonly int _crashesBefore = archive._crashes;

        public void Fire(long argument)
        {
            archive._unfinishedBytes -= archive._crashes == _crashesBefore ? bytes : 0;
            reply.Fire(argument);
        }
    }
}
