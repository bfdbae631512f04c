using System.Diagnostics.CodeAnalysis;
using Aurigraph.Storage;
using Aurigraph.Storage.Machines;

namespace Aurigraph.Simulation.Files;

/// <summary>A thread of a simulated process that writes. The real code of a group runs at once, at the end of the group's modelled time.
/// If the process is killed before that, the code runs up to a drawn file call. So a crash can fall between any two calls.</summary>
internal sealed class SimulatedWriter : IWriteQueue
{
    private readonly SimulatedProcess _process;
    private readonly StoreThread _thread;
    private readonly GroupCommit _commit;
    private readonly TimedQueue<IQueuedWrite> _queue;

    /// <summary>Creates the thread.</summary>
    public SimulatedWriter(SimulatedProcess process, StoreThread thread, GroupCommit commit)
    {
        (_process, _thread, _commit) = (process, thread, commit);
        _queue = new TimedQueue<IQueuedWrite>(process.Kernel, Run);
    }

    /// <inheritdoc/>
    public void Enqueue(IQueuedWrite write)
    {
        if (!_queue.IsClosed)
            _process.Times.Write(_thread, write, _queue.Add(write));
    }

    /// <summary>The process is killed in the middle of the writes that wait. None of them is acknowledged.</summary>
    public void Interrupt()
    {
        if (_queue.Close() is not [_, ..] group)
            return;
        try
        {
            if (_process.Faults.Interrupt(() => Write(group)))
                _process.Reached(SimulatedRarePaths.WriteInterrupted);
        }
        catch (Exception failure) when (failure is IOException or StoreFailedException && _process.Faults.MayInterrupt)
        {
            // A fault of the disk has ended the group before the kill did.
        }
    }

    /// <summary>Drops the writes that wait: a simulated process never stops in an orderly way.</summary>
    public void Dispose() => _queue.Close();

    [SuppressMessage("Design", "CA1031", Justification = "Any exception stops the writer, which reports it and acknowledges nothing more.")]
    private void Run(IQueuedWrite[] group)
    {
        try
        {
            _process.Faults.Expose(() => Write(group));
        }
        catch (Exception failure)
        {
            _queue.Close();
            _commit.Fail(failure);
            return;
        }
        _commit.Acknowledge(group);
    }

    private void Write(IQueuedWrite[] group)
    {
        _commit.Write(group);
        _process.Watcher?.OnCommitted(_thread);
    }
}
