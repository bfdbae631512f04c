using System.Diagnostics.CodeAnalysis;
using System.Threading.Channels;
using Aurigraph.Experiment;
using Aurigraph.Live.Nodes;
using Aurigraph.Live.Services;
using Aurigraph.Units;
using Aurigraph.Worlds.Intake;
using Microsoft.Extensions.Logging;

namespace Aurigraph.Live.Statuses;

/// <summary>Shares the statuses of a node's transactions with the other admitting nodes, through Redis. Thread-safe.
/// <para>Changes are collected while the last ones are written. While Redis is down, or too many wait, none is collected: the node
/// afterwards writes all that it still remembers. That also refills a Redis that restarted empty.</para></summary>
internal sealed class SharedStatuses
{
    /// <summary>Most changes that wait to be written.</summary>
    internal const int WaitingMax = 4_096;

    private const int StatusesPerRequest = 256;
    private const int LookupsMax = 1_024;

    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan SubmissionWait = TimeSpan.FromMilliseconds(250);

    private readonly RedisSettings _settings;
    private readonly string _cluster;
    private readonly NodeId _node;
    private readonly string? _password;
    private readonly ServiceHealth _health;
    private readonly Lock _lock = new();
    private readonly Channel<bool> _wake = Channel.CreateBounded<bool>(1);
    private Changes _waiting = new();
    private Changes _writing = new();
    private bool _hasMissedSome;
    private volatile int _leftToRewrite;
    private int _lookups;

    // Null while Redis is down.
    private RedisStatuses? _redis;

    /// <summary>Reads the password.</summary>
    /// <exception cref="ServiceException">Its file cannot be used.</exception>
    public SharedStatuses(RedisSettings settings, string cluster, NodeId node, ILogger log)
    {
        (_settings, _cluster, _node) = (settings, cluster, node);
        _password = Service.Of(settings).ReadPassword(settings.PasswordFile);
        _health = new ServiceHealth(Service.Of(settings), log);
    }

    /// <summary>The current figures.</summary>
    public ServiceReading Read()
    {
        lock (_lock)
            return _health.Read(_waiting.Sources.Count + _writing.Sources.Count + _leftToRewrite);
    }

    /// <summary>Notes that the status of a transaction has changed. Does not block.</summary>
    public void Share(IStatusSource source)
    {
        lock (_lock)
        {
            if (_redis is null || _waiting.Sources.Count >= WaitingMax)
                _hasMissedSome = true;
            else
                _waiting.Sources[source.Id] = source;
        }
        _wake.Writer.TryWrite(true);
    }

    /// <summary>Waits until the last change of a transaction is in Redis, but 250 ms at most, and not while Redis is down. A client may
    /// ask another node as soon as it has the ID.</summary>
    public async Task UntilWrittenAsync(string id)
    {
        Changes? changes;
        lock (_lock)
            changes = _waiting.Sources.ContainsKey(id) ? _waiting : _writing.Sources.ContainsKey(id) ? _writing : null;
        if (changes is not null)
            await changes.Written.Task.WaitAsync(SubmissionWait).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <summary>Finds the furthest status that any node has shared. What this node knows is written first, so that no other node answers
    /// with less afterwards.</summary>
    /// <param name="id">The ID of the transaction.</param>
    /// <param name="own">What this node knows of it; null for nothing.</param>
    /// <param name="cancellation">Cancels waiting.</param>
    public Task<StatusLookup> LookUpAsync(string id, TransactionStatus? own, CancellationToken cancellation) =>
        AskAsync(id, own).WaitAsync(cancellation);

    /// <summary>Writes statuses until it is stopped.</summary>
    /// <param name="remembered">Returns all transactions that the node remembers.</param>
    /// <param name="ledger">Completes with the number of the node's ledger. Until then, Redis counts as down.</param>
    /// <param name="stop">Ends it.</param>
    [SuppressMessage("Design", "CA1031", Justification = "No failure of Redis may stop the node. It is logged and counted.")]
    public async Task RunAsync(Func<IReadOnlyList<IStatusSource>> remembered, Task<long> ledger, CancellationToken stop)
    {
        while (true)
        {
            RedisStatuses? redis = null;
            try
            {
                // A node that waits for its validators still says if Redis cannot be used.
                if (!ledger.IsCompleted)
                    await RedisStatuses.CheckAsync(_settings, _cluster);
                redis = await RedisStatuses.OpenAsync(_settings, _password, $"{_cluster}:{await ledger.WaitAsync(stop):x16}");
                lock (_lock)
                    (_redis, _hasMissedSome) = (redis, true);
                await WriteAsync(redis, remembered, stop);
            }
            catch (Exception failure) when (!stop.IsCancellationRequested)
            {
                Fail(redis, failure);
            }
            finally
            {
                if (redis is not null)
                    await redis.DisposeAsync();
            }
            await Task.Delay(Pause, stop);
        }
    }

    [SuppressMessage("Design", "CA1031", Justification = "The failure is logged and counted, and the result says that it could not ask.")]
    private async Task<StatusLookup> AskAsync(string id, TransactionStatus? own)
    {
        RedisStatuses? redis = Volatile.Read(ref _redis);
        try
        {
            if (Interlocked.Increment(ref _lookups) > LookupsMax || redis is null)
                return new StatusLookup(own, CouldNotAsk: true);
            if (await (own is null ? redis.ReadAsync(id) : redis.MergeAsync([own], _node)) is not { } text)
                return new StatusLookup(own);
            return StatusText.Read(id, text) is { } shared ? new StatusLookup(shared) : new StatusLookup(own, CouldNotAsk: true);
        }
        catch (Exception failure)
        {
            Fail(redis, failure);
            return new StatusLookup(own, CouldNotAsk: true);
        }
        finally
        {
            Interlocked.Decrement(ref _lookups);
        }
    }

    /// <summary>Returns when a lookup has found the connection broken.</summary>
    private async Task WriteAsync(RedisStatuses redis, Func<IReadOnlyList<IStatusSource>> remembered, CancellationToken stop)
    {
        IReadOnlyList<IStatusSource> all = [];
        int rewritten = 0;
        var probe = Task.Delay(Pause, stop);
        Task? woken = null;
        while (true)
        {
            stop.ThrowIfCancellationRequested();
            Changes changes;
            bool rewrites;
            lock (_lock)
            {
                if (_redis != redis)
                    return;
                (changes, _writing, _waiting) = (_waiting, _waiting, new Changes());
                rewrites = _hasMissedSome && rewritten == all.Count;
                _hasMissedSome &= !rewrites;
            }
            if (rewrites)
                (all, rewritten) = (remembered(), 0);
            // Old statuses go in portions, so that new ones do not wait for all of them.
            int portion = Math.Min(StatusesPerRequest, all.Count - rewritten);
            _leftToRewrite = all.Count - rewritten;
            foreach (IStatusSource[] some in changes.Sources.Values.Concat(all.Skip(rewritten).Take(portion)).Chunk(StatusesPerRequest))
                await redis.MergeAsync([.. some.Select(s => s.Status)], _node);
            rewritten += portion;
            if (rewritten == all.Count)
                (all, rewritten, _leftToRewrite) = ([], 0, 0);
            if (Complete(redis, changes) && all.Count == 0)
            {
                woken = woken is { IsCompleted: false } ? woken : _wake.Reader.WaitToReadAsync(stop).AsTask();
                await Task.WhenAny(woken, probe);
                _wake.Reader.TryRead(out _);
            }
            if (!probe.IsCompletedSuccessfully)
                continue;
            await redis.ProbeAsync();
            probe = Task.Delay(Pause, stop);
        }
    }

    /// <summary>Ends a round of writing, and returns whether no status was missed meanwhile.</summary>
    private bool Complete(RedisStatuses redis, Changes changes)
    {
        changes.Written.TrySetResult();
        lock (_lock)
        {
            _writing = new Changes();
            if (_redis == redis)
                _health.Succeed();
            return !_hasMissedSome;
        }
    }

    /// <summary>Gives up a connection, or an attempt to make one if it is null. Only its first failure counts.</summary>
    private void Fail(RedisStatuses? redis, Exception failure)
    {
        Exception cause = RedisStatuses.Explain(failure, _settings);
        lock (_lock)
        {
            if (_redis != redis)
                return;
            _waiting.Written.TrySetResult();
            _writing.Written.TrySetResult();
            (_redis, _waiting, _writing, _leftToRewrite) = (null, new Changes(), new Changes(), 0);
            _health.Fail(cause is ServiceException ? cause.Message : Service.Of(_settings).IsSilent(cause.Message),
                isObstacle: cause is ServiceException);
        }
        _wake.Writer.TryWrite(true);
    }

    /// <summary>Transactions whose statuses are written together.</summary>
    private sealed class Changes
    {
        public Dictionary<string, IStatusSource> Sources { get; } = [];

        public TaskCompletionSource Written { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
