using Aurigraph.Units;

namespace Aurigraph.Testbed.Budgets;

/// <summary>Creates control groups of version 1, which has one hierarchy per controller (Linux:
/// Documentation/admin-guide/cgroup-v1).</summary>
/// <param name="root">Folder that the hierarchies are mounted in.</param>
internal sealed class ControlGroupsV1(string root) : IControlGroups
{
    /// <inheritdoc/>
    public IControlGroup Make(string name, double cores, ByteCount? memory)
    {
        string cpu = Path.Combine(Hierarchy("cpu"), name);
        string? held = memory is null ? null : Path.Combine(Hierarchy("memory"), Path.GetFileName(name));
        Directory.CreateDirectory(cpu);
        WriteQuota(cpu, CpuQuota.Usual(cores));
        if (held is null || memory is not { } limit)
            return new Group(cpu, null, Hierarchy("cpu"));
        try
        {
            Directory.CreateDirectory(held);
            GroupFile.Write(held, "memory.limit_in_bytes", limit.Bytes);
            if (File.Exists(Path.Combine(held, "memory.memsw.limit_in_bytes")))
                GroupFile.Write(held, "memory.memsw.limit_in_bytes", limit.Bytes);
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            Directory.Delete(cpu);
            throw;
        }
        return new Group(cpu, held, Hierarchy("cpu"));
    }

    /// <summary>The kernel checks each write against the groups around and within this one, so the old quota must not meet the new
    /// period.</summary>
    private static void WriteQuota(string folder, CpuQuota? quota)
    {
        GroupFile.Write(folder, "cpu.cfs_quota_us", -1);
        if (quota is not { } limit)
            return;
        GroupFile.Write(folder, "cpu.cfs_period_us", limit.PeriodMicroseconds);
        GroupFile.Write(folder, "cpu.cfs_quota_us", limit.Microseconds);
    }

    /// <summary>Where a hierarchy is not mounted, a group would be a plain folder that limits nothing.</summary>
    private string Hierarchy(string controller) => Directory.Exists(Path.Combine(root, controller))
        ? Path.Combine(root, controller) : throw new IOException($"no control groups are mounted for `{controller}`");

    private sealed class Group(string cpu, string? memory, string cpuRoot) : IControlGroup
    {
        private readonly Threads _threads = new(cpu, cpuRoot);

        public IEnumerable<string> Folders => memory is null ? [cpu] : [cpu, memory];

        public double ThrottledMs => (GroupFile.Counted(cpu, "cpu.stat", "throttled_time") ?? 0) / 1e6;

        public long? MemoryKills => memory is null ? null : GroupFile.Counted(memory, "memory.oom_control", "oom_kill");

        public ThreadGroups DivideIntoThreads() => _threads;

        public void SetQuota(CpuQuota? quota) => WriteQuota(cpu, quota);

        public void Enter(int process)
        {
            GroupFile.Write(cpu, GroupFile.Processes, process);
            if (memory is not null)
                GroupFile.Write(memory, GroupFile.Processes, process);
        }

        public void Remove()
        {
            _threads.RemoveAll();
            foreach (string folder in Folders.Where(Directory.Exists))
                Directory.Delete(folder);
        }
    }

    /// <summary>A thread may be in any group, so a released one goes to the root.</summary>
    private sealed class Threads(string cpu, string cpuRoot) : ThreadGroups(cpu, cpuRoot, "tasks", new KernelGroupTree())
    {
        public override bool ReleasesFromOuterGroup => true;

        protected override void Create(string folder) => Directory.CreateDirectory(folder);

        protected override void SetQuota(string folder, CpuQuota? quota) => WriteQuota(folder, quota);
    }
}
