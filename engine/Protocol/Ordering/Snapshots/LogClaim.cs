using Aurigraph.Units;

namespace Aurigraph.Ordering.Snapshots;

/// <summary>What another node still needs of a validator's log. <see cref="LogCompaction"/> decides how much of it is kept.</summary>
/// <param name="From">The first entry that it needs.</param>
/// <param name="FollowsSnapshot">Whether it has got a snapshot and has not caught up since.</param>
public readonly record struct LogClaim(LogIndex From, bool FollowsSnapshot = false)
{
    /// <summary>A claim lapses when its node has made no progress for this long. A scale model stretches it.</summary>
    public static Duration Patience { get; } = Duration.FromSeconds(30);
}
