using Aurigraph.Capacity.Planning;

namespace Aurigraph.Capacity.Draws;

/// <summary>Tells two kinds of uncertain inputs apart. Nobody knows what work costs, or how fast the hardware is, without measuring it.
/// Everything else, such as the number of accounts, is a choice of the user, and so is no error of a prediction.</summary>
public static class UnknownCosts
{
    private static readonly string[] Keys =
        [
            "costs", "machine", "network", "runtime", "deployment.hosts", "deployment.containers[].volume", "storage.writeAmplification",
            "workload.mix[].cpu",
        ];

    /// <summary>Whether a key is an unknown cost.</summary>
    /// <param name="path">A scenario key with the indexes of its items.</param>
    public static bool Include(string path) => Keys.Any(key => PlanRules.Covers(key, path));

    /// <summary>Whether a key describes a disk.</summary>
    /// <param name="path">A scenario key with the indexes of its items.</param>
    public static bool IsOfDisk(string path) => path.StartsWith("costs.disk", StringComparison.Ordinal)
        || PlanRules.Covers("deployment.hosts[].disk", path) || PlanRules.Covers("deployment.containers[].volume", path);

    /// <summary>Whether a key describes a disk, the network or a host, and not the cost of work.</summary>
    internal static bool IsOfHardware(string path) =>
        IsOfDisk(path) || PlanRules.Covers("network", path) || PlanRules.Covers("deployment.hosts", path);
}
