using Aurigraph.Units;

namespace Aurigraph.Storage.Archives;

/// <summary>Counts the time for which a node runs towards the age of its archive, and deletes what has been kept for
/// <c>storage.retention</c>. It takes that time from the monotonic clock, and reads the time of day only to warn of a step.</summary>
/// <param name="archive">The archive.</param>
/// <param name="retention">How long it keeps a segment; above 0. Null for ever: the ages then serve a retention that is set later.</param>
/// <param name="neededFrom">Returns the first index that must stay, however old it is.</param>
/// <param name="time">The machine's clocks.</param>
public sealed class ArchiveRetention(ArchiveFeed archive, Duration? retention, Func<long> neededFrom, TimeProvider time)
{
    /// <summary>So an archive holds at most a few hundredths more than it must.</summary>
    private const int LooksPerRetention = 100;

    private static readonly TimeSpan StepMin = TimeSpan.FromMinutes(1);

    private (long Timestamp, DateTimeOffset TimeOfDay) _looked = (time.GetTimestamp(), time.GetUtcNow());
    private long _agedAt = time.GetTimestamp();
    private bool _hasLooked;

    /// <summary>The time from one look to the next.</summary>
    public TimeSpan Interval { get; } =
        TimeSpan.FromSeconds(Math.Clamp((retention?.Seconds ?? double.MaxValue) / LooksPerRetention, 0.2, 10));

    /// <summary>Learns what is deleted, before any file goes. Called on the thread that writes the archive.</summary>
    public required Action<ArchiveDeletion> Deleting { get; init; }

    /// <summary>Takes a warning for the operator; null if nobody does.</summary>
    public Action<string>? Warn { get; init; }

    /// <summary>Counts the time since the last look, and deletes what is due.</summary>
    public Task LookAsync()
    {
        (long Timestamp, DateTimeOffset TimeOfDay) now = (time.GetTimestamp(), time.GetUtcNow());
        TimeSpan passed = time.GetElapsedTime(_looked.Timestamp, now.Timestamp);
        TimeSpan step = now.TimeOfDay - _looked.TimeOfDay - passed;
        _looked = now;
        Task aged = archive.AgeAsync(TakePassed);
        if (retention is not { } kept)
            return aged;
        if (archive.HasUnknownAges && !_hasLooked)
            Warn?.Invoke("the ages of older segments of the archive are not known, so they stay for a whole `storage.retention` from now, "
                + "and the archive may grow to twice its usual size. If the times of their files are right, create the file "
                + $"`{StorageProvider.ArchiveFolder}/{ArchiveLog.ConfirmationFile}` in the data folder, and restart the node");
        _hasLooked = true;
        if (step.Duration() >= StepMin)
            Warn?.Invoke($"the machine's clock has jumped {(step > TimeSpan.Zero ? "forward" : "back")} by "
                + $"{(long)step.Duration().TotalSeconds} s. The retention counts only the time for which the node runs, so this deletes "
                + "nothing. Check the clock");
        return archive.ExpireAsync(kept.ToTimeSpan(), neededFrom(), Deleting);
    }

    private TimeSpan TakePassed()
    {
        (long before, _agedAt) = (_agedAt, time.GetTimestamp());
        return time.GetElapsedTime(before, _agedAt);
    }
}
