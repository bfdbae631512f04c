using Aurigraph.Reports.Comparison;
using Aurigraph.Reports.Output;
using Aurigraph.Units;

namespace Aurigraph.Runs.Jobs;

/// <summary>Keeps each result in a file named after its job, and runs only jobs without such a file. So a command that was killed goes on
/// where it stopped. Several processes may share the folder: files are replaced atomically.</summary>
public sealed class CachingRunner : IJobRunner
{
    /// <summary>The name of the cache among the results.</summary>
    public const string FolderName = SavedJobs.FolderName;

    private readonly Lock _writing = new();
    private readonly IJobRunner _inner;
    private readonly string _folder;
    private int _reused;
    private bool _hasStoppedSaving;

    /// <summary>Creates the folder, and checks that it can be written.</summary>
    /// <param name="inner">Runs the jobs that have no result yet.</param>
    /// <param name="folder">The folder.</param>
    /// <exception cref="IOException">The folder cannot be written.</exception>
    /// <exception cref="UnauthorizedAccessException">The user may not write to the folder.</exception>
    public CachingRunner(IJobRunner inner, string folder)
    {
        (_inner, _folder) = (inner, Directory.CreateDirectory(folder).FullName);
        AtomicFile.EnsureWritable(Path.Combine(folder, "result"));
    }

    /// <inheritdoc/>
    public int Slots => _inner.Slots;

    /// <summary>Is told once, with the cause, if a result cannot be saved. Jobs go on, but no further results are saved.</summary>
    public Action<Exception>? OnUnwritable { get; init; }

    /// <summary>How many results came from the folder so far.</summary>
    public int Reused => Volatile.Read(ref _reused);

    /// <inheritdoc/>
    public async Task<TResult> RunAsync<TResult>(IJob<TResult> job, CancellationToken cancellation)
        where TResult : class
    {
        cancellation.ThrowIfCancellationRequested();
        return await KeepAsync(job, () => _inner.RunAsync(job, cancellation)).ConfigureAwait(false);
    }

    /// <inheritdoc/>
    public async Task<TResult> KeepAsync<TResult>(object input, Func<Task<TResult>> work)
        where TResult : class
    {
        string identity = JobIdentity.Of(input), path = Path.Combine(_folder, $"{identity}.result");
        if (Find(path, identity) is { } kept)
        {
            Interlocked.Increment(ref _reused);
            return JobJson.ReadResult<TResult>(kept);
        }
        TResult result = await work().ConfigureAwait(false);
        string json = JobJson.WriteResult(result);
        Save(path, $"{JobIdentity.Hash(identity + json)}\n{json}\n");
        return result;
    }

    private void Save(string path, string content)
    {
        // Equal jobs of one process would share a temporary file.
        lock (_writing)
        {
            try
            {
                if (!_hasStoppedSaving)
                    AtomicFile.Replace(path, content);
            }
            catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
            {
                _hasStoppedSaving = true;
                OnUnwritable?.Invoke(problem);
            }
        }
    }

    /// <summary>Null if there is no result, or if its checksum is wrong, as it may be after a power failure.</summary>
    private static string? Find(string path, string identity) =>
        InputFile.LengthOf(path) is > 0 and <= ResultFile.BytesMax
        && File.ReadAllLines(path) is [var checksum, var json] && checksum == JobIdentity.Hash(identity + json)
            ? json : null;
}
