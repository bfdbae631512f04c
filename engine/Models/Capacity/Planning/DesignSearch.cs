namespace Aurigraph.Capacity.Planning;

/// <summary>Hands out the designs for a target, best first, from formulas alone.
/// <para>It has a list of layouts that does not depend on the rate. Each layout gets the cheapest hardware whose ceilings are high
/// enough, and the designs are ordered by their bill. A design that the caller rejects returns to the list one size larger. So the
/// designs for a rate include those for every higher rate, and less load never costs more.</para>
/// <para>A layout is sized only when no sized design is below its bound. The result does not depend on the number of cores, unless the
/// deadline ends the search. Not thread-safe.</para></summary>
public sealed class DesignSearch
{
    /// <summary>So many layouts are sized side by side. The number is fixed, so that every machine sizes the same ones.</summary>
    private const int SizedAtOnce = 8;

    private readonly PlanSheets _sheets;
    private readonly DesignSpace _space;
    private readonly Sizing _sizing;
    private readonly DesignLayout[] _layouts;
    private readonly PlanAim _aim;
    private readonly double _headroom;
    private readonly PriorityQueue<Entry, (double First, double Second, int Place)> _list = new();
    private readonly List<Entry> _missed = [];
    private readonly HashSet<string> _handedOut = new(StringComparer.Ordinal);
    private (Entry Entry, Plan Plan)? _last;
    private int _rejections;
    private int _failures;

    internal DesignSearch(DesignSpace space, IEnumerable<DesignLayout> layouts, PlanAim aim, double headroom, double growth)
    {
        (_space, _layouts, _aim, _headroom, Growth) = (space, [.. layouts], aim, headroom, growth);
        (_sizing, _sheets) = (new Sizing(space, aim, headroom), new PlanSheets(space, aim, headroom));
        Entry[] entries = [.. _layouts.Select((layout, place) => new Entry(layout, place, space.Target.Tps))];
        var grown = new Sizing(space, aim, (growth * (1 + headroom)) - 1);
        double[] bounds = [.. entries.AsParallel().AsOrdered().Select(entry => grown.BoundOf(space.Held(entry.Layout.From)))];
        _list.EnqueueRange(entries.Select(entry => (entry, (bounds[entry.Place], double.NegativeInfinity, entry.Place))));
    }

    /// <summary>The factor on the target for which hardware is bought at least. Failures raise it.</summary>
    public double Growth { get; private set; }

    /// <summary>The best design that has not been handed out yet; null if there is none. After the deadline of the rules, it is the best
    /// of the layouts that were sized in time.</summary>
    public Plan? Next()
    {
        while (Best() is { } entry)
        {
            if (!_handedOut.Add(_space.NameOf(entry.Sized!.Design)))
                continue;
            Plan plan = _sheets.Of(entry.Sized.Design) with
            {
                Layouts = [entry.Layout],
                Headroom = _headroom + ((1 + _headroom) * ((entry.Load / _space.Target.Tps) - 1)),
                Growth = GrowthOf(entry),
            };
            _last = (entry, plan);
            return plan;
        }
        return null;
    }

    /// <summary>Rejects the last design because it missed the target in too many draws. If many designs do, all layouts are sized for a
    /// higher load.</summary>
    /// <exception cref="InvalidOperationException">No design was handed out.</exception>
    public void Reject() => PutBack(++_rejections > SearchConstants.FreeRejections ? SearchConstants.GrowthAfterRejection : 1);

    /// <summary>Rejects the last design because a simulation failed. Formulas then overestimate this scenario, so all layouts are sized
    /// for a higher load. From the third failure on, the steps grow.</summary>
    /// <exception cref="InvalidOperationException">No design was handed out.</exception>
    public void Refute() => PutBack(Math.Min(SearchConstants.GrowthStepMax,
        Math.Pow(SearchConstants.GrowthAfterFailure, 1 << Math.Clamp(_failures++ - 1, 0, SearchConstants.SimulationsMax))));

    /// <summary>Starts this search anew, with another <see cref="Growth"/>.</summary>
    public DesignSearch Again(double growth) => new(_space, _layouts, _aim, _headroom, growth);

    /// <summary>Says what rules out the designs that came closest. Call it once <see cref="Next"/> has returned null.</summary>
    public Plan Refusal()
    {
        // A design that is only too slow sustains its load, and so is closer than any that does not.
        static double Sustained(Entry entry) =>
            entry.Sized!.Lacks.ContainsKey(Shortage.Finality) ? entry.Load : entry.Load / entry.Sized.Excess;
        Entry[] closest =
        [
            .. _missed.OrderByDescending(entry => Math.Round(Math.Log(Sustained(entry)), 2)).ThenBy(entry => entry.Sized!.Lacks.Count)
                .ThenBy(entry => entry.Sized!.Excess).ThenBy(entry => entry.Place).Take(SearchConstants.ClosestLayouts),
        ];
        PlanObstacle obstacle = closest is [var first, ..]
            ? Obstacles.Of(first.Sized!, _space, new Shortage(_space, first.Load, _headroom, _space.GrowthForBursts(_headroom)))
            : Obstacles.WithoutLayout(_space);
        return _sheets.Of(_space.Now) with
        {
            Outcome = PlanOutcome.Forbidden,
            Changes = [],
            Obstacle = obstacle,
            Layouts = [.. closest.Select(entry => entry.Layout)],
        };
    }

    /// <summary>Returns the layout of the last design to the list, to be sized for more than that design sustains.</summary>
    /// <param name="growth">The factor on the load of all layouts.</param>
    private void PutBack(double growth)
    {
        (Entry entry, Plan plan) = _last ?? throw new InvalidOperationException("Only a design that was handed out can be rejected.");
        double load = SearchConstants.NextSize * Math.Max(entry.Load, plan.Highest / (1 + _headroom));
        if (double.IsFinite(load))
            _list.Enqueue(entry with { Load = load, Sized = null }, (entry.Rank.First, double.NegativeInfinity, entry.Place));
        Growth *= growth;
    }

    /// <summary>Sizes layouts until the first of the list is a sized one, and takes that out.</summary>
    private Entry? Best()
    {
        while (_list.TryPeek(out Entry? first, out _) && !IsSized(first))
        {
            if (_space.Rules.Deadline.IsCancellationRequested && _list.UnorderedItems.Any(item => item.Element.Sized is not null))
                _list.Dequeue();
            else if (_space.Rules.Deadline.IsCancellationRequested && _missed.Count >= SearchConstants.ClosestLayouts * SizedAtOnce)
                return null;
            else
                SizeFirstOnes();
        }
        return _list.TryDequeue(out Entry? best, out _) ? best : null;
    }

    private bool IsSized(Entry entry) => entry.Sized is not null && entry.SizedAt >= Growth;

    /// <summary>A layout that was rejected is already sized for a part of the growth.</summary>
    private double GrowthOf(Entry entry) => Math.Max(1, Growth * _space.Target.Tps / entry.Load);

    private void SizeFirstOnes()
    {
        List<Entry> waiting = [];
        while (waiting.Count < SizedAtOnce && _list.TryPeek(out Entry? first, out _) && !IsSized(first))
            waiting.Add(_list.Dequeue());
        foreach (Entry entry in waiting.AsParallel().AsOrdered().Select(Size).ToList())
        {
            if (entry.Sized!.Reaches)
                _list.Enqueue(entry, (entry.Rank.First, entry.Rank.Second, entry.Place));
            else
                _missed.Add(entry);
        }
    }

    /// <summary>A design that cannot grow with the others keeps its chance, but comes after them.</summary>
    private Entry Size(Entry entry)
    {
        SizedDesign sized = _sizing.Of(_space.Held(entry.Layout.From), entry.Load, GrowthOf(entry));
        return sized.Reaches ? entry with { SizedAt = Growth, Sized = sized, Rank = _sizing.RankOf(sized.Design) }
            : entry with { SizedAt = double.PositiveInfinity, Sized = entry.Sized ?? sized, Rank = (double.MaxValue, entry.Rank.First) };
    }

    /// <summary>A layout with its place in the list, which decides the last tie, and the load for which it is to be sized.</summary>
    private sealed record Entry(DesignLayout Layout, int Place, double Load)
    {
        public SizedDesign? Sized { get; init; }

        /// <summary>The growth of the search at which it was sized.</summary>
        public double SizedAt { get; init; }

        public (double First, double Second) Rank { get; init; }
    }
}
