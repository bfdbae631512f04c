using System.Collections.Concurrent;
using Aurigraph.Live.Time;
using Aurigraph.Runs.Jobs;
using Aurigraph.Testbed.Workers;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Hosts;

/// <summary>A worker as its coordinator sees it. The coordinator asks for its clock again and again, which also tells both that the
/// other is there. Thread-safe.</summary>
internal sealed class JoinedHost
{
    private static readonly TimeSpan PingPause = TimeSpan.FromMilliseconds(100);

    /// <summary>Outside of a run, so that a calibration is not disturbed.</summary>
    private static readonly TimeSpan IdlePingPause = TimeSpan.FromSeconds(1);

    private readonly ConcurrentDictionary<long, TaskCompletionSource<(HostMessage Answer, VirtualTime Arrived)>> _calls = [];
    private readonly MemberLink _link;
    private readonly Action<string> _log;
    private long _lastCall;

    /// <summary>Starts to listen to a worker that was admitted.</summary>
    public JoinedHost(string id, string from, MemberLink link, Action<string> log)
    {
        (Id, From, _link, _log) = (id, from, link, log);
        link.Listen(Take);
        _ = PingAlwaysAsync();
    }

    /// <summary>The host that it stands for.</summary>
    public string Id { get; }

    /// <summary>The address that it has joined from.</summary>
    public string From { get; }

    /// <summary>Why it is lost, as a clause; null while it is not.</summary>
    public string? Loss => _link.Ended is { IsCompleted: true } ended ? ended.GetAwaiter().GetResult() : null;

    /// <summary>Time since it was last heard.</summary>
    public Duration Silence => _link.Silence;

    /// <summary>Receives the round trips to its clock. A run sets its own.</summary>
    public ClockComparisons Comparisons { get; set; } = new();

    /// <summary>Receives every message in order, with the silence before it; null outside of a run.</summary>
    public Action<HostMessage, Duration>? Heard { get; set; }

    /// <summary>Sends a request without waiting for it.</summary>
    public void Tell(HostMessage message) => _link.Send(message);

    /// <summary>Compares the clocks once.</summary>
    /// <returns>False if the worker is lost.</returns>
    public async Task<bool> PingAsync()
    {
        VirtualTime asked = MonotonicClock.Instance.Now;
        if (await ExchangeAsync(new HostMessage.Ping()).ConfigureAwait(false) is not (HostMessage.Pong pong, var arrived))
            return false;
        Comparisons.Add(asked, pong.Now, arrived);
        return true;
    }

    /// <summary>Has a request carried out.</summary>
    /// <returns>Its result; the default if the worker is lost, or if the request has no result.</returns>
    /// <exception cref="LiveRunException">It failed on the worker.</exception>
    public async Task<T?> TryAsync<T>(HostMessage request) => await ExchangeAsync(request).ConfigureAwait(false) switch
    {
        (HostMessage.Reply { Failure: { } failure }, _) => throw failure.On(Id),
        (HostMessage.Reply { Json: { } json }, _) => JobJson.Read<T>(json),
        _ => default,
    };

    /// <summary>Has a request without a result carried out, unless the worker is lost.</summary>
    /// <exception cref="LiveRunException">It failed on the worker.</exception>
    public Task TryAsync(HostMessage request) => TryAsync<object>(request);

    /// <summary>Has a request carried out before any load begins.</summary>
    /// <exception cref="LiveRunException">It failed on the worker, or the worker is lost.</exception>
    public async Task<T> AskAsync<T>(HostRequest request, CancellationToken cancellation)
        where T : class => await TryAsync<T>(request).WaitAsync(cancellation).ConfigureAwait(false)
        ?? throw new LiveRunException($"Host {Id} was lost: {Loss}. Nothing was measured.") { IsRefusal = true };

    /// <summary>Has the host do a job, before any load begins.</summary>
    /// <exception cref="LiveRunException">It failed on the worker, or the worker is lost.</exception>
    public Task<T> RunAsync<T>(IHostJob<T> job, CancellationToken cancellation)
        where T : class => AskAsync<T>(new HostRequest.Measure(job.GetType().Name, JobJson.Write(job)), cancellation);

    private async Task<(HostMessage Answer, VirtualTime Arrived)?> ExchangeAsync(HostMessage message)
    {
        long call = Interlocked.Increment(ref _lastCall);
        TaskCompletionSource<(HostMessage, VirtualTime)> answer = _calls[call] = new(TaskCreationOptions.RunContinuationsAsynchronously);
        _link.Send(message, call);
        await Task.WhenAny(answer.Task, _link.Ended).ConfigureAwait(false);
        _calls.TryRemove(call, out _);
        return answer.Task.IsCompleted ? await answer.Task.ConfigureAwait(false) : null;
    }

    private async Task PingAlwaysAsync()
    {
        while (await PingAsync().ConfigureAwait(false))
            await Task.Delay(Heard is null ? IdlePingPause : PingPause).ConfigureAwait(false);
    }

    private void Take(ArrivedText arrival)
    {
        Envelope envelope = arrival.Open();
        Heard?.Invoke(envelope.Message, arrival.Silence);
        if (_calls.TryGetValue(envelope.Call, out TaskCompletionSource<(HostMessage, VirtualTime)>? answer))
            answer.TrySetResult((envelope.Message, arrival.At));
        else if (envelope.Message is HostMessage.Said said)
            _log($"{Id}: {said.Line}");
        else if (envelope.Message is HostMessage.Reply { Failure: { } failure })
            throw new InvalidOperationException(failure.Message); // An order that failed would falsify the run.
    }
}
