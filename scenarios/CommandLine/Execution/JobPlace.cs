using System.Net;
using Aurigraph.CommandLine.Output;
using Aurigraph.Reports.Output;
using Aurigraph.Runs;
using Aurigraph.Runs.Jobs;
using Aurigraph.Testbed.Workers;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Execution;

/// <summary>Where the jobs of a command run.</summary>
/// <param name="Slots">How many run at a time without a cluster.</param>
/// <param name="Cache">Folder for their results; null for none.</param>
/// <param name="Listen">The address that workers join.</param>
/// <param name="Cluster">Null to run them in this process.</param>
/// <param name="Display">Shows both the progress and the workers that come and go.</param>
internal sealed record JobPlace(int Slots, string? Cache, IPEndPoint Listen, ClusterSettings? Cluster, ProgressDisplay Display)
{
    /// <summary>Adds a cache beside the folder of a report, unless one was chosen. Where none can be written, the work goes on without
    /// it.</summary>
    public JobPlace CachingBeside(string folder)
    {
        if (Cache is not null)
            return this;
        string beside = Path.GetRelativePath(".", Path.GetFullPath(Path.Combine(folder, "..", CachingRunner.FolderName)));
        try
        {
            AtomicFile.EnsureWritable(Path.Combine(Directory.CreateDirectory(beside).FullName, "result"));
            return this with { Cache = beside };
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            Display.Say($"The simulations are not kept for further questions, because {beside} cannot be written.");
            return this;
        }
    }

    /// <summary>Checks that the cache survives a report that replaces a folder.</summary>
    /// <exception cref="ReportFolderException">The cache is that folder, or inside it.</exception>
    public void EnsureCacheOutside(string folder)
    {
        static string Full(string path) => Path.TrimEndingDirectorySeparator(Path.GetFullPath(path)) + Path.DirectorySeparatorChar;
        if (Cache is not null && Full(Cache).StartsWith(Full(folder), StringComparison.Ordinal))
        {
            throw new ReportFolderException(folder, $"it replaces this folder, and would delete the cache {Cache}.",
                "Name a folder outside it with --cache.");
        }
    }

    /// <summary>Runs fewer jobs at a time if memory is short. If not even one fits, prints this and returns null.</summary>
    /// <param name="peak">Estimated bytes of the largest run.</param>
    /// <param name="force">Whether to ignore the estimate.</param>
    public JobPlace? WithinMemory(double peak, bool force)
    {
        // Workers have their own memory.
        if (force || Cluster is not null)
            return this;
        if (RunEstimate.MemoryShortage("the largest run", peak, ThisMachine.Memory) is { } cause)
        {
            Terminal.Warn($"aurigraph-sim: {cause}. Nothing was run. Use fewer nodes, a shorter `duration` or a lower load, " +
                "or add --force.");
            return null;
        }
        int slots = RunEstimate.ParallelRuns(Slots, peak, ThisMachine.Memory);
        if (slots < Slots)
            Display.Say($"Memory allows {Counted.Of(slots, "simulation")} at a time, not {Slots}. Add --force to ignore this estimate.");
        return this with { Slots = slots };
    }

    /// <summary>Does work with a runner, which ends with it.</summary>
    public T Run<T>(Func<IJobRunner, T> work)
    {
        Coordinator? coordinator = Cluster is null ? null : new Coordinator(Listen, Cluster);
        try
        {
            IJobRunner runner = coordinator ?? (IJobRunner)new LocalRunner(Slots);
            CachingRunner? caching = Cache is null ? null : new CachingRunner(runner, Cache)
            {
                OnUnwritable = problem => Display.Say($"Further simulations are not kept in {Cache}: {problem.Message.TrimEnd('.')}. "
                    + "The work goes on. To free space, delete that folder afterwards."),
            };
            T result = work(caching ?? runner);
            if (caching?.Reused > 0)
                Display.Say($"Reused {Counted.Of(caching.Reused, "result")} from {Cache}.");
            return result;
        }
        finally
        {
            coordinator?.DisposeAsync().AsTask().GetAwaiter().GetResult();
        }
    }
}
