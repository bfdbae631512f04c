using Aurigraph.Units;

namespace Aurigraph.Checkers;

/// <summary>Checks that a business node learns that its batch is final only after a validator applied that batch.</summary>
/// <remarks>Remembers applied batches until they are acknowledged: those of each origin's latest incarnation, and at most
/// <see cref="RememberedMax"/> of them.</remarks>
internal sealed class AcknowledgedDurability
{
    // Per origin.
    internal const int RememberedMax = 1 << 14;
    private readonly Dictionary<NodeId, Origin> _origins = [];

    /// <summary>Notes that a validator applied a batch.</summary>
    public void Applied(NodeId origin, long incarnation, long sequence, ulong content)
    {
        if (!_origins.TryGetValue(origin, out Origin? known))
            _origins.Add(origin, known = new Origin());
        known.Applied(incarnation, sequence, content);
    }

    /// <summary>Whether a validator has applied a batch.</summary>
    public bool HasApplied(NodeId origin, long incarnation, long sequence) =>
        _origins.GetValueOrDefault(origin)?.HasApplied(incarnation, sequence) == true;

    /// <summary>Checks a batch that was acknowledged as final. Returns the violation, if any.</summary>
    public string? Acknowledged(NodeId origin, long incarnation, long sequence, ulong content)
    {
        string Batch() => $"{origin}/{incarnation}/{sequence}";
        if (!_origins.TryGetValue(origin, out Origin? known) || !known.HasApplied(incarnation, sequence))
            return $"acknowledged is committed: {origin} was told that batch {Batch()} is final, but no validator has applied it";
        return known.Acknowledged(sequence, content)
            ? null
            : $"acknowledged is committed: {origin} was told that batch {Batch()} is final, but validators applied different content";
    }

    // What validators applied of one origin.
    private sealed class Origin
    {
        // The content of each batch of _incarnation that was applied and not acknowledged, by sequence.
        private readonly Dictionary<long, ulong> _open = [];

        // The last batch applied is _last of _incarnation. Earlier ones were applied before it.
        private long _incarnation;
        private long _last;

        public bool HasApplied(long incarnation, long sequence) => (incarnation, sequence).CompareTo((_incarnation, _last)) <= 0;

        public void Applied(long incarnation, long sequence, ulong content)
        {
            if (HasApplied(incarnation, sequence))
                return;
            if (incarnation != _incarnation || _open.Count == RememberedMax)
                _open.Clear();
            (_incarnation, _last) = (incarnation, sequence);
            _open.Add(sequence, content);
        }

        /// <summary>Whether the content is what was applied. A batch that is no longer remembered passes.</summary>
        public bool Acknowledged(long sequence, ulong content) => !_open.Remove(sequence, out ulong applied) || applied == content;
    }
}
