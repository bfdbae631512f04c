using System.Text.Json;
using Akka.Actor;
using Aurigraph.Live.Time;
using Aurigraph.Testbed.Hosts;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Workers;

/// <summary>One end of the link between the coordinator and a worker, for code outside of actors. Until the link ends, each text arrives
/// once and in order, even if the connection was lost in between. A <see cref="LinkActor"/> carries them. Thread-safe.</summary>
/// <param name="role">That of the worker.</param>
internal sealed class MemberLink(MemberRole role)
{
    private const int UnsentMax = 1 << 14;

    /// <summary>With this many unsent texts, <see cref="WaitForRoom"/> waits.</summary>
    private const int UnsentWhenFull = 4;

    private readonly Queue<string> _unsent = new();
    private readonly TaskCompletionSource<string> _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private Action<ArrivedText>? _take;
    private long _heardNanoseconds = MonotonicClock.Instance.Now.Nanoseconds;

    // Takes exactly one more text. It is set only while no text waits. Guarded by _unsent.
    private IActorRef? _demand;

    /// <summary>How long the other side may be silent; null if the cluster decides when it is gone.</summary>
    public Duration? Patience { get; } = role == MemberRole.Host ? HostState.Patience : null;

    /// <summary>Completes with why the link has ended, as a clause about the other side.</summary>
    public Task<string> Ended => _ended.Task;

    /// <summary>Time since the last text arrived.</summary>
    public Duration Silence => MonotonicClock.Instance.Now - new VirtualTime(Volatile.Read(ref _heardNanoseconds));

    /// <summary>Names the receiver of all texts, before the link is connected. It runs in an actor, so it must not wait.</summary>
    public void Listen(Action<ArrivedText> take) => _take = take;

    /// <summary>Sends a text without waiting. If the link has ended, it is dropped; <see cref="Ended"/> tells.</summary>
    public void Send(string text)
    {
        lock (_unsent)
        {
            if (_unsent.Count == UnsentMax)
                End($"it has not taken the last {UnsentMax} messages");
            if (Ended.IsCompleted)
                return;
            _unsent.Enqueue(text);
            MeetDemand();
        }
    }

    /// <summary>Blocks while texts pile up and the link has not ended. A sender of much data calls it before each part.</summary>
    public void WaitForRoom()
    {
        lock (_unsent)
        {
            while (_unsent.Count >= UnsentWhenFull)
                Monitor.Wait(_unsent);
        }
    }

    /// <summary>Ends the link, and drops what is unsent. The first reason counts.</summary>
    /// <param name="why">A clause about the other side.</param>
    public void End(string why = "its connection has ended")
    {
        lock (_unsent)
        {
            _ended.TrySetResult(why);
            _unsent.Clear();
            Monitor.PulseAll(_unsent);
        }
    }

    /// <summary>For the actor: the flow takes one more text.</summary>
    public void Demand(IActorRef flow)
    {
        lock (_unsent)
        {
            _demand = flow;
            MeetDemand();
        }
    }

    /// <summary>For the actor: the other side has shown itself.</summary>
    /// <returns>How long it had been silent.</returns>
    public Duration NoteHeard(VirtualTime at) => at - new VirtualTime(Interlocked.Exchange(ref _heardNanoseconds, at.Nanoseconds));

    /// <summary>For the actor: hands a text to the receiver. If that fails, the link ends, because a text would be missing.</summary>
    public void Deliver(string text)
    {
        if (Ended.IsCompleted)
            return;
        Action<ArrivedText> take = _take ?? throw new InvariantException("Nobody listens to the link.");
        VirtualTime now = MonotonicClock.Instance.Now;
        try
        {
            take(new ArrivedText(text, now, NoteHeard(now)));
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException or JsonException or InvalidOperationException)
        {
            End($"what it sent could not be handled ({problem.Message})");
        }
    }

    private void MeetDemand()
    {
        if (_demand is null || !_unsent.TryDequeue(out string? text))
            return;
        _demand.Tell(text, ActorRefs.NoSender);
        _demand = null;
        Monitor.PulseAll(_unsent);
    }
}

/// <summary>A text that has come over a <see cref="MemberLink"/>.</summary>
/// <param name="Text">The text.</param>
/// <param name="At">When it arrived.</param>
/// <param name="Silence">The time since the one before it.</param>
internal readonly record struct ArrivedText(string Text, VirtualTime At, Duration Silence);
