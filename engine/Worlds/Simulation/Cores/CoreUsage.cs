using Aurigraph.Units;

namespace Aurigraph.Simulation.Cores;

/// <summary>The counters of a <see cref="CorePool"/> at one instant.</summary>
public sealed record CoreUsage
{
    /// <summary>The time of the reading.</summary>
    public required VirtualTime At { get; init; }

    /// <summary>The cores that utilisation refers to: those of the quota if there is one, otherwise all.</summary>
    public required double Cores { get; init; }

    /// <summary>Core time used since the start of the run.</summary>
    public required Duration Busy { get; init; }

    /// <summary>Core time used by each node of the container.</summary>
    public required IReadOnlyList<Duration> BusyByNode { get; init; }

    /// <summary>The number of waiting pieces of work, integrated over time: 3 pieces that wait for 2 s add 6 s.</summary>
    public required Duration WaitedArea { get; init; }

    /// <summary>Messages and jobs completed since the start of the run.</summary>
    public required long Completed { get; init; }

    /// <summary>Context switches charged since the start of the run.</summary>
    public required long ContextSwitches { get; init; }

    /// <summary>Time since the start of the run for which the container could not run because its quota was spent.</summary>
    public Duration Throttled { get; init; } = Duration.Zero;

    /// <summary>The share of core time used since an earlier snapshot, from 0 to 1; 0 for an empty interval.</summary>
    public double UtilisationSince(CoreUsage earlier) => Used(Busy - earlier.Busy, earlier);

    /// <summary>The share of core time that one node used since an earlier snapshot, from 0 to 1; 0 for an empty interval.</summary>
    public double UtilisationSince(CoreUsage earlier, int node) => Used(BusyByNode[node] - earlier.BusyByNode[node], earlier);

    /// <summary>The average number of waiting pieces of work since an earlier snapshot; 0 for an empty interval.</summary>
    public double MeanWaitingSince(CoreUsage earlier) => Share(WaitedArea - earlier.WaitedArea, earlier, 1);

    // An interval that is not a whole number of quota periods can contain more budget than its length suggests.
    private double Used(Duration part, CoreUsage earlier) => Math.Min(1, Share(part, earlier, Cores));

    private double Share(Duration part, CoreUsage earlier, double of)
    {
        double whole = (double)(At - earlier.At).Nanoseconds * of;
        return whole > 0 ? part.Nanoseconds / whole : 0;
    }
}
