using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Shapes;

namespace Aurigraph.Scenarios.Checks;

/// <summary>Checks that a container has one disk, and that each folder for data means one disk of its host.</summary>
internal static class VolumeChecks
{
    /// <summary>Folders that belong to the operating system. A rollout changes the owner of a folder for data.</summary>
    private static readonly string[] SystemTrees = ["/bin", "/boot", "/dev", "/etc", "/lib", "/lib64", "/proc", "/sbin", "/sys", "/usr"];

    /// <summary>Folders that other software shares. A folder below one of them is fine.</summary>
    private static readonly string[] SharedFolders = ["/home", "/opt", "/root", "/run", "/tmp", "/var", "/var/lib", "/var/log", "/var/tmp"];

    /// <summary>Adds an error for each problem.</summary>
    /// <param name="values">The deployment as written.</param>
    /// <param name="context">Receives the errors.</param>
    public static void Run(KeyValues values, ReadContext context)
    {
        HashSet<(string Host, string Folder)> taken = [];
        foreach (KeyValues host in values.Readable(DeploymentKeys.Hosts).Select(item => item.Value))
        {
            if (!host.TryGet(HostKeys.DataPath, out string? folder))
                continue;
            taken.Add((host.Get(HostKeys.Id), folder));
            Refuse(host, HostKeys.DataPath, SystemFault(folder));
        }
        foreach (KeyValues group in values.Get(DeploymentKeys.Containers).Select(item => item.Value))
        {
            if (group.Has(DeploymentKeys.Volume) && group.Has(DeploymentKeys.Disk))
                Refuse(group, DeploymentKeys.Volume, "the container has both `disk` and `volume`; keep `disk` for a part of the " +
                    "host's disk, or `volume` for a disk of its own");
            if (group.TryGet(DeploymentKeys.DataPath, out string? folder))
                Refuse(group, DeploymentKeys.DataPath, SystemFault(folder) ?? MountFault(group, folder, taken));
        }

        void Refuse(KeyValues group, Key key, string? fault)
        {
            if (fault is not null)
                context.Errors.Add(group.At(key), group.PathOf(key), fault);
        }
    }

    private static string? SystemFault(string folder) =>
        SharedFolders.Contains(folder) || SystemTrees.Any(tree => (folder + "/").StartsWith(tree + "/", StringComparison.Ordinal))
            ? $"`{folder}` belongs to the operating system; choose a folder only for this data, such as `/mnt/data`" : null;

    private static string? MountFault(KeyValues group, string folder, HashSet<(string Host, string Folder)> taken)
    {
        if (!group.Has(DeploymentKeys.Volume))
            return "`dataPath` says where the container's `volume` is mounted, and it has none; add `volume`, or state `dataPath` " +
                "for the host";
        if (!group.TryGet(DeploymentKeys.Host, out string? host))
            return null;
        if (group.Get(DeploymentKeys.Count) > 1)
            return $"the volumes of several containers on `{host}` cannot all be mounted at `{folder}`; write one entry for each container";
        return taken.Add((host, folder)) ? null : $"another disk of `{host}` is mounted at `{folder}`; give each its own folder";
    }
}
