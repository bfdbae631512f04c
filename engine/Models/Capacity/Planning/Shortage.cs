using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Orders;
using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Planning;

/// <summary>Finds what a design lacks for a load, under every loss that it must survive.</summary>
/// <param name="space">The rules and the limits on finality.</param>
/// <param name="load">Transactions per second: the target's rate, or more for a larger size.</param>
/// <param name="headroom">How far ceilings must lie above that load, as a share of it.</param>
/// <param name="growth">A factor on the load for all that money buys; at least 1. No hardware gives more of one thread or one link, so
/// it would only rule layouts out there.</param>
internal sealed class Shortage(DesignSpace space, double load, double headroom, double growth = 1)
{
    /// <summary>The name under which a missed limit on finality is a lack.</summary>
    public const string Finality = "finality";

    private const double UseMax = 1e6;

    private static readonly string[] OfCores =
    [
        Resources.VerificationCpu, Resources.AdmissionCpu, Resources.ValidatorCpu, Resources.BusinessCpu, Resources.SlimCpu,
        Resources.Quota, Resources.HostCpu,
    ];

    private static readonly string[] OfNics =
    [
        Resources.LeaderEgress, Resources.LeaderIngress, Resources.OriginEgress, Resources.ValidatorIngress, Resources.StreamEgress,
        Resources.StreamIngress, Resources.HostEgress, Resources.HostIngress,
    ];

    private static readonly string[] OfDisks =
    [
        Resources.DiskBandwidth, Resources.StreamDisk, Resources.StoreReads, Resources.StoreMerging, Resources.Checkpoints,
        Resources.LogWriter, Resources.ArchiveWriter,
    ];

    private static readonly string[] NotForSale =
    [
        Resources.SerialSection, Resources.EventLoop, Resources.StreamLoop, Resources.LogWriter, Resources.ArchiveWriter, Resources.Apply,
        Resources.Checkpoints, Resources.StoreMerging, Resources.StoreReads, Resources.LocalLane, Resources.RegionLink, Resources.TcpLoss,
    ];

    public double Load => load * growth;

    /// <summary>The rate that every ceiling must reach.</summary>
    public double Tps => Load * (1 + headroom);

    /// <summary>The lower bound of finality has no queues, so it must leave some of its limit for them.</summary>
    public double Stretch => 1 + Math.Min(SearchConstants.Headroom, headroom);

    public static bool IsOfCores(string resource) => OfCores.Contains(resource);

    public static bool IsOfNic(string resource) => OfNics.Contains(resource);

    public static bool IsOfDisk(string resource) => OfDisks.Contains(resource);

    /// <summary>A design with what it lacks. Strains are judged only if no ceiling is too low, and finality only after them.</summary>
    public SizedDesign Of(Design design)
    {
        ExperimentDefinition whole = design.Experiment;
        Dictionary<string, double> lacks = new(StringComparer.Ordinal);
        if (MemoryFit.Check(whole) is not null || !FitsHosts(whole.Deployment))
            return new SizedDesign(design, new Dictionary<string, double>(StringComparer.Ordinal) { [Resources.Memory] = UseMax });
        ExperimentDefinition[] conditions = [.. space.Conditions(whole)];
        IEnumerable<(string, double)> uses =
            conditions.SelectMany(e => CeilingLadder.Overloads(e, Tps)).Select(o => (o.Rung.Resource, o.Use));
        IEnumerable<(string, double)> late = conditions.Select(e => (Finality, Lateness(space.WithSlowCalls(e))));
        IEnumerable<(string, double)>[] steps = [uses, Strains(whole), late];
        foreach ((string resource, double use) in steps.TakeWhile(_ => lacks.Count == 0).SelectMany(step => step))
        {
            if (use / (NotForSale.Contains(resource) ? growth : 1) is > 1 and double needed)
                lacks[resource] = Math.Max(Math.Min(needed, UseMax), lacks.GetValueOrDefault(resource));
        }
        return new SizedDesign(design, lacks);
    }

    /// <summary>Only a fixed host can be smaller than one of its containers.</summary>
    private static bool FitsHosts(Deployment deployment) =>
        deployment.Containers.All(c => deployment.HostOf(c) is not { } host || (c.Cores <= host.Cores && c.Memory <= host.Memory));

    /// <summary>The share of the tightest limit on finality, or on the lag of a node with queries, that a design needs.</summary>
    private double Lateness(ExperimentDefinition design) => space.Target.FinalityLimits
        .Select(limit => Stretch * LatencyFloor.WithAnyLeader(design, space.Target.Tps).Finality(limit.Share)
            / Math.Max(1e-9, limit.Seconds))
        .Append(LongCalls.Staleness(design, space.Target.Tps)).Max();

    private IEnumerable<(string Resource, double Use)> Strains(ExperimentDefinition design)
    {
        if (!space.Rules.IsForOrder)
            yield break;
        foreach ((string resource, double use) in Strain.Of(design, Load, space.Rules.Survive))
            yield return (resource, use * Stretch / space.Rules.UtilisationMax);
        if (Strain.OfStream(design, Load, space.Rules) is { } stream)
            yield return (stream.Resource, Tps / stream.Tps);
    }
}
