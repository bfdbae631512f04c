using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Claims;

/// <summary>Sums over a deployment, with the calculation as text. Equal containers are grouped.</summary>
internal static class DeploymentSums
{
    /// <summary>Number of nodes, of one role or of all.</summary>
    public static ClaimFigure Nodes(Deployment deployment, NodeRole? role = null) =>
        Sum(deployment, role, c => c.Nodes.Count, v => NumberFormat.Number(v));

    public static ClaimFigure Containers(Deployment deployment)
    {
        IEnumerable<int> byRole = Enum.GetValues<NodeRole>().Select(r => deployment.Containers.Count(c => c.Role == r)).Where(n => n > 0);
        int all = deployment.Containers.Count;
        return new ClaimFigure(all, Sum: $"{string.Join(" + ", byRole)} = {all}");
    }

    /// <summary>Sum of core limits.</summary>
    public static ClaimFigure Cores(Deployment deployment, NodeRole? role = null) =>
        Sum(deployment, role, c => c.Cores, v => NumberFormat.Number(v));

    /// <summary>Sum of memory limits.</summary>
    public static ClaimFigure Memory(Deployment deployment, NodeRole? role = null) =>
        Sum(deployment, role, c => c.Memory.Bytes, v => NumberFormat.Megabytes(v));

    /// <summary>The largest value among the containers of a role; null when the role has no container.</summary>
    public static ClaimFigure? Largest(Deployment deployment, NodeRole role, Func<Container, double> of)
    {
        Container[] containers = [.. deployment.Containers.Where(c => c.Role == role)];
        return containers.Length == 0 ? null : new ClaimFigure(containers.Max(of));
    }

    /// <summary>Memory limits of a role divided by its nodes; null when the role has no node.</summary>
    public static ClaimFigure? NodeShare(Deployment deployment, NodeRole? role)
    {
        Container[] containers = [.. deployment.Containers.Where(c => role is null || c.Role == role)];
        if (containers.Length == 0)
            return null;
        (long memory, int nodes) = (containers.Sum(c => c.Memory.Bytes), containers.Sum(c => c.Nodes.Count));
        bool alike = containers.All(c => c.Memory == containers[0].Memory && c.Nodes.Count == containers[0].Nodes.Count);
        if (alike)
            (memory, nodes) = (containers[0].Memory.Bytes, containers[0].Nodes.Count);
        double share = (double)memory / nodes;
        return new ClaimFigure(share, Sum: $"{NumberFormat.Megabytes(memory)} / {nodes} nodes = {NumberFormat.Megabytes(share)}");
    }

    /// <summary>The largest memory that a container of a role takes before the first transaction; null when the role has no
    /// container.</summary>
    public static ClaimFigure? FixedMemory(Deployment deployment, NodeRole role)
    {
        Container? largest = deployment.Containers.Where(c => c.Role == role).MaxBy(c => c.FixedMemory.Bytes);
        return largest is null ? null : new ClaimFigure(largest.FixedMemory.Bytes, Sum: FixedParts(largest));
    }

    /// <summary>Why the deployment cannot start: the first container whose fixed memory exceeds its limit. Null when all fit.</summary>
    public static string? Misfit(Deployment deployment)
    {
        Container? first = deployment.Containers.FirstOrDefault(c => c.FixedMemory > c.Memory);
        return first is null ? null
            : $"does not fit: {first.Id} needs {FixedParts(first)} before the first transaction; its limit is "
                + $"{NumberFormat.Megabytes(first.Memory.Bytes)}";
    }

    private static string FixedParts(Container c)
    {
        string[] parts = [.. new[] { c.RuntimeBase, c.ThreadStack * c.Threads, c.StateCache, c.WriteBuffer * c.WriteBuffers }
            .Select(p => NumberFormat.Megabytes(p.Bytes)[..^3])];
        string one = string.Join(" + ", parts);
        return (c.Processes > 1 ? $"{c.Processes} x ({one})" : one) + $" = {NumberFormat.Megabytes(c.FixedMemory.Bytes)}";
    }

    private static ClaimFigure Sum(Deployment deployment, NodeRole? role, Func<Container, double> of, Func<double, string> text)
    {
        Container[] containers = [.. deployment.Containers.Where(c => role is null || c.Role == role)];
        IEnumerable<string> parts = containers.GroupBy(c => (c.Role, Value: of(c))).Select(g => $"{g.Count()} x {text(g.Key.Value)}");
        double all = containers.Sum(of);
        return new ClaimFigure(all, Sum: containers.Length == 0 ? "" : $"{string.Join(" + ", parts)} = {text(all)}");
    }
}
