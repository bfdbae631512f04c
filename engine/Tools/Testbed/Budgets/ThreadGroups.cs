using System.Globalization;

namespace Aurigraph.Testbed.Budgets;

/// <summary>Gives single threads a CPU quota of their own, within a control group of version 1. Not thread-safe.</summary>
/// <param name="outer">The folder of that group.</param>
/// <param name="root">The folder of its hierarchy.</param>
internal sealed class ThreadGroups(string outer, string root)
{
    private const string Members = "tasks";
    private const string Quota = "cpu.cfs_quota_us";
    private const int NoSuchThread = 3;
    private const int Busy = 16;

    /// <summary>The kernel enforces quotas at the ticks of its timer, which are up to this far apart.</summary>
    private const double SliceMicroseconds = 4_000;

    private const double PeriodMicrosecondsMax = 1_000_000;

    private string[] Folders => Directory.Exists(outer) ? Directory.GetDirectories(outer) : [];

    /// <summary>Limits a thread, unless it has ended.</summary>
    /// <param name="thread">Its ID.</param>
    /// <param name="cores">Its share of a core; at least 0.001, and less than the quota of the group.</param>
    public void Limit(int thread, double cores)
    {
        string folder = Directory.CreateDirectory(FolderOf(thread)).FullName;
        double period = Math.Min(SliceMicroseconds / cores, PeriodMicrosecondsMax);
        GroupFile.Write(folder, "cpu.cfs_period_us", (long)Math.Ceiling(period));
        GroupFile.Write(folder, Quota, (long)Math.Round(period * cores));
        Move(thread, folder);
    }

    /// <summary>Takes a thread out of the quota of the thread that started it.</summary>
    public void Exempt(int thread) => Move(thread, outer);

    /// <summary>Frees a thread from every quota, so that neither its container nor its host limits it.</summary>
    public void Release(int thread) => Move(thread, root);

    /// <summary>Removes the quota of a thread that has ended, if it had one.</summary>
    public void Forget(int thread)
    {
        try
        {
            if (Directory.Exists(FolderOf(thread)))
                Directory.Delete(FolderOf(thread));
        }
        catch (IOException busy) when (busy.HResult == Busy)
        {
            // A thread that it started is still inside. The folder goes with the group.
        }
    }

    /// <summary>Lifts the quotas of all threads.</summary>
    public void Lift() => Array.ForEach(Folders, folder => GroupFile.Write(folder, Quota, -1));

    /// <summary>Removes all quotas. All threads must have ended.</summary>
    public void RemoveAll() => Array.ForEach(Folders, Directory.Delete);

    private static void Move(int thread, string folder)
    {
        try
        {
            GroupFile.Write(folder, Members, thread);
        }
        catch (IOException ended) when (ended.HResult == NoSuchThread)
        {
            // It needs no quota any more.
        }
    }

    private string FolderOf(int thread) => Path.Combine(outer, thread.ToString(CultureInfo.InvariantCulture));
}
