using Aurigraph.Storage.Archives;
using Aurigraph.Units;

namespace Aurigraph.Live.Archives;

/// <summary>Deletes what an archive has kept for <c>storage.retention</c>, by the machine's clock.</summary>
internal static class ArchiveRetention
{
    /// <summary>So an archive holds at most a hundredth more than it must.</summary>
    private const int LooksPerRetention = 100;

    /// <summary>Runs until it is stopped.</summary>
    /// <param name="archive">The archive.</param>
    /// <param name="retention">How long it keeps a segment; above 0.</param>
    /// <param name="neededFrom">Returns the first index that must stay, however old it is.</param>
    /// <param name="stop">Stops it.</param>
    public static async Task RunAsync(ArchiveFeed archive, Duration retention, Func<long> neededFrom, CancellationToken stop)
    {
        using PeriodicTimer looks = new(TimeSpan.FromSeconds(Math.Clamp(retention.Seconds / LooksPerRetention, 0.2, 10)));
        while (await looks.WaitForNextTickAsync(stop).ConfigureAwait(false))
            await archive.ExpireAsync(DateTime.UtcNow - retention.ToTimeSpan(), neededFrom()).WaitAsync(stop).ConfigureAwait(false);
    }
}
