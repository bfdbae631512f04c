using Aurigraph.Units;

namespace Aurigraph.Node.Dissemination;

/// <summary>Limits the bytes that a business node has in flight. Two limits of the same size apply: to the bytes that a quorum of
/// validators has not credited, and to the bytes that each validator was sent and has not credited.</summary>
/// <remarks><para>The node waits for a validator at its limit, because equal validators drift apart a little under load. A validator counts
/// as a laggard when it has blocked the node for <see cref="BlockTimeout"/>, and most of the time, while a quorum is half a window
/// ahead.</para>
/// <para>A laggard is sent no bodies, only notices that they were skipped; it pulls them. It blocks nobody until it has caught up to half a
/// window. Then it is on probation for 5 to 60 s, and counts as a laggard again as soon as it blocks. So neither a dead nor a slow
/// validator can stop the node. Pure.</para></remarks>
internal sealed class OriginWindow
{
    private const int ForgetMin = 64;

    // The whole network waits for a validator that has been silent for at most so many election timeouts.
    private const int IdleWaitsMax = 3;

    // A validator is absent if it answers no question for so many election timeouts.
    private const int AnswerWaitsMax = 2;
    private static readonly Duration BlockTimeoutMin = Duration.FromMilliseconds(100);
    private static readonly Duration ProbationMin = Duration.FromSeconds(5);
    private static readonly Duration ProbationMax = Duration.FromSeconds(60);

    private readonly long _limit;
    private readonly int _quorum;
    private readonly bool _sendsToAll;
    private readonly long[] _creditedSequences;
    private readonly Receiver[] _receivers;

    [KeptAtRest(ForgetMin)]
    private readonly Queue<OpenBatch> _unreleased = new();

    // Bytes sent up to each sequence, from _firstSequence on.
    [KeptAtRest(3 * ForgetMin, Plus = nameof(OwedBatches))]
    private readonly List<long> _cumulative = [0];

    private long _firstSequence;
    private long _total;
    private long _released;
    private int _absent;
    private double _releaseNanoseconds;

    /// <summary>Creates the window.</summary>
    /// <param name="limit">Bytes, in total and per validator.</param>
    /// <param name="validators">The number of validators.</param>
    /// <param name="quorum">How many validators must credit bytes to release them.</param>
    /// <param name="sendsToAll">Whether every validator is sent bodies; each then has its own limit.</param>
    public OriginWindow(ByteCount limit, int validators, int quorum, bool sendsToAll)
    {
        _sendsToAll = sendsToAll;
        _limit = limit.Bytes;
        _quorum = quorum;
        _creditedSequences = new long[validators];
        _receivers = new Receiver[validators];
    }

    /// <summary>How long validators collect small credits. Nobody counts as silent within three times as long.</summary>
    public Duration CreditDelay { get; init; }

    /// <summary>The factor of a scale model, which stretches the time-outs; at least 1.</summary>
    public double Slowdown { get; init; } = 1;

    /// <summary>The longest election timeout, which bounds how long the node stands still; above zero.</summary>
    public required Duration ElectionTimeout { get; init; }

    /// <summary>If set, the quorum follows by this rule from the validators that have ever credited. Validators that wait to be added
    /// credit nothing, and must not stop the node. This only paces the node: the consensus core decides what is committed.</summary>
    public QuorumRule? RuleAmongCreditors { get; init; }

    /// <summary>Bytes not yet released by a quorum.</summary>
    public long InFlight => _total - _released;

    /// <summary>How long one validator may block the node: twice the usual time to release, at least 100 ms. A validator below its
    /// limit that credits nothing has three times as long.</summary>
    public Duration BlockTimeout => Duration.Max(BlockTimeoutMin * Slowdown, new Duration((long)(_releaseNanoseconds * 2)));

    /// <summary>The most batches that a validator owes within its limit. An idle node cannot tell that such a validator is gone, so it
    /// keeps their sums.</summary>
    private long OwedBatches => !_sendsToAll ? 0 : Enumerable.Range(0, _receivers.Length)
        .Where(validator => Reaches(validator) && _total - _receivers[validator].CreditedBytes <= _limit)
        .Select(validator => _firstSequence + _cumulative.Count - 1 - _creditedSequences[validator]).DefaultIfEmpty().Max();

    /// <summary>Whether a validator is sent bodies. Laggards are not.</summary>
    public bool Reaches(int validator) => !_receivers[validator].IsLaggard;

    /// <summary>Whether a validator has credited a batch.</summary>
    public bool HasCredited(int validator, long sequence) => _creditedSequences[validator] >= sequence;

    /// <summary>Records that a validator was asked for its credit, because every batch is final and the window is still full. One that
    /// never answers is absent, and the quorum shrinks to those that are present: the network has committed with them, so it may have
    /// fewer voters than this node knows.</summary>
    public void Asked(int validator, VirtualTime now)
    {
        ref Receiver receiver = ref _receivers[validator];
        receiver.AskedSince ??= now;
        if (receiver.IsAbsent || now - receiver.AskedSince.Value < ElectionTimeout * AnswerWaitsMax)
            return;
        receiver.IsAbsent = true;
        _absent++;
        Release(now);
    }

    /// <summary>Records an answer of a validator. A slow one answers too, so the node goes on waiting for it.</summary>
    public void Answered(int validator)
    {
        ref Receiver receiver = ref _receivers[validator];
        _absent -= receiver.IsAbsent ? 1 : 0;
        (receiver.IsAbsent, receiver.AskedSince) = (false, null);
    }

    /// <summary>Whether a batch may be sent now. A batch always may when no bytes are outstanding. Also turns validators that blocked for
    /// too long into laggards.</summary>
    public bool Admits(long bytes, VirtualTime now)
    {
        if (InFlight > 0 && InFlight + bytes > _limit)
            return false;
        if (!_sendsToAll)
            return true;
        bool admits = true;
        Duration silence = Duration.Max(BlockTimeout, CreditDelay) * 3;
        // With nothing in flight, waiting is a standstill. The usual time to release must not set its length: an outage raises that time.
        if (InFlight == 0)
            silence = Duration.Min(silence, Duration.Max(ElectionTimeout, CreditDelay) * IdleWaitsMax);
        for (int i = 0; i < _receivers.Length; i++)
        {
            ref Receiver receiver = ref _receivers[i];
            long owed = _total - receiver.CreditedBytes;
            bool blocks = !receiver.IsLaggard && owed > 0 && owed + bytes > _limit;
            // Only when a quorum is half a window ahead does this validator, and not the load, block the node.
            receiver.Count(blocks && InFlight <= _limit / 2, now);
            if (receiver.IsLaggard || owed == 0)
                continue;
            bool isSlow = receiver.IsBehind && (now < receiver.ProbationEnds || receiver.BehindFor >= BlockTimeout);
            bool isSilent = receiver.CreditedBytes < _released && now - receiver.OwesSince >= silence;
            if (isSlow || isSilent)
                receiver.FallBehind(now, Slowdown);
            else if (blocks)
                admits = false;
        }
        return admits;
    }

    /// <summary>Records that a batch is sent. Sequences are consecutive.</summary>
    public void Open(long sequence, long bytes, VirtualTime now)
    {
        for (int i = 0; i < _receivers.Length; i++)
        {
            if (_receivers[i].CreditedBytes == _total)
                _receivers[i].OwesSince = now;
        }
        _total += bytes;
        _cumulative.Add(_total);
        _unreleased.Enqueue(new OpenBatch(sequence, _total, now));
    }

    /// <summary>Records that a validator no longer holds any body up to a sequence.</summary>
    public void Credit(int validator, long sequence, VirtualTime now)
    {
        Answered(validator);
        if (sequence <= _creditedSequences[validator])
            return;
        _creditedSequences[validator] = sequence;
        ref Receiver receiver = ref _receivers[validator];
        receiver.OwesSince = now;
        if (sequence >= _firstSequence && sequence - _firstSequence < _cumulative.Count)
            receiver.CreditedBytes = _cumulative[(int)(sequence - _firstSequence)];
        if (_total - receiver.CreditedBytes <= _limit / 2)
            receiver.IsLaggard = false;
        Release(now);
        ForgetCredited();
    }

    private void Release(VirtualTime now)
    {
        while (_unreleased.TryPeek(out OpenBatch first) && IsCreditedByQuorum(first.Sequence))
        {
            _unreleased.Dequeue();
            _released = first.Cumulative;
            _releaseNanoseconds += ((now - first.At).Nanoseconds - _releaseNanoseconds) / 16;
        }
    }

    private bool IsCreditedByQuorum(long sequence)
    {
        int validators = 0, creditors = 0;
        foreach (long credited in _creditedSequences)
        {
            validators += credited >= sequence ? 1 : 0;
            creditors += credited > 0 ? 1 : 0;
        }
        int present = Math.Max(1, _receivers.Length - _absent);
        return validators >= Math.Min(present, RuleAmongCreditors?.Size(creditors) ?? _quorum);
    }

    /// <summary>Drops cumulative sums that are no longer needed: those before the last sequence that all validators except laggards have
    /// credited.</summary>
    private void ForgetCredited()
    {
        if (_cumulative.Count <= ForgetMin)
            return;
        long least = long.MaxValue;
        for (int i = 0; i < _receivers.Length; i++)
        {
            if (!_receivers[i].IsLaggard)
                least = Math.Min(least, _creditedSequences[i]);
        }
        // With bodies through the leader nobody becomes a laggard, so a validator that is gone would keep all sums.
        if (!_sendsToAll)
            least = _creditedSequences.Max();
        if (least == long.MaxValue)
            return;
        int count = (int)Math.Min(least - _firstSequence, _cumulative.Count - 1);
        if (count < ForgetMin)
            return;
        _cumulative.RemoveRange(0, count);
        _firstSequence += count;
    }

    private struct Receiver
    {
        public long CreditedBytes;
        public VirtualTime OwesSince;
        public Duration BehindFor;
        public bool IsBehind;
        private VirtualTime _countedAt;
        public VirtualTime ProbationEnds;
        public Duration Probation;
        public bool IsLaggard;
        public VirtualTime? AskedSince;
        public bool IsAbsent;

        /// <summary>Adds the time in which the validator blocked the node and subtracts the time in which it did not. One that blocks less
        /// than half of the time is only a little slower than the others, and the node waits for it.</summary>
        public void Count(bool isBehind, VirtualTime now)
        {
            Duration passed = now - _countedAt;
            BehindFor = IsBehind ? BehindFor + passed : Duration.Max(Duration.Zero, BehindFor - passed);
            _countedAt = now;
            IsBehind = isBehind;
        }

        /// <summary>Turns the validator into a laggard. Its next probation lasts 5 s, or twice as long as the last one (at most 60 s) if
        /// that ended only recently.</summary>
        public void FallBehind(VirtualTime now, double slowdown)
        {
            Probation = now < ProbationEnds + Probation ? Duration.Min(Probation * 2, ProbationMax * slowdown) : ProbationMin * slowdown;
            ProbationEnds = now + Probation;
            IsLaggard = true;
            IsBehind = false;
            BehindFor = Duration.Zero;
        }
    }

    private readonly record struct OpenBatch(long Sequence, long Cumulative, VirtualTime At);
}
