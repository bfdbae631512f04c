using Aurigraph.Capacity.Ceilings;
using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Search;

/// <summary>Selects the resources that may be the bottleneck: those with the lowest ceilings, one for each thing that can be enlarged.
/// Ceilings of nodes that only follow the log count too, because every node must keep up.</summary>
internal static class LimitCandidates
{
    /// <summary>Resources whose ceiling is within this factor of the lowest one may limit together with it. Ceilings and simulation agree
    /// within 5 %, and queueing adds to the difference.</summary>
    private const double NearFactor = 1.15;

    private const double EqualTolerance = 0.001;
    private const int CandidatesMax = 3;
    private const int CombinedMax = 4;

    /// <summary>The lowest ceilings, whose resources are enlarged one at a time.</summary>
    public static IReadOnlyList<Ceiling> Individual(IReadOnlyList<Ceiling> ceilings) => [.. Distinct(ceilings).Take(CandidatesMax)];

    /// <summary>The ceilings close to the lowest one. Their resources are enlarged together when none of them moves the knee alone. Empty
    /// when there are fewer than two.</summary>
    public static IReadOnlyList<Ceiling> Combined(IReadOnlyList<Ceiling> ceilings)
    {
        List<Ceiling> near = [.. Distinct(ceilings)];
        near.RemoveAll(c => c.Tps > near[0].Tps * NearFactor);
        return near.Count < 2 ? [] : [.. near.Take(CombinedMax)];
    }

    /// <summary>Removes ceilings that stand for the same hardware. Signature checks are part of the work of the cores, whose ceiling is
    /// always lower. All NICs grow together, and so do all disks, so the lowest of their ceilings represents them. The cores of a
    /// container can have several ceilings; a quota takes precedence over a role.</summary>
    private static IEnumerable<Ceiling> Distinct(IReadOnlyList<Ceiling> ceilings) => ceilings
        .Where(c => double.IsFinite(c.Tps) && c.Tps > 0 && c.Resource != Resources.VerificationCpu)
        .OrderBy(c => c.Resource == Resources.Quota ? c.Tps * (1 - EqualTolerance) : c.Tps)
        .DistinctBy(Knob, StringComparer.Ordinal);

    private static string Knob(Ceiling ceiling) => ceiling.Resource switch
    {
        Resources.AdmissionCpu or Resources.ValidatorCpu or Resources.BusinessCpu or Resources.SlimCpu or Resources.Quota =>
            $"cores of {ceiling.Where}",
        Resources.LeaderEgress or Resources.LeaderIngress or Resources.OriginEgress or Resources.ValidatorIngress or Resources.StreamEgress
            or Resources.StreamIngress
            or Resources.HostEgress or Resources.HostIngress => "nic",
        Resources.StreamLoop => Resources.EventLoop,
        Resources.StreamDisk => Resources.DiskBandwidth,
        Resources.Window or Resources.AppendWindow => "window",
        _ => ceiling.Resource,
    };

    /// <summary>Enlarges the resources of all given ceilings.</summary>
    public static ExperimentDefinition Relaxed(ExperimentDefinition experiment, IEnumerable<Ceiling> ceilings, double factor) =>
        ceilings.Aggregate(experiment, (e, c) => Relaxation.Of(e, c.Resource, factor));
}
