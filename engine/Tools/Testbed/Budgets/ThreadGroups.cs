using System.Globalization;

namespace Aurigraph.Testbed.Budgets;

/// <summary>Decides for each thread of a control group which CPU quotas apply to it. A new thread has the quotas of the thread that started
/// it, until it is moved. A thread that has ended is ignored. Not thread-safe.</summary>
/// <param name="shared">The folder that has the quota of the whole group. The groups of single threads are within it.</param>
/// <param name="free">A folder to which that quota does not apply.</param>
/// <param name="members">The file that moves a thread.</param>
/// <param name="tree">Changes the hierarchy.</param>
internal abstract class ThreadGroups(string shared, string free, string members, IGroupTree tree)
{
    private const int NoSuchThread = 3;
    private const int Busy = 16;

    /// <summary>Whether a released thread also leaves the quota of the group around this one.</summary>
    public abstract bool ReleasesFromOuterGroup { get; }

    private string[] Folders => Directory.Exists(shared) ? Directory.GetDirectories(shared) : [];

    /// <summary>Gives a thread a quota of its own, within the quota of the group.</summary>
    /// <param name="thread">Its ID.</param>
    /// <param name="cores">Its share of a core; less than the quota of the group.</param>
    public void Limit(int thread, double cores)
    {
        string folder = FolderOf(thread);
        Create(folder);
        SetQuota(folder, CpuQuota.OfThread(cores));
        Move(thread, folder);
    }

    /// <summary>Limits a thread only by the quota of the group.</summary>
    public void Share(int thread) => Move(thread, shared);

    /// <summary>Frees a thread from the quota of the group.</summary>
    public void Release(int thread) => Move(thread, free);

    /// <summary>Removes the quota of a thread that has ended, if it had one.</summary>
    public void Forget(int thread)
    {
        try
        {
            if (Directory.Exists(FolderOf(thread)))
                tree.Remove(FolderOf(thread));
        }
        catch (IOException busy) when (busy.HResult == Busy)
        {
            // A thread that it started is still inside. The folder goes with the group.
        }
    }

    /// <summary>Lifts the quotas of all single threads.</summary>
    public void Lift() => Array.ForEach(Folders, folder => SetQuota(folder, null));

    /// <summary>Removes the groups of all single threads. All threads must have ended.</summary>
    public void RemoveAll() => Array.ForEach(Folders, tree.Remove);

    /// <summary>Creates a group for a thread, unless it exists.</summary>
    protected abstract void Create(string folder);

    /// <summary>Sets the quota of such a group; null for none.</summary>
    protected abstract void SetQuota(string folder, CpuQuota? quota);

    private void Move(int thread, string folder)
    {
        try
        {
            tree.Write(folder, members, thread.ToString(CultureInfo.InvariantCulture));
        }
        catch (IOException ended) when (ended.HResult == NoSuchThread)
        {
            // It needs no quota any more.
        }
    }

    private string FolderOf(int thread) => Path.Combine(shared, thread.ToString(CultureInfo.InvariantCulture));
}
