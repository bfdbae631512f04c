using Aurigraph.Ordering;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Node.Consensus;

/// <summary>Sends the bodies that one validator has requested, in the order of its requests and as fast as its connection takes them. Pure.
/// <para>A validator that lags requests a whole window, which is more than a connection queues. It can use a body only after all earlier
/// ones, so none may be dropped or overtaken. Requests wait as references, and only the first few bodies are in memory.</para></summary>
/// <param name="find">Looks for a body. If there is one, it calls <see cref="Expect"/> before it returns.</param>
/// <param name="trySend">Sends a body; false if there is no room for it now.</param>
/// <param name="constants">Those that a simulation has lowered; null for none.</param>
internal sealed class BodySupply(Action<BatchReference> find, Func<BatchBody, bool> trySend, NodeConstants? constants = null)
{
    /// <summary>Most bytes that are being read or wait for the connection. A larger body goes alone.</summary>
    internal const long AheadBytesMax = 4_000_000;

    private readonly long _aheadBytesMax = constants?.Of(NodeConstant.PulledAheadBytes, AheadBytesMax) ?? AheadBytesMax;
    private readonly int _wantedMax = OrderingSettings.PullsMaxOf(constants ?? NodeConstants.Usual);
    private readonly Queue<BatchReference> _wanted = new();
    private readonly Queue<Place> _ahead = new();

    // The batches in either queue.
    private readonly HashSet<BatchId> _known = [];

    [KeptAtRest(0)]
    private long _aheadBytes;

    private bool _isContinuing;

    /// <summary>Takes in a request. A body that is still to be sent is not sent twice.</summary>
    public void Request(IReadOnlyList<BatchReference> references)
    {
        foreach (BatchReference reference in references)
        {
            if (_wanted.Count < _wantedMax && _known.Add(reference.Id))
                _wanted.Enqueue(reference);
        }
        Continue();
    }

    /// <summary>Keeps the next place for a body that was found.</summary>
    /// <returns>Takes the body, now or once it is read; null if it was compacted meanwhile. It also takes over
    /// one reference to the bytes.</returns>
    public Action<BatchBody?> Expect(BatchReference reference)
    {
        var place = new Place(reference);
        _known.Add(reference.Id);
        _ahead.Enqueue(place);
        _aheadBytes += reference.Bytes;
        return body =>
        {
            (place.Body, place.IsFilled) = (body, true);
            Continue();
        };
    }

    /// <summary>Sends what is ready, and looks for the next bodies. Call this when the connection has room again.</summary>
    public void Continue()
    {
        // A body in memory fills its place from within the loop below.
        if (_isContinuing)
            return;
        _isContinuing = true;
        bool isFull = !SendReady();
        while (_wanted.TryPeek(out BatchReference? next) && (_ahead.Count == 0 || _aheadBytes + next.Bytes <= _aheadBytesMax))
        {
            _known.Remove(_wanted.Dequeue().Id);
            find(next);
            isFull = isFull || !SendReady();
        }
        _isContinuing = false;
    }

    /// <summary>Returns false if the connection is full.</summary>
    private bool SendReady()
    {
        while (_ahead.TryPeek(out Place? first) && first.IsFilled)
        {
            if (first.Body is { } body && !trySend(body))
                return false;
            _ahead.Dequeue().Body?.Return();
            _aheadBytes -= first.Reference.Bytes;
            _known.Remove(first.Reference.Id);
        }
        return true;
    }

    private sealed class Place(BatchReference reference)
    {
        public BatchReference Reference => reference;

        public bool IsFilled { get; set; }

        public BatchBody? Body { get; set; }
    }
}
