using System.Diagnostics.CodeAnalysis;
using Aurigraph.Storage;
using Aurigraph.Storage.Machines;

namespace Aurigraph.Simulation.Files;

/// <summary>A thread of a simulated process that reads. The real code of a read runs at the end of its modelled time.</summary>
internal sealed class SimulatedReader : IReadQueue
{
    private readonly SimulatedProcess _process;
    private readonly StoreThread _thread;
    private readonly string _place;
    private readonly Action<Exception> _failed;
    private readonly TimedQueue<Action> _queue;

    /// <summary>Creates the thread. See <see cref="IStoreMachine.NewReader"/>.</summary>
    public SimulatedReader(SimulatedProcess process, StoreThread thread, string place, Action<Exception> failed)
    {
        (_process, _thread, _place, _failed) = (process, thread, place, failed);
        _queue = new TimedQueue<Action>(process.Kernel, Run);
    }

    /// <inheritdoc/>
    public bool IsIdle => _queue.IsEmpty;

    /// <inheritdoc/>
    public void Enqueue(Action read, long amount = 0)
    {
        if (!_queue.IsClosed)
            _process.Times.Read(_thread, amount, _queue.Add(read));
    }

    /// <inheritdoc/>
    public void Dispose() => _queue.Close();

    [SuppressMessage("Design", "CA1031", Justification = "Any exception stops the thread and is reported.")]
    private void Run(Action[] reads)
    {
        try
        {
            foreach (Action read in reads)
                _process.Faults.Expose(read);
        }
        catch (Exception failure)
        {
            _queue.Close();
            _failed(StoreFailedException.OfRead(_place, failure));
        }
    }
}
