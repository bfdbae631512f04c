using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Search;

/// <summary>Settings of a capacity study.</summary>
/// <param name="Conditions">The service level. Every condition must hold.</param>
/// <param name="SeedCount">Number of seeds that confirm a knee, 1 to <see cref="SeedsMax"/>.</param>
public sealed record CapacitySettings(IReadOnlyList<Threshold> Conditions, int SeedCount)
{
    /// <summary>Largest number of seeds.</summary>
    public const int SeedsMax = 100;

    private const double BeyondDoubtFactor = 10;

    /// <summary>Whether to compute further curves besides finality against load.</summary>
    public bool WithCurves { get; init; }

    /// <summary>Whether every knee is bisected. Otherwise knees are measured under a mild overload, and bisected only in doubt.</summary>
    public bool IsThorough { get; init; }

    /// <summary>Whether each seed is searched as carefully as the first. Otherwise rough probes show how far its knee differs.</summary>
    public bool SearchesEachSeed { get; init; }

    /// <summary>Whether to search for other hardware if no scenario sustains the planned load.</summary>
    public bool PlansHardware { get; init; } = true;

    /// <summary>Keys that keep their values in the best settings and on other hardware; see
    /// <see cref="Planning.PlanRules.Fixed"/>.</summary>
    public IReadOnlyList<string> Fixed { get; init; } = [];

    /// <summary>How long a load must hold; null to look <see cref="Horizons.Horizon.DefaultFor"/> ahead and only warn.</summary>
    public Duration? Horizon { get; init; }

    /// <summary>Whether the user has asked for runs with other seeds and inputs.</summary>
    internal bool SimulatesVariants => IsThorough || SearchesEachSeed;

    /// <summary>The care of the probes that find the knee of a design.</summary>
    internal ProbeCare Care => IsThorough ? ProbeCare.Thorough : ProbeCare.Usual;

    /// <summary>The seed used for bisection: the scenario's own.</summary>
    public ulong FirstSeed(ExperimentDefinition scenario) => scenario.Seed;

    /// <summary>All seeds: the scenario's own and the ones that follow it.</summary>
    public IEnumerable<ulong> Seeds(ExperimentDefinition scenario) =>
        Enumerable.Range(0, SeedCount).Select(i => unchecked(scenario.Seed + (ulong)i));

    /// <summary>If the planned load is ten times the knee, no other seed and no correction of a formula changes the verdict.</summary>
    internal bool IsBeyondDoubt(ExperimentDefinition scenario, double knee) =>
        !SimulatesVariants && knee > 0 && scenario.Workload.PeakRate >= BeyondDoubtFactor * knee;
}
