namespace Aurigraph.Testbed.Budgets;

/// <summary>Selects the control group version of a Linux machine.</summary>
internal static class ControlGroups
{
    private const string Root = "/sys/fs/cgroup";

    /// <summary>Sentences that say how to get control groups here.</summary>
    public static string Advice => !IsVersion2
        ? "For limits, run as root: only cgroup v2 has them for other users, and this machine does not use it."
        : Systemd.IsRunning
            ? $"For limits, put `systemd-run {(Environment.IsPrivilegedProcess ? "" : "--user ")}--scope -p Delegate=yes` "
                + "before the command."
            : "For limits, run in a control group that you may write to. A container needs its own, writable /sys/fs/cgroup.";

    private static bool IsVersion2 => File.Exists(Path.Combine(Root, GroupFile.Controllers));

    /// <summary>Returns version 2 if the kernel uses it, else version 1. If the kernel has neither, or forbids control groups, creating a
    /// group fails.</summary>
    /// <exception cref="IOException">The group of this process belongs to systemd.</exception>
    public static IControlGroups Detect()
    {
        if (!IsVersion2)
            return new ControlGroupsV1(Root);
        string own = OwnGroup.Find(File.ReadAllLines("/proc/self/cgroup"), Systemd.IsRunning, Systemd.Delegates);
        return new ControlGroupsV2(Path.Join(Root, own), new KernelGroupTree());
    }
}
