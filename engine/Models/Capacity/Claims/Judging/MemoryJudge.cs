using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Claims.Judging;

/// <summary>Checks the claimed memory of a node. If it differs from the container's limit divided by its nodes, the claim contradicts
/// itself. Otherwise it is compared with the memory that a node uses.</summary>
internal static class MemoryJudge
{
    private const string NodeShare = "memory.node";

    /// <summary>Tolerance in bytes: claims are in whole megabytes, some rounded down.</summary>
    private const double Rounding = 1e6;

    /// <summary>Whether a claim is about the memory that a node uses.</summary>
    public static bool IsOfNode(Claim claim) =>
        claim.Kind == ClaimKind.Memory && claim.Metric!.Name.StartsWith(NodeShare, StringComparison.Ordinal);

    public static Judgement Judge(Claim claim, ProjectedScenario scenario)
    {
        ClaimMetric metric = claim.Metric!;
        if (!IsOfNode(claim))
            return metric.Basis == ClaimMetricBasis.Settings ? CountJudge.Judge(claim, scenario) : KpiJudge.Judge(claim, scenario);
        if (metric.Of(scenario) is not { } share)
            return Judgement.Not($"the deployment has no figure for {metric.Meaning}");
        NodeRole? role = RoleOf(metric);
        double claimed = claim.Claimed!.Value;
        (double used, string basis, bool isExact) = Used(scenario, role);
        string use = $"a node uses {NumberFormat.Megabytes(used)} {basis}", why = $"{share.Sum}; {use}";
        if (Math.Abs(share.Value - claimed) >= Rounding)
        {
            return new Judgement(ClaimOutcome.ContradictsItself,
                $"{share.Sum}{Origin(claimed, scenario.Experiment.Deployment, role)}; {use}", used, IsExact: isExact);
        }
        return Judgement.By(claim with { Comparison = ClaimComparison.AtMost, Claimed = claimed + Rounding }, new ClaimFigure(used),
            why, isExact);
    }

    private static NodeRole? RoleOf(ClaimMetric metric) => metric.Name[NodeShare.Length..] switch
    {
        ".validator" => NodeRole.Validator,
        ".business" => NodeRole.Business,
        ".slim" => NodeRole.Slim,
        _ => null,
    };

    /// <summary>Memory that a node uses: the mean peak in the run, or, without a run, its share of the memory taken before the first
    /// transaction.</summary>
    private static (double Bytes, string Basis, bool IsExact) Used(ProjectedScenario scenario, NodeRole? role)
    {
        double[] peaks = [.. scenario.At70?.Nodes.Where(n => role is null || n.Id.Role == role).Select(n => (double)n.MemoryPeak) ?? []];
        if (peaks.Length > 0)
            return (peaks.Average(), "at 70 % of the knee", false);
        Container[] containers = [.. scenario.Experiment.Deployment.Containers.Where(c => role is null || c.Role == role)];
        return ((double)containers.Sum(c => c.FixedMemory.Bytes) / containers.Sum(c => c.Nodes.Count),
            "before the first transaction", true);
    }

    /// <summary>Explains a wrong figure: it may be the limit of one container divided by the nodes of all containers. Empty when it is
    /// not.</summary>
    private static string Origin(double claimed, Deployment deployment, NodeRole? role)
    {
        int nodes = deployment.Containers.Where(c => role is null || c.Role == role).Sum(c => c.Nodes.Count);
        Container? container = deployment.Containers.FirstOrDefault(c => (role is null || c.Role == role)
            && Math.Abs((double)c.Memory.Bytes / nodes - claimed) < Rounding);
        return container is null ? ""
            : $"; {NumberFormat.Megabytes(claimed)} is the {NumberFormat.Megabytes(container.Memory.Bytes)} of one container divided by "
                + $"all {nodes} nodes";
    }
}
