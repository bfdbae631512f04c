using Aurigraph.Measurement;
using Aurigraph.Simulation.Threads;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Load;

/// <summary>A gateway before the admitting nodes: one queue, served by all its cores together. Each <see cref="ClientPath"/> bounds its
/// part of the queue.</summary>
/// <param name="kernel">Provides time and events.</param>
/// <param name="host">ID of its host.</param>
/// <param name="cores">The cores that are reserved for it, above 0; null if its work takes no time.</param>
internal sealed class SimulatedGateway(Kernel kernel, string host, double? cores)
{
    private readonly BookedTime _work = new();
    private int _cuts;
    private VirtualTime? _lostAt;

    /// <summary>ID of its host.</summary>
    public string Host => host;

    /// <summary>How long it has been busy; null if its work takes no time.</summary>
    public Duration? Busy => cores is null ? null : _work.DoneBy(kernel.Now);

    /// <summary>Whether its process is dead.</summary>
    public bool IsCrashed { get; private set; }

    /// <summary>Whether it runs and reaches the network.</summary>
    public bool IsUp => _lostAt is null;

    /// <summary>For how long it has been of no use; null while it is up.</summary>
    public Duration? DownFor => kernel.Now - _lostAt;

    /// <summary>What its losses have cost so far; null if it was never lost.</summary>
    public LostGateway? Loss { get; private set; }

    /// <summary>Queues work of some nanoseconds of CPU time.</summary>
    public void Pass(double nanoseconds, IKernelEvent completion)
    {
        if (cores is not { } stated)
        {
            completion.Fire(0);
            return;
        }
        _work.Book(kernel.Now, WorkMeter.Time(nanoseconds / stated));
        kernel.PostAt(_work.FreeAt, completion);
    }

    /// <summary>Its process dies.</summary>
    public void Crash() => Become(isCrashed: true, _cuts);

    /// <summary>Its process runs again. It has no data to load, so that takes no time.</summary>
    public void Start() => Become(isCrashed: false, _cuts);

    /// <summary>A cut of the network begins. Cuts may overlap.</summary>
    public void BeginCut() => Become(IsCrashed, _cuts + 1);

    /// <summary>One of the cuts ends.</summary>
    public void EndCut() => Become(IsCrashed, _cuts - 1);

    /// <summary>Counts transactions that are rejected because it is down.</summary>
    public void CountRejected(int transactions) => Loss = Loss! with { Rejected = Loss.Rejected + transactions };

    private void Become(bool isCrashed, int cuts)
    {
        (IsCrashed, _cuts) = (isCrashed, cuts);
        _lostAt = isCrashed || cuts > 0 ? _lostAt ?? kernel.Now : null;
        if (!IsUp)
            Loss ??= new LostGateway(host, kernel.Now.Seconds, Rejected: 0);
    }
}
