using System.Collections.Immutable;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Units;

namespace Aurigraph.Node.Archives;

/// <summary>Fills the gaps of this node's archive from other slim nodes, and then from validators. In a round it asks each of them for each
/// gap. One part is under way at a time, and the next is asked for when it is durable. The archive alone says what is missing, so a restart
/// loses nothing.</summary>
/// <param name="settings">The settings of the node.</param>
/// <param name="archive">Its archive.</param>
/// <param name="lanes">The lanes to the other nodes.</param>
/// <param name="clock">Its clock.</param>
/// <param name="log">Its log.</param>
/// <param name="probe">Learns what is filled in.</param>
internal sealed class GapFilling(
    NodeSettings settings, IArchiveContent archive, ArchiveLanes lanes, IClock clock, IOperatorLog log, INodeProbe probe) : IChore
{
    private static readonly Duration LookInterval = Duration.FromMilliseconds(500);
    private static readonly Duration Patience = Duration.FromSeconds(10);

    /// <summary>Gaps that nobody could fill are asked for ever more rarely, but at least this often.</summary>
    private static readonly Duration RoundIntervalMax = Duration.FromSeconds(8);

    private readonly Duration _patience = settings.Constants.Of(NodeConstant.GapPatienceMs, Patience);

    // Each node begins with the next one, so that not all ask the same.
    private readonly NodeId[] _peers =
    [
        .. settings.Archives.Where(n => n != settings.Self).OrderBy(n => n.Key < settings.Self.Key).ThenBy(n => n.Key),
        .. settings.Validators,
    ];

    // What is left of the current round.
    private readonly Queue<NodeId> _peersLeft = new();
    private readonly Queue<Fetch> _gapsLeft = new();

    private readonly Dictionary<NodeId, string> _lastFaults = [];

    // The validators that have said that they have nothing of a gap.
    [KeptAtRest]
    private volatile ImmutableHashSet<(NodeId Validator, ArchiveGap Gap)> _useless = [];

    private volatile Fetch? _fetch;
    private IReadOnlyList<ArchiveGap> _known = [];
    private Duration _roundInterval;
    private VirtualTime _roundAt;

    /// <inheritdoc/>
    public event Action? Due;

    /// <summary>Takes a part that has arrived, if it is the awaited one. Thread-safe.</summary>
    public void Take(NodeId peer, ArchivePart part)
    {
        if (_fetch is not { } fetch || peer != fetch.Peer || !part.Request.IsLike(fetch.Request))
            return;
        fetch.Answer = part;
        Due?.Invoke();
    }

    /// <summary>The first missing entry that a validator may have, and must keep; null if there is none. Thread-safe.</summary>
    public LogIndex? FirstWantedFrom(NodeId validator) =>
        archive.FindGaps().FirstOrDefault(gap => MayFill(validator, gap)) is { } open ? new LogIndex(open.First) : null;

    /// <summary>A snapshot has skipped entries. An archive that was ahead of its node's checkpoint has the first of them.</summary>
    public void OnSkipped(LogIndex first, LogIndex last)
    {
        long missing = archive.FindGaps().FirstOrDefault(gap => gap.Last >= first.Value)?.First ?? long.MaxValue;
        if (missing > first.Value)
            probe.On(new GapFilled(settings.Self, first, LogIndex.Min(last, new LogIndex(missing - 1))));
    }

    /// <inheritdoc/>
    public Duration Advance()
    {
        if (_fetch is null && !BeginRound())
            return LookInterval;
        while ((_fetch ??= NextFetch()) is { } fetch)
        {
            if (Continue(fetch) is { } pause)
                return pause;
        }
        _roundInterval = Duration.Min(_roundInterval * 2L, RoundIntervalMax);
        _roundAt = clock.Now + _roundInterval;
        return LookInterval;
    }

    private bool BeginRound()
    {
        IReadOnlyList<ArchiveGap> gaps = archive.FindGaps();
        if (!gaps.SequenceEqual(_known))
        {
            Report(gaps);
            _useless = [.. _useless.Where(known => gaps.Contains(known.Gap))];
            (_known, _roundInterval, _roundAt) = (gaps, LookInterval, clock.Now);
        }
        if (gaps.Count == 0 || clock.Now < _roundAt)
            return false;
        foreach (NodeId peer in _peers)
            _peersLeft.Enqueue(peer);
        return true;
    }

    private void Report(IReadOnlyList<ArchiveGap> gaps)
    {
        if (gaps.Count == 0)
            log.Inform("the archive is whole again");
        else
            log.Warn($"{ArchiveGap.Describe(gaps)}. {ArchiveGap.Filling}");
    }

    private Fetch? NextFetch()
    {
        while (_gapsLeft.Count == 0 && _peersLeft.TryDequeue(out NodeId peer))
        {
            foreach (ArchiveGap gap in archive.FindGaps().Where(gap => MayFill(peer, gap)))
                _gapsLeft.Enqueue(new Fetch(peer, gap));
        }
        return _gapsLeft.TryDequeue(out Fetch? next) ? next : null;
    }

    private bool MayFill(NodeId peer, ArchiveGap gap) => gap.HashAfter is not null && !_useless.Contains((peer, gap));

    /// <summary>Takes the next step with a gap. Returns how long to wait; null if another step can follow at once.</summary>
    private Duration? Continue(Fetch fetch)
    {
        if (fetch.IsStoring)
            return LookInterval;
        if (fetch.IsComplete)
            return End(fetch, hasAnswered: true);
        if (fetch.AskedAt is not { } askedAt)
            return Ask(fetch);
        if (fetch.Answer is not { } part || !part.Request.IsLike(fetch.Request))
            return clock.Now - askedAt < _patience ? askedAt + _patience - clock.Now : End(fetch, hasAnswered: false);
        if (part is { Entries: [], IsLast: true } && fetch.Filled == 0)
            _useless = _useless.Add((fetch.Peer, fetch.Gap));
        if (part.Entries.Count == 0 || !IsSound(fetch, part))
            return End(fetch, hasAnswered: true);
        fetch.OnPart(part);
        archive.Fill(part, () =>
        {
            probe.On(new GapFilled(settings.Self, part.SkipsEntries ? part.Entries[0].Index : part.Request.First,
                part.IsLast ? part.Request.Last : part.Entries[^1].Index));
            fetch.IsStoring = false;
            Due?.Invoke();
        });
        return null;
    }

    private Duration? Ask(Fetch fetch)
    {
        if (lanes.TrySend(fetch.Peer, fetch.Request, clock.Now - (fetch.FirstAttempt ??= clock.Now)) is not { } isSent)
            return ArchiveLanes.RetryAfter;
        fetch.AskedAt = clock.Now;
        return isSent ? null : End(fetch, hasAnswered: false);
    }

    private Duration? End(Fetch fetch, bool hasAnswered)
    {
        if (fetch.Filled > 0)
            log.Inform($"has filled in {fetch.Filled} records of {fetch.Gap} from {fetch.Peer}");
        if (!hasAnswered)
            _gapsLeft.Clear();
        _fetch = null;
        return null;
    }

    private bool IsSound(Fetch fetch, ArchivePart part)
    {
        if (PartCheck.FaultOf(part, fetch.HashBefore) is not { } fault)
            return true;
        if (fault != _lastFaults.GetValueOrDefault(fetch.Peer))
            log.Warn($"does not archive what {fetch.Peer} sent for a gap: {fault}");
        _lastFaults[fetch.Peer] = fault;
        return false;
    }

    /// <summary>The taking of one gap from one peer. Other threads use only the volatile fields.</summary>
    private sealed class Fetch(NodeId peer, ArchiveGap gap)
    {
        public volatile ArchiveRequest Request = new(new LogIndex(gap.First), new LogIndex(gap.Last), gap.HashAfter!.Value);
        public volatile ArchivePart? Answer;
        public volatile bool IsStoring;

        public NodeId Peer => peer;

        public ArchiveGap Gap { get; } = gap;

        /// <summary>This node's hash before the first index of the request; null if it is unknown.</summary>
        public ulong? HashBefore { get; private set; } = gap.HashBefore;

        public VirtualTime? FirstAttempt { get; set; }

        public VirtualTime? AskedAt { get; set; }

        public bool IsComplete { get; private set; }

        public long Filled { get; private set; }

        public void OnPart(ArchivePart part)
        {
            Request = new ArchiveRequest(part.Entries[^1].Index.Next, Request.Last, Request.HashAfter);
            HashBefore = part.Links[^1] is { IsKnown: true } link ? link.After : null;
            (Answer, FirstAttempt, AskedAt) = (null, null, null);
            (IsStoring, IsComplete, Filled) = (true, part.IsLast, Filled + part.Entries.Count);
        }
    }
}
