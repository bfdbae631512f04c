using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Cores;

/// <summary>Keeps the time that a node spends applying the log, in handlers and in jobs. Entries are applied in order, so this can be the
/// bottleneck even when cores are free.</summary>
internal sealed class ApplyClock
{
    private readonly BookedTime _inHandlers = new();
    private Duration _inJobs;
    private VirtualTime _jobsSince;
    private VirtualTime _jobEnded = VirtualTime.Never;

    // More than one only while a job that a snapshot has overtaken comes to its end.
    private int _jobs;

    /// <summary>When the batches that handlers have applied are paid for. The next batch cannot begin earlier.</summary>
    public VirtualTime FreeAt => _inHandlers.FreeAt;

    /// <summary>Whether a job applies a batch, or is about to.</summary>
    public bool HasJob => _jobs > 0;

    /// <summary>How often the node has crashed. A job that waited across a crash must not begin.</summary>
    public long Crashes { get; private set; }

    /// <summary>Called when a job has ended, before the next batch begins; null if nothing waits for that.</summary>
    public Action? BetweenBatches { get; set; }

    /// <summary>Whether a batch that comes now follows the one before without a break.</summary>
    public bool IsContinuing(VirtualTime now) => FreeAt > now || _jobEnded == now;

    /// <summary>A job begins now or, if that is later, at <see cref="FreeAt"/>.</summary>
    public void Start(VirtualTime now)
    {
        if (_jobs++ == 0)
            _jobsSince = VirtualTime.Max(now, FreeAt);
    }

    /// <summary>A job ends.</summary>
    public void Stop(VirtualTime now)
    {
        if (_jobs == 1)
            _inJobs += Running(now);
        _jobs--;
        _jobEnded = now;
        BetweenBatches?.Invoke();
    }

    /// <summary>Adds the time of batches that the node applied in a handler.</summary>
    public void Add(VirtualTime now, Duration time) => _inHandlers.Book(now, time);

    /// <summary>The node crashes.</summary>
    public void Clear(VirtualTime now)
    {
        _inJobs += Running(now);
        _jobs = 0;
        _inHandlers.Cancel(now);
        Crashes++;
    }

    /// <summary>Time spent applying up to now.</summary>
    public Duration BusyUntil(VirtualTime now) => _inHandlers.DoneBy(now) + _inJobs + Running(now);

    private Duration Running(VirtualTime now) => HasJob && now > _jobsSince ? now - _jobsSince : Duration.Zero;
}
