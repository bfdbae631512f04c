namespace Aurigraph.Calibration.Calibrating;

/// <summary>Fits the reference networks into their share of a calibration's time. A slow machine needs longer to start and stop
/// processes, so it gets shorter runs.</summary>
/// <param name="networks">The networks, in the order in which they run.</param>
/// <param name="budgetSeconds">The time for all of them.</param>
internal sealed class ReferenceSchedule(IReadOnlyList<ReferenceNetwork> networks, double budgetSeconds = ReferenceSchedule.BudgetSeconds)
{
    /// <summary>The usual time for all networks. The rest of ten minutes is for timing single operations, and for the fit.</summary>
    internal const double BudgetSeconds = 500;

    /// <summary>Shorter runs would measure little but the compiler, so a very slow machine exceeds the budget instead.</summary>
    internal const double LengthMin = 0.7;

    /// <summary>Guess: the time to start and stop a network, until one has run.</summary>
    private const double UsualOverheadSeconds = 4;

    private double _spentSeconds;
    private double _loadSeconds;
    private int _runs;

    private double OverheadSeconds => _runs == 0 ? UsualOverheadSeconds : (_spentSeconds - _loadSeconds) / _runs;

    /// <summary>The first network that has not run yet, shortened as far as necessary.</summary>
    public ReferenceNetwork Next()
    {
        ReferenceNetwork[] waiting = [.. networks.Skip(_runs)];
        double available = budgetSeconds - _spentSeconds - (waiting.Length * OverheadSeconds);
        return waiting[0] with { Length = Math.Clamp(available / waiting.Sum(network => network.LoadSeconds), LengthMin, 1) };
    }

    /// <summary>Records how long a run took, including its start and its stop.</summary>
    public void Ran(ReferenceNetwork network, TimeSpan took)
    {
        _spentSeconds += took.TotalSeconds;
        _loadSeconds += network.LoadSeconds;
        _runs++;
    }

    /// <summary>Whether another run of a network would end within the budget.</summary>
    public bool HasTimeFor(ReferenceNetwork network) => _spentSeconds + OverheadSeconds + network.LoadSeconds <= budgetSeconds;

    /// <summary>The networks that run again in the time that the user has added, in turn. Runs that are minutes apart average out a
    /// machine whose speed changes. Each must be reported to <see cref="Ran"/> before the next is taken.</summary>
    public IEnumerable<ReferenceNetwork> Repeats()
    {
        for (int turn = 0; budgetSeconds > BudgetSeconds && HasTimeFor(networks[turn % networks.Count]); turn++)
            yield return networks[turn % networks.Count];
    }
}
