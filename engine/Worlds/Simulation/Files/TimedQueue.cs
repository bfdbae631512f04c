using Aurigraph.Simulation.Time;

namespace Aurigraph.Simulation.Files;

/// <summary>The requests of one thread of a store. Each waits for its modelled time, and for those before it. Those that are due in the
/// same instant are carried out together.</summary>
/// <typeparam name="T">A request.</typeparam>
/// <param name="kernel">Provides time and events.</param>
/// <param name="carryOut">Carries out requests, in their order.</param>
internal sealed class TimedQueue<T>(Kernel kernel, Action<T[]> carryOut) : IKernelEvent
{
    private readonly Queue<Ticket> _waiting = new();
    private bool _isPosted;

    /// <summary>Whether no request waits.</summary>
    public bool IsEmpty => _waiting.Count == 0;

    /// <summary>Whether it takes no more requests.</summary>
    public bool IsClosed { get; private set; }

    /// <summary>Adds a request, and returns the event that makes it due.</summary>
    public IKernelEvent Add(T request)
    {
        var ticket = new Ticket(this, request);
        _waiting.Enqueue(ticket);
        return ticket;
    }

    /// <summary>Closes the queue, and returns the requests that were waiting.</summary>
    public T[] Close()
    {
        IsClosed = true;
        T[] left = [.. _waiting.Select(ticket => ticket.Request)];
        _waiting.Clear();
        return left;
    }

    /// <summary>Carries out what is due.</summary>
    public void Fire(long argument)
    {
        _isPosted = false;
        List<T> due = [];
        while (_waiting.TryPeek(out Ticket? next) && next.IsDue)
            due.Add(_waiting.Dequeue().Request);
        if (due.Count > 0)
            carryOut([.. due]);
    }

    private void Post()
    {
        if (!_isPosted)
            kernel.Post(this);
        _isPosted = true;
    }

    private sealed class Ticket(TimedQueue<T> queue, T request) : IKernelEvent
    {
        public T Request => request;

        public bool IsDue { get; private set; }

        public void Fire(long argument)
        {
            IsDue = true;
            queue.Post();
        }
    }
}
