using Aurigraph.Units;

namespace Aurigraph.Testbed.Hosts;

/// <summary>Finds the clock of a host from round trips. The host reads its clock between the question and the answer, so half a round trip
/// bounds the error whatever the two ways take (Cristian, 1989). Of each span only the fastest trip counts. Thread-safe.</summary>
public sealed class ClockComparisons
{
    private const int SpansMax = 64;

    private readonly Lock _gate = new();
    private List<Trip> _fastest = [];
    private long _span = Duration.FromSeconds(1).Nanoseconds;
    private long _first;

    /// <summary>Adds a round trip. Trips are added in order.</summary>
    /// <param name="asked">When the question left, by the clock of the run.</param>
    /// <param name="read">What the host's clock showed.</param>
    /// <param name="answered">When the answer arrived, by the clock of the run.</param>
    public void Add(VirtualTime asked, VirtualTime read, VirtualTime answered)
    {
        long half = (answered.Nanoseconds - asked.Nanoseconds + 1) / 2;
        var trip = new Trip(asked.Nanoseconds + half, read.Nanoseconds - asked.Nanoseconds - half, half);
        lock (_gate)
        {
            if (_fastest.Count == 0)
                _first = trip.At;
            if (_fastest.Count == 0 || SpanOf(_fastest[^1]) != SpanOf(trip))
                _fastest.Add(trip);
            else if (half < _fastest[^1].Half)
                _fastest[^1] = trip;
            if (_fastest.Count <= SpansMax)
                return;
            _span *= 2;
            _fastest = [.. _fastest.GroupBy(SpanOf).Select(span => span.MinBy(t => t.Half))];
        }
    }

    /// <summary>Fits a line, in which fast trips weigh most. Any two trips limit how far a steady clock can be from it between the first
    /// trip and the last, and the best pair gives the bound. A clock that jumps or changes its rate widens the bound by what a trip proves
    /// against the line.</summary>
    /// <exception cref="InvalidOperationException">No trip was added.</exception>
    public HostClock Fit()
    {
        Trip[] trips;
        lock (_gate)
            trips = [.. _fastest];
        Trip best = trips.MinBy(t => t.Half);
        double Weight(Trip t) => Math.Pow((best.Half + 1.0) / (t.Half + 1.0), 2);
        double Mean(Func<Trip, double> of) => trips.Sum(t => Weight(t) * of(t)) / trips.Sum(Weight);

        // Relative to the best trip, so that doubles keep the nanoseconds.
        (double at, double offset) = (Mean(t => t.At - best.At), Mean(t => t.Offset - best.Offset));
        double spread = Mean(t => Math.Pow(t.At - best.At - at, 2));
        double drift = trips.Length < 3 ? 0 : Mean(t => (t.At - best.At - at) * (t.Offset - best.Offset - offset)) / spread;
        double Miss(Trip t) => Math.Abs(t.Offset - best.Offset - offset - (drift * (t.At - best.At - at)));

        double Through(Trip a, Trip b, long time) =>
            (((Miss(a) + a.Half) * Math.Abs(time - b.At)) + ((Miss(b) + b.Half) * Math.Abs(time - a.At))) / (b.At - a.At);
        double steady = trips.SelectMany((a, i) => trips[(i + 1)..].Select(b => (a, b)))
            .Select(p => Math.Max(Through(p.a, p.b, trips[0].At), Through(p.a, p.b, trips[^1].At))).DefaultIfEmpty(best.Half).Min();
        double bound = steady + Math.Max(0, trips.Max(t => Miss(t) - t.Half));
        return new HostClock(new VirtualTime(best.At + (long)at), new Duration(best.Offset + (long)offset), drift,
            new Duration((long)Math.Ceiling(bound)));
    }

    private long SpanOf(Trip trip) => (trip.At - _first) / _span;

    /// <summary>The middle of a trip, the offset that it gives, and half its length, in nanoseconds.</summary>
    private readonly record struct Trip(long At, long Offset, long Half);
}
