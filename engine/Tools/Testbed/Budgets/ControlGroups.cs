namespace Aurigraph.Testbed.Budgets;

/// <summary>Selects the control group version of this machine.</summary>
internal static class ControlGroups
{
    private const string Root = "/sys/fs/cgroup";

    /// <summary>Returns version 2 if the kernel uses it, else version 1. If the kernel has neither, or forbids control groups, creating a
    /// group fails.</summary>
    public static IControlGroups Detect() =>
        File.Exists(Path.Combine(Root, ControlGroupsV2.Controllers)) ? new ControlGroupsV2(Root) : new ControlGroupsV1(Root);
}
