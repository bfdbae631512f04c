using Akka.Actor;
using Akka.Dispatch;
using Akka.Dispatch.MessageQueues;
using Akka.Event;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Actors;

/// <summary>
/// The message queue of one actor, and the kernel event that runs its mailbox. Each run delivers exactly one message and records it in the
/// trace. Akka's own loop would deliver two at a throughput of one, which would break the order (time, sequence) between actors.
/// </summary>
public sealed class VirtualMessageQueue : IMessageQueue, IUnboundedMessageQueueSemantics, IUnboundedDequeBasedMessageQueueSemantics,
    IMultipleConsumerSemantics, ILoggerMessageQueueSemantics, IKernelEvent
{
    private const string UserPrefix = "/user/";

    private readonly Kernel _kernel;
    private readonly Trace? _trace;
    private readonly string _path;
    private readonly ulong _pathHash;
    private Envelope[] _envelopes = new Envelope[4];
    private int _head;
    private int _count;
    private bool _permit;
    private Mailbox? _mailbox;

    internal VirtualMessageQueue(Kernel kernel, Trace? trace, string path)
    {
        _kernel = kernel;
        _path = path;
        _pathHash = StableHash.Of(path);
        // Only node code is traced, not Akka's guardians and the actors below /system.
        _trace = path.StartsWith(UserPrefix, StringComparison.Ordinal) ? trace : null;
    }

    /// <inheritdoc/>
    public bool HasMessages => _count > 0;

    /// <inheritdoc/>
    public int Count => _count;

    /// <inheritdoc/>
    public void Enqueue(IActorRef receiver, Envelope envelope)
    {
        if (!_kernel.IsOwner && !Admit(envelope.Message))
            return;
        if (_count == _envelopes.Length)
            Grow();
        _envelopes[(_head + _count++) & (_envelopes.Length - 1)] = envelope;
    }

    /// <inheritdoc/>
    public void EnqueueFirst(Envelope envelope)
    {
        _kernel.RequireOwner(envelope.Message);
        if (_count == _envelopes.Length)
            Grow();
        _head = (_head - 1) & (_envelopes.Length - 1);
        _envelopes[_head] = envelope;
        _count++;
    }

    /// <inheritdoc/>
    public bool TryDequeue(out Envelope envelope)
    {
        if (!_permit || _count == 0)
        {
            envelope = default;
            return false;
        }
        _permit = false;
        envelope = Take();
        _trace?.Record(_kernel.Now, _path, _pathHash, envelope.Message);
        return true;
    }

    /// <inheritdoc/>
    public void CleanUp(IActorRef owner, IMessageQueue deadletters)
    {
        while (_count > 0)
            deadletters.Enqueue(owner, Take());
    }

    /// <summary>Runs the mailbox for one message.</summary>
    void IKernelEvent.Fire(long argument)
    {
        _permit = true;
        _mailbox!.Run();
        _permit = false;
    }

    /// <summary>Posts an event that runs the mailbox now.</summary>
    internal void Schedule(Mailbox mailbox)
    {
        _mailbox ??= mailbox;
        _kernel.Post(this);
    }

    /// <inheritdoc/>
    public override string ToString() => $"a run of {_path}";

    private bool Admit(object message)
    {
        // When a send throws, Akka publishes an Error on the event stream. Enqueuing that Error from the same foreign thread would throw
        // again, without end.
        if (message is Error { Cause: ForeignThreadException })
            return false;
        _kernel.RequireOwner($"{message.GetType().Name} for {_path}");
        return true;
    }

    private Envelope Take()
    {
        ref Envelope slot = ref _envelopes[_head];
        Envelope envelope = slot;
        slot = default;
        // An empty queue starts over, so that it keeps using the same cache line.
        _head = --_count == 0 ? 0 : (_head + 1) & (_envelopes.Length - 1);
        return envelope;
    }

    private void Grow()
    {
        var larger = new Envelope[_envelopes.Length * 2];
        int tail = _envelopes.Length - _head;
        Array.Copy(_envelopes, _head, larger, 0, tail);
        Array.Copy(_envelopes, 0, larger, tail, _head);
        _envelopes = larger;
        _head = 0;
    }
}
