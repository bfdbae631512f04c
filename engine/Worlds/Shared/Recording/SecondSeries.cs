using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Recording;

/// <summary>Counts events and records finality for each second of the run. A transaction's finality belongs to the second in which it was
/// due. To bound memory, the histogram of a second closes after <see cref="OpenSeconds"/> further seconds; its row lacks what becomes final
/// later. And whenever more than <see cref="RowsMax"/> rows are closed, two become one, with the percentiles of the worse.</summary>
public sealed class SecondSeries
{
    /// <summary>Most rows before the last <see cref="OpenSeconds"/> seconds. A run of an hour keeps one row per second.</summary>
    public const int RowsMax = 3_600;

    private const int OpenSeconds = 30;
    private const long Nanoseconds = 1_000_000_000;

    // The seconds before _firstOpen, _step of them in each row but the last; and the seconds from there on.
    private readonly List<Second> _closed = [];
    private readonly List<Second> _open = [];
    private int _firstOpen;
    private int _step = 1;

    /// <summary>Transactions are due. Takes their due times in nanoseconds, in ascending order.</summary>
    public void Offered(ReadOnlySpan<long> scheduled)
    {
        if (scheduled[0] / Nanoseconds == scheduled[^1] / Nanoseconds)
        {
            At(scheduled[0]).Offered += scheduled.Length;
            return;
        }
        foreach (long time in scheduled)
            At(time).Offered++;
    }

    /// <summary>Takes back the offer of transactions, because they will be offered again.</summary>
    public void Withdrawn(ReadOnlySpan<long> scheduled)
    {
        foreach (long time in scheduled)
            At(time).Offered--;
    }

    /// <summary>Transactions were admitted.</summary>
    public void Admitted(VirtualTime now, long count) => At(now.Nanoseconds).Admitted += count;

    /// <summary>Transactions were rejected.</summary>
    public void Rejected(VirtualTime now, long count) => At(now.Nanoseconds).Rejected += count;

    /// <summary>Transactions became final.</summary>
    public void Committed(VirtualTime now, long count) => At(now.Nanoseconds).Committed += count;

    /// <summary>Records the finality of transactions. Takes their due times in nanoseconds, in ascending order.</summary>
    public void Finality(ReadOnlySpan<long> scheduled, VirtualTime now)
    {
        while (!scheduled.IsEmpty)
        {
            int count = DueTimes.Before(scheduled, new VirtualTime(((scheduled[0] / Nanoseconds) + 1) * Nanoseconds));
            if (At(scheduled[0]) is { Closed: false } second)
                (second.Finality ??= new LatencyHistogram()).Record(scheduled[..count], now);
            scheduled = scheduled[count..];
        }
    }

    /// <summary>Records the number of transactions in flight at the end of a second.</summary>
    public void InFlight(VirtualTime now, long count) => At(now.Nanoseconds - 1).InFlight = count;

    /// <summary>Returns the rows up to the end of the run. A last fraction of a second is merged into the row before it, because rates over
    /// so short a time would be misleading.</summary>
    /// <param name="end">The end of the run.</param>
    /// <param name="inFlight">Transactions in flight at the end.</param>
    /// <param name="outstanding">The transactions without a result.</param>
    public IReadOnlyList<TimelineRow> Rows(VirtualTime end, long inFlight, OutstandingSeries outstanding)
    {
        ArgumentNullException.ThrowIfNull(outstanding);
        int count = (int)((end.Nanoseconds + Nanoseconds - 1) / Nanoseconds);
        if (count == 0)
            return [];
        // Creates all seconds up to the last, even those without events.
        At((count - 1) * Nanoseconds);
        if (count > 1 && end.Nanoseconds < count * Nanoseconds)
        {
            count--;
            At((count - 1) * Nanoseconds).Add(At(count * Nanoseconds));
        }
        var rows = new List<TimelineRow>();
        for (int i = 0, next; i < count; i = next)
        {
            next = i < _firstOpen ? Math.Min(i + _step, _firstOpen) : i + 1;
            bool isLast = next >= count;
            VirtualTime start = new(i * Nanoseconds);
            VirtualTime stop = isLast ? end : new VirtualTime(next * Nanoseconds);
            Second row = At(start.Nanoseconds);
            rows.Add(row.Row(i, (stop - start).Seconds, isLast ? inFlight : row.InFlight, outstanding.Within(start, stop, end)));
        }
        return rows;
    }

    /// <summary>Returns the row of a second that has just ended, without changing anything.</summary>
    /// <param name="second">The second, counted from 0.</param>
    /// <param name="inFlight">Transactions in flight at its end.</param>
    /// <param name="waiting">The transactions due in it that have no result yet.</param>
    public TimelineRow Row(int second, long inFlight, IReadOnlyList<Waiting> waiting) =>
        (second < _firstOpen + _open.Count ? At(second * Nanoseconds) : new Second()).Row(second, 1, inFlight, waiting);

    private Second At(long nanoseconds)
    {
        int index = (int)(nanoseconds / Nanoseconds);
        while (_firstOpen + _open.Count <= index)
        {
            _open.Add(new Second());
            if (_open.Count > OpenSeconds)
                CloseOldest();
        }
        return index < _firstOpen ? _closed[index / _step] : _open[index - _firstOpen];
    }

    private void CloseOldest()
    {
        Second oldest = _open[0];
        _open.RemoveAt(0);
        oldest.Close();
        if (_firstOpen++ % _step == 0)
            _closed.Add(oldest);
        else
            _closed[^1].Join(oldest);
        if (_closed.Count <= RowsMax)
            return;
        int kept = 0;
        for (int i = 0; i < _closed.Count; i += 2)
        {
            if (i + 1 < _closed.Count)
                _closed[i].Join(_closed[i + 1]);
            _closed[kept++] = _closed[i];
        }
        _closed.RemoveRange(kept, _closed.Count - kept);
        _step *= 2;
    }

    private sealed class Second
    {
        public long Offered { get; set; }

        public long Admitted { get; set; }

        public long Rejected { get; set; }

        public long Committed { get; set; }

        public long InFlight { get; set; }

        public LatencyHistogram? Finality { get; set; }

        private Distribution? Closing { get; set; }

        public bool Closed => Closing is not null;

        /// <summary>Replaces the histogram by its percentiles.</summary>
        public void Close()
        {
            Closing ??= Finality?.ToDistribution() ?? Distribution.Empty;
            Finality = null;
        }

        /// <summary>Adds the counts and finality of another second. Finality is added only if both are open.</summary>
        public void Add(Second other)
        {
            Offered += other.Offered;
            Admitted += other.Admitted;
            Rejected += other.Rejected;
            Committed += other.Committed;
            if (other.Finality is not null)
                (Finality ??= new LatencyHistogram()).Add(other.Finality);
        }

        /// <summary>Takes in the row that follows. Both must be closed.</summary>
        public void Join(Second next)
        {
            Add(next);
            InFlight = next.InFlight;
            (Distribution own, Distribution other) = (Closing!, next.Closing!);
            Closing = own with
            {
                Count = own.Count + other.Count,
                P50 = Worse(own.P50, other.P50),
                P95 = Worse(own.P95, other.P95),
                P99 = Worse(own.P99, other.P99),
            };

            static double? Worse(double? one, double? two) => one is null || two > one ? two : one;
        }

        public TimelineRow Row(double second, double seconds, long inFlight, IReadOnlyList<Waiting> waiting)
        {
            Distribution finality = Censored(waiting);
            return new TimelineRow(
                second, Offered / seconds, Admitted / seconds, Committed / seconds, Rejected / seconds,
                finality.P50, finality.P95, finality.P99, inFlight)
            {
                Seconds = seconds,
                Unfinished = finality.Unfinished,
            };
        }

        // A closed second has only its percentiles. A percentile that falls among the unfinished transactions is at least the shortest time
        // that one of them has waited.
        private Distribution Censored(IReadOnlyList<Waiting> waiting)
        {
            if (Closing is not { } closed)
                return new CensoredLatencies(Finality ?? new LatencyHistogram(), waiting).ToDistribution();
            long unfinished = waiting.Sum(w => w.Count);
            if (unfinished == 0 || closed.Count == 0)
                return closed with { Unfinished = unfinished };
            Distribution all = closed with { Unfinished = unfinished };
            double least = waiting.Min(w => w.AtLeast.Milliseconds);
            double? Bound(double? value, double percentile) => all.IsAtLeast(percentile) ? Math.Max(value ?? 0, least) : value;
            return all with { P50 = Bound(closed.P50, 50), P95 = Bound(closed.P95, 95), P99 = Bound(closed.P99, 99) };
        }
    }
}
