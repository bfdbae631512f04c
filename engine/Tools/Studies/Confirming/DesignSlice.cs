using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Planning;
using Aurigraph.Experiment;
using Aurigraph.Runs;
using Aurigraph.Studies.Planning;
using Aurigraph.Units;
using static System.FormattableString;

namespace Aurigraph.Studies.Confirming;

/// <summary>Finds a slice of a design: the containers that limit it, and as few other nodes as can feed them. A slice needs a smaller
/// slowdown, so a run of the same length covers more of the design's time. No budget changes.</summary>
internal sealed class DesignSlice
{
    /// <summary>The share by which the throughput of a slice may differ from the throughput of its design.</summary>
    public const double DifferenceMax = 0.05;

    /// <summary>Fewer validators would commit without waiting for a majority of followers.</summary>
    private const int ValidatorsMin = 3;

    /// <summary>The remaining nodes get more work. Their ceilings may fall, but not below this multiple of the limit.</summary>
    private const double RoomMin = 1.3;

    private readonly ExperimentDefinition _whole;
    private readonly IReadOnlyList<Ceiling> _ceilings;
    private readonly Func<LoadedScenario, bool> _isAlike;

    private DesignSlice(ExperimentDefinition whole, Func<LoadedScenario, bool> isAlike) =>
        (_whole, _ceilings, _isAlike) = (whole, CeilingLadder.Of(whole), isAlike);

    /// <summary>Returns the scenario with fewer containers and nodes, or unchanged if its limit depends on all of them.</summary>
    /// <param name="whole">The design.</param>
    /// <param name="isAlike">A further test for each smaller design that has the same ceilings.</param>
    public static LoadedScenario Of(LoadedScenario whole, Func<LoadedScenario, bool> isAlike)
    {
        var rules = new DesignSlice(whole.Experiment, isAlike);
        LoadedScenario slice = whole;
        int first = 0;
        foreach ((int group, int count) in whole.Reading.ContainerGroups.Index())
        {
            int nodes = whole.Experiment.Deployment.Containers[first].Nodes.Count;
            slice = rules.Lowered(slice, Invariant($"deployment.containers[{group}].count"), count);
            slice = rules.Lowered(slice, Invariant($"deployment.containers[{group}].nodes"), nodes);
            first += count;
        }
        return slice;
    }

    private LoadedScenario Lowered(LoadedScenario slice, string key, int stated) => Enumerable.Range(1, stated - 1)
        .Select(fewer => DesignFile.Changed(slice, [new PlanChange(key, Invariant($"{stated}"), Invariant($"{fewer}"))]))
        .OfType<LoadedScenario>()
        .FirstOrDefault(smaller => KeepsValidators(smaller.Experiment) && KeepsLimit(smaller.Experiment) && _isAlike(smaller)) ?? slice;

    private bool KeepsValidators(ExperimentDefinition slice) =>
        slice.Deployment.Nodes(NodeRole.Validator).Count() >= Math.Min(ValidatorsMin, _whole.Deployment.Nodes(NodeRole.Validator).Count());

    private bool KeepsLimit(ExperimentDefinition slice)
    {
        if (_ceilings is not [var limit, ..])
            return false;
        var ofSlice = CeilingLadder.Of(slice).ToDictionary(ceiling => ceiling.Resource, ceiling => ceiling.Tps, StringComparer.Ordinal);
        return _ceilings.All(ceiling =>
        {
            double tps = ofSlice.GetValueOrDefault(ceiling.Resource, double.MaxValue);
            // A resource that is close to the limit may be the real one, so the slice must not relieve it either.
            return ceiling.Tps < RoomMin * limit.Tps ? Math.Abs((tps / ceiling.Tps) - 1) <= DifferenceMax : tps >= RoomMin * limit.Tps;
        });
    }
}
