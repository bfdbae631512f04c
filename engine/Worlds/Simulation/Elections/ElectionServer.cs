using Aurigraph.Consensus;
using Aurigraph.Consensus.Driving;
using Aurigraph.Consensus.Durability;
using Aurigraph.Consensus.Log;
using Aurigraph.Consensus.Messages;
using Aurigraph.Consensus.Raft;
using Aurigraph.Consensus.Snapshots;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Elections;

/// <summary>A surviving server: the consensus core with an election timer, and a disk on which every write takes the same time, however
/// many are in progress. The server's own event is the timer. Its argument is a generation, so that stale timers are ignored.</summary>
internal sealed class ElectionServer : IKernelEvent, ICoreEnvironment
{
    private readonly ElectionTrial _trial;
    private readonly Kernel _kernel;
    private readonly Duration _voteDisk;
    private readonly CoreDriver _driver;
    private VirtualTime _deadline = VirtualTime.Never;
    private long _generation;

    /// <summary>Starts a server at the kernel's time, with its timer running.</summary>
    public ElectionServer(ElectionTrial trial, Kernel kernel, Duration voteDisk, CoreOptions options, RestoredState restored)
    {
        (_trial, _kernel, _voteDisk) = (trial, kernel, voteDisk);
        Core = new HyperRaft(options, restored);
        _driver = new CoreDriver(Core, this, kernel.Now);
        ProcessOutput();
    }

    /// <summary>The consensus core, for inspection.</summary>
    public HyperRaft Core { get; }

    /// <summary>The number of times its election timer ran out.</summary>
    public long Elections { get; private set; }

    /// <summary>Handles a message.</summary>
    public void Receive(ProtocolMessage message)
    {
        CatchUp();
        Core.Step(message);
        ProcessOutput();
    }

    /// <summary>A write is durable.</summary>
    public void Written(DurableWrite write)
    {
        CatchUp();
        _driver.Complete(write);
        ProcessOutput();
    }

    /// <summary>The election timer runs out. Stale timers are ignored.</summary>
    public void Fire(long argument)
    {
        if (argument != _generation)
            return;
        CatchUp();
        ProcessOutput();
    }

    /// <inheritdoc/>
    void ICoreEnvironment.Send(ProtocolMessage message) => _trial.Send(message);

    /// <inheritdoc/>
    void ICoreEnvironment.Write(DurableWrite write) => _kernel.PostAfter(_voteDisk, new WriteCompletion(this, write));

    /// <inheritdoc/>
    void ICoreEnvironment.ArmTimer(Duration untilDeadline)
    {
        VirtualTime deadline = _kernel.Now + untilDeadline;
        if (deadline == _deadline)
            return;
        _deadline = deadline;
        _kernel.PostAt(deadline, this, ++_generation);
    }

    /// <inheritdoc/>
    /// <remarks>The trial looks only at the core itself.</remarks>
    void ICoreEnvironment.Observe(CoreOutput output)
    {
    }

    /// <inheritdoc/>
    /// <remarks>The trial ends with the election, so there is no state to keep.</remarks>
    void ICoreEnvironment.Apply(IReadOnlyList<LogEntry> committed)
    {
    }

    /// <inheritdoc/>
    void ICoreEnvironment.Restore(SnapshotMark snapshot) =>
        throw new InvariantException($"{snapshot} was sent in an election study, in which no log is compacted.");

    private void CatchUp()
    {
        if (_kernel.Now >= _deadline && Core.Role != RaftRole.Leader)
            Elections++;
        _driver.AdvanceTo(_kernel.Now);
    }

    private void ProcessOutput()
    {
        _driver.ProcessOutput();
        _trial.CheckOutcome(this);
    }
}
