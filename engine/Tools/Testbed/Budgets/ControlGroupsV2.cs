using System.Globalization;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Budgets;

/// <summary>Creates control groups of version 2 below a group that is ours (Linux: Documentation/admin-guide/cgroup-v2.rst). A group has
/// only the controllers that its parent enables for it, and a parent that enables any must have no processes. So those wait in a leaf
/// until the last group is removed.</summary>
/// <param name="home">Folder of the group that <see cref="OwnGroup"/> has found.</param>
/// <param name="tree">Changes the hierarchy.</param>
internal sealed class ControlGroupsV2(string home, IGroupTree tree) : IControlGroups
{
    /// <summary>Name of the leaf. All runs in one group share it.</summary>
    public const string Leaf = "aurigraph-outside";

    /// <summary>Name of the group that has the CPU quota of a group which is divided into threads.</summary>
    public const string Limited = "limited";

    private const string Enabled = "cgroup.subtree_control";
    private const int NoSuchProcess = 3;
    private const int Busy = 16;
    private const int MovesMax = 10;

    private static readonly Lock Gate = new();

    private string LeafFolder => Path.Combine(home, Leaf);

    /// <inheritdoc/>
    public IControlGroup Make(string name, double cores, ByteCount? memory)
    {
        string[] controllers = memory is null ? ["cpu"] : ["cpu", "memory"];
        if (controllers.Except(Words(home, GroupFile.Controllers), StringComparer.Ordinal).FirstOrDefault() is { } missing)
        {
            throw new IOException($"the control group {Path.GetFileName(home)} lacks the controller `{missing}`, "
                + "which root gives to users with `Delegate=cpu memory` in user@.service");
        }
        string folder = Path.Combine(home, name);
        lock (Gate)
        {
            try
            {
                // It comes first, so that a run in another process that ends now sees that the controllers are still needed.
                tree.Create(folder);
                Enable(controllers);
                if (Path.GetDirectoryName(name) is [_, ..] outer)
                    EnableIn(Path.Combine(home, outer), controllers);
                Limit(folder, cores, memory);
            }
            catch (Exception problem) when (problem is IOException or UnauthorizedAccessException && Directory.Exists(folder))
            {
                Remove(folder);
                throw;
            }
        }
        return new Group(this, tree, folder, memory is not null);
    }

    private static string[] Words(string folder, string file) =>
        File.ReadAllText(Path.Combine(folder, file)).Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries);

    private static void WriteQuota(IGroupTree tree, string folder, CpuQuota? quota) => tree.Write(folder, "cpu.max",
        quota is { } limit ? string.Create(CultureInfo.InvariantCulture, $"{limit.Microseconds} {limit.PeriodMicroseconds}") : "max");

    private static void CreateThreaded(IGroupTree tree, string folder)
    {
        tree.Create(folder);
        tree.Write(folder, "cgroup.type", "threaded");
    }

    private void Enable(string[] controllers)
    {
        // Only the root of the whole hierarchy has no type. It may have both processes and controllers.
        if (File.Exists(Path.Combine(home, "cgroup.type")))
        {
            tree.Create(LeafFolder);
            MoveAll(home, LeafFolder);
        }
        EnableIn(home, controllers);
    }

    private void EnableIn(string folder, string[] controllers) =>
        tree.Write(folder, Enabled, string.Join(' ', controllers.Select(controller => $"+{controller}")));

    private void Limit(string folder, double cores, ByteCount? memory)
    {
        WriteQuota(tree, folder, CpuQuota.Usual(cores));
        if (memory is not { } limit)
            return;
        tree.Write(folder, "memory.max", limit.Bytes.ToString(CultureInfo.InvariantCulture));
        if (File.Exists(Path.Combine(folder, "memory.swap.max")))
            tree.Write(folder, "memory.swap.max", "0");
    }

    /// <summary>Moves this process and those that share its group, such as the shell that started it. They may start others
    /// meanwhile.</summary>
    private void MoveAll(string from, string to)
    {
        for (int i = 0; i < MovesMax && Words(from, GroupFile.Processes) is [_, ..] processes; i++)
        {
            foreach (string process in processes)
            {
                try
                {
                    tree.Write(to, GroupFile.Processes, process);
                }
                catch (IOException ended) when (ended.HResult == NoSuchProcess)
                {
                    // It has left by itself.
                }
            }
        }
    }

    /// <summary>Removes a group. After the last one, our own group is as it was found.</summary>
    private void Remove(string folder)
    {
        lock (Gate)
        {
            if (Directory.Exists(folder))
                tree.Remove(folder);
            if (Directory.GetDirectories(home) is [var only] && Path.GetFileName(only) is Leaf)
                RemoveLeaf();
        }
    }

    private void RemoveLeaf()
    {
        try
        {
            if (Words(home, Enabled) is [_, ..] enabled)
                tree.Write(home, Enabled, string.Join(' ', enabled.Select(controller => $"-{controller}")));
            MoveAll(LeafFolder, home);
            tree.Remove(LeafFolder);
        }
        catch (IOException busy) when (busy.HResult == Busy)
        {
            // A process in it is just ending, or another run has begun. The leaf limits nothing, and goes with the next run or the unit.
        }
    }

    private sealed class Group(ControlGroupsV2 groups, IGroupTree tree, string folder, bool holdsMemory) : IControlGroup
    {
        private Threads? _threads;

        public IEnumerable<string> Folders => [folder];

        public double ThrottledMs => (GroupFile.Counted(QuotaFolder, "cpu.stat", "throttled_usec") ?? 0) / 1e3;

        public long? MemoryKills => holdsMemory ? GroupFile.Counted(folder, "memory.events", "oom_kill") : null;

        private string QuotaFolder => _threads is null ? folder : Path.Combine(folder, Limited);

        public ThreadGroups DivideIntoThreads()
        {
            _threads = new Threads(folder, tree);
            CreateThreaded(tree, QuotaFolder);
            groups.EnableIn(folder, ["cpu"]);
            groups.EnableIn(QuotaFolder, ["cpu"]);
            WriteQuota(tree, folder, null);
            return _threads;
        }

        public void SetQuota(CpuQuota? quota) => WriteQuota(tree, QuotaFolder, quota);

        public void Enter(int process) => tree.Write(folder, GroupFile.Processes, process.ToString(CultureInfo.InvariantCulture));

        public void Remove()
        {
            _threads?.RemoveAll();
            if (_threads is not null && Directory.Exists(QuotaFolder))
                tree.Remove(QuotaFolder);
            groups.Remove(folder);
        }
    }

    /// <summary>A thread cannot leave the group of its process, which has the memory limit. So the CPU quota is on a threaded group within
    /// that group, and a released thread stays beside it.</summary>
    private sealed class Threads(string process, IGroupTree tree)
        : ThreadGroups(Path.Combine(process, Limited), process, "cgroup.threads", tree)
    {
        private readonly IGroupTree _tree = tree;

        public override bool ReleasesFromOuterGroup => false;

        protected override void Create(string folder) => CreateThreaded(_tree, folder);

        protected override void SetQuota(string folder, CpuQuota? quota) => WriteQuota(_tree, folder, quota);
    }
}
