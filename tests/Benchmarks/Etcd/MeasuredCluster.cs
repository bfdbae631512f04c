using System.Diagnostics;

namespace Aurigraph.Benchmarks.Etcd;

/// <summary>Measures a cluster from outside, in the same way for both implementations. Followers get no requests while they are
/// measured.</summary>
internal sealed class MeasuredCluster(ICluster cluster, CancellationToken stop)
{
    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan ReadyTimeout = TimeSpan.FromSeconds(180);

    /// <summary>Left out at the start of a stage and of the idle time, while a driver starts or the load dies down.</summary>
    private static readonly TimeSpan Settling = TimeSpan.FromSeconds(4);

    private int _leader;
    private long _term;

    /// <summary>The process IDs of the leader and the followers, as a sentence.</summary>
    public string Roles => $"leader {cluster.Members[_leader].Id}, followers {string.Join(" and ", Followers.Select(f => f.Id))}";

    private IEnumerable<ServerProcess> Followers => cluster.Members.Where((_, member) => member != _leader);

    /// <summary>Waits until all members are ready, and returns their mean CPU time until then in milliseconds.</summary>
    public async Task<double> StartAsync()
    {
        (MemberStatus Status, Usage Used)[] ready = await Task.WhenAll(Enumerable.Range(0, 3).Select(ReadyAsync)).ConfigureAwait(false);
        _leader = Array.FindIndex(ready, r => r.Status.Leads);
        _term = _leader >= 0 ? ready[_leader].Status.Term : throw LeaderChanged();
        return ready.Average(r => r.Used.ProcessorMs);
    }

    /// <summary>Runs one stage of load.</summary>
    public async Task<StageFigures> LoadAsync()
    {
        Task<double> load = cluster.LoadAsync(_leader);
        await Task.Delay(Settling, stop).ConfigureAwait(false);
        Reading first = await ReadAsync().ConfigureAwait(false);
        await Task.Delay(TimeSpan.FromSeconds(EtcdSettings.StageSeconds) - Settling, stop).ConfigureAwait(false);
        Reading last = await ReadAsync().ConfigureAwait(false);
        double finalityMs = await load.ConfigureAwait(false);
        double entries = last.CommitIndex - first.CommitIndex;
        return new StageFigures(
            entries / Stopwatch.GetElapsedTime(first.At, last.At).TotalSeconds, last.Follower.Since(first.Follower, entries),
            last.Leader.Since(first.Leader, entries), finalityMs);
    }

    /// <summary>Fills the cluster, and runs one stage with as many puts as the cluster takes.</summary>
    public async Task<PutFigures> SaturateAsync()
    {
        await cluster.FillAsync(_leader).ConfigureAwait(false);
        long first = (await ReadAsync().ConfigureAwait(false)).CommitIndex;
        (double perSecond, long all) = await cluster.SaturateAsync(_leader).ConfigureAwait(false);
        long last = (await ReadAsync().ConfigureAwait(false)).CommitIndex;
        return new PutFigures(perSecond, (double)all / (last - first));
    }

    /// <summary>Returns what a follower uses per second without load.</summary>
    public async Task<Usage> IdleAsync(int seconds)
    {
        await Task.Delay(Settling, stop).ConfigureAwait(false);
        Reading first = await ReadAsync().ConfigureAwait(false);
        await Task.Delay(TimeSpan.FromSeconds(seconds), stop).ConfigureAwait(false);
        Reading last = await ReadAsync().ConfigureAwait(false);
        return last.Follower.Since(first.Follower, Stopwatch.GetElapsedTime(first.At, last.At).TotalSeconds);
    }

    /// <summary>Fails unless the followers get all entries. One that lags would look cheap.</summary>
    public async Task CheckFollowersAsync()
    {
        long committed = (await ReadAsync().ConfigureAwait(false)).CommitIndex;
        await Task.Delay(3 * EtcdSettings.HeartbeatMs, stop).ConfigureAwait(false);
        MemberStatus?[] all = await Task.WhenAll(Enumerable.Range(0, 3).Select(cluster.StatusAsync)).ConfigureAwait(false);
        if (!all.All(status => status?.CommitIndex >= committed))
            throw new InvalidOperationException($"Not all members have the {committed} committed entries: {string.Join(", ", all)}.");
    }

    private static InvalidOperationException LeaderChanged() =>
        new("The leader changed, so the figures would mix roles. Repeat the run on a quiet machine.");

    private async Task<(MemberStatus, Usage)> ReadyAsync(int member)
    {
        for (var waited = Stopwatch.StartNew(); waited.Elapsed < ReadyTimeout; await Task.Delay(Poll, stop).ConfigureAwait(false))
        {
            cluster.Members[member].ThrowIfEnded();
            if (await cluster.StatusAsync(member).ConfigureAwait(false) is { } status)
                return (status, cluster.Members[member].Read());
        }
        throw new InvalidOperationException($"Member {member + 1} was not ready within {ReadyTimeout.TotalSeconds:0} s.");
    }

    private async Task<Reading> ReadAsync()
    {
        if (await cluster.StatusAsync(_leader).ConfigureAwait(false) is not { Leads: true } status || status.Term != _term)
            throw LeaderChanged();
        Usage[] followers = [.. Followers.Select(f => f.Read())];
        var mean = new Usage(followers.Average(f => f.ProcessorMs), followers.Average(f => f.WakeUps));
        return new Reading(Stopwatch.GetTimestamp(), status.CommitIndex, mean, cluster.Members[_leader].Read());
    }

    private sealed record Reading(long At, long CommitIndex, Usage Follower, Usage Leader);
}
