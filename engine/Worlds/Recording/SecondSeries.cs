using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Recording;

/// <summary>Counts events and records finality for each second of the run. A transaction's finality belongs to the second in which it was
/// due. To bound memory, the histogram of a second closes after <see cref="OpenSeconds"/> further seconds; its row lacks what becomes final
/// later.</summary>
public sealed class SecondSeries
{
    private const int OpenSeconds = 30;
    private const long Nanoseconds = 1_000_000_000;

    private readonly List<Second> _seconds = [];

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
        long rest = end.Nanoseconds - ((count - 1) * Nanoseconds);
        if (count > 1 && rest < Nanoseconds)
        {
            count--;
            rest += Nanoseconds;
            _seconds[count - 1].Add(_seconds[count]);
        }
        var rows = new List<TimelineRow>();
        for (int i = 0; i < count; i++)
        {
            bool isLast = i == count - 1;
            VirtualTime start = new(i * Nanoseconds);
            VirtualTime stop = isLast ? end : new VirtualTime((i + 1) * Nanoseconds);
            IReadOnlyList<Waiting> waiting = outstanding.Within(start, stop, end);
            double seconds = (isLast ? rest : Nanoseconds) / (double)Nanoseconds;
            rows.Add(_seconds[i].Row(i, seconds, isLast ? inFlight : _seconds[i].InFlight, waiting));
        }
        return rows;
    }

    /// <summary>Returns the row of a second that has just ended, without changing anything.</summary>
    /// <param name="second">The second, counted from 0.</param>
    /// <param name="inFlight">Transactions in flight at its end.</param>
    /// <param name="waiting">The transactions due in it that have no result yet.</param>
    public TimelineRow Row(int second, long inFlight, IReadOnlyList<Waiting> waiting) =>
        (second < _seconds.Count ? _seconds[second] : new Second()).Row(second, 1, inFlight, waiting);

    private Second At(long nanoseconds)
    {
        int index = (int)(nanoseconds / Nanoseconds);
        while (_seconds.Count <= index)
        {
            _seconds.Add(new Second());
            if (_seconds.Count > OpenSeconds)
                _seconds[_seconds.Count - OpenSeconds - 1].Close();
        }
        return _seconds[index];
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

        /// <summary>Adds the counts and finality of another second. Both must be open.</summary>
        public void Add(Second other)
        {
            Offered += other.Offered;
            Admitted += other.Admitted;
            Rejected += other.Rejected;
            Committed += other.Committed;
            if (other.Finality is not null)
                (Finality ??= new LatencyHistogram()).Add(other.Finality);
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
