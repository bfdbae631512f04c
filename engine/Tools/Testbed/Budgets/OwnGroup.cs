namespace Aurigraph.Testbed.Budgets;

/// <summary>Decides below which group of version 2 this process may create others. Each group has a single writer, and that is systemd
/// unless it has delegated the group (systemd: docs/CGROUP_DELEGATION.md). Permissions do not tell: root may write everywhere, and a user
/// in all units of the user's own systemd.</summary>
internal static class OwnGroup
{
    private const string Version2 = "0::";

    /// <summary>Returns the path of the group within the hierarchy.</summary>
    /// <param name="memberships">Lines of <c>/proc/self/cgroup</c>.</param>
    /// <param name="hasSystemd">Whether systemd runs this machine or container.</param>
    /// <param name="delegates">Whether a unit is delegated. It also gets whether the unit is one of the user's own systemd.</param>
    /// <exception cref="IOException">The process has no group of its own.</exception>
    public static string Find(IEnumerable<string> memberships, bool hasSystemd, Func<string, bool, bool> delegates)
    {
        string path = memberships.FirstOrDefault(line => line.StartsWith(Version2, StringComparison.Ordinal))?[Version2.Length..]
            ?? throw new IOException("this process is in no control group of version 2");
        string[] names = path.Split('/', StringSplitOptions.RemoveEmptyEntries);
        if (names is ["..", ..])
            throw new IOException("the control group of this process is outside of its container");
        // Another run in the same group has moved this process, or its parent.
        if (names is [.., ControlGroupsV2.Leaf])
            names = names[..^1];
        int unit = Array.FindLastIndex(names, name => Path.GetExtension(name) is ".scope" or ".service" or ".slice");
        bool isOurs = unit < 0 ? !hasSystemd
            : hasSystemd && delegates(names[unit], names[..unit].Any(name => name.StartsWith("user@", StringComparison.Ordinal)));
        return isOurs
            ? string.Join('/', names)
            : throw new IOException($"systemd has not delegated the control group {(unit < 0 ? path : names[unit])}");
    }
}
