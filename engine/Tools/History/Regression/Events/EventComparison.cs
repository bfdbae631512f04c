using Aurigraph.Node.Events;
using Aurigraph.Units;
using Aurigraph.Worlds.Events;

namespace Aurigraph.History.Regression.Events;

/// <summary>Compares the events of two runs while both go on. Keeps one hash for each block of events, so that long runs need little
/// memory, and ends both runs once a block differs.</summary>
/// <param name="cancellation">Ends the comparison early.</param>
internal sealed class EventComparison(CancellationToken cancellation) : IDisposable
{
    /// <summary>Events in a block.</summary>
    public const int BlockSize = 4096;

    private readonly Lock _gate = new();
    private readonly CancellationTokenSource _over = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
    private readonly List<ulong> _first = [];
    private readonly List<ulong> _second = [];

    /// <summary>Cancelled when a block differs.</summary>
    public CancellationToken Over => _over.Token;

    /// <summary>The first block that differs; null if there is none so far.</summary>
    public int? Differing { get; private set; }

    /// <summary>Returns what receives the events of the first run.</summary>
    public BlockHashes OfFirst() => new(hash => Add(_first, _second, hash));

    /// <summary>Returns what receives the events of the second run.</summary>
    public BlockHashes OfSecond() => new(hash => Add(_second, _first, hash));

    /// <summary>Compares the lengths of the runs, after both have ended.</summary>
    public void Complete()
    {
        if (Differing is null && _first.Count != _second.Count)
            Differing = Math.Min(_first.Count, _second.Count);
    }

    /// <inheritdoc/>
    public void Dispose() => _over.Dispose();

    private void Add(List<ulong> own, List<ulong> others, ulong hash)
    {
        lock (_gate)
        {
            own.Add(hash);
            if (Differing is not null || own.Count > others.Count || others[own.Count - 1] == hash)
                return;
            Differing = own.Count - 1;
        }
        _over.Cancel();
    }

    /// <summary>Hashes the events of one run, block by block.</summary>
    /// <param name="closed">Receives the hash of each block.</param>
    internal sealed class BlockHashes(Action<ulong> closed) : IEventLog
    {
        private ulong _hash = StableHash.Empty;

        /// <inheritdoc/>
        public bool WantsSentMessages => true;

        /// <summary>The number of events so far.</summary>
        public long Count { get; private set; }

        /// <inheritdoc/>
        public void Add(VirtualTime at, NodeEvent nodeEvent)
        {
            ulong place = StableHash.Mix(StableHash.Mix(_hash, at.Nanoseconds), nodeEvent.Node.Key);
            _hash = StableHash.Mix(place, StableHash.Of(nodeEvent.Text));
            if (++Count % BlockSize == 0)
                closed(_hash);
        }

        /// <summary>Closes the last block, which may be shorter.</summary>
        public void End() => closed(_hash);
    }
}
