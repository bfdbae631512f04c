using System.Diagnostics;
using System.Net;
using System.Runtime.ExceptionServices;
using Aurigraph.Testbed.Workers;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Hosts;

/// <summary>The coordinator of live runs: it admits the workers that offer their machines as hosts. They stay for all runs of a
/// command.</summary>
public sealed class HostCluster : IDisposable
{
    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan Reminder = TimeSpan.FromSeconds(30);

    /// <summary>Workers that wait try twice a second, so by then a second one with the same ID has shown itself.</summary>
    private static readonly TimeSpan Settling = TimeSpan.FromSeconds(1.5);

    /// <summary>Without a list of hosts, all have come when none has for this long.</summary>
    private static readonly TimeSpan Gathering = TimeSpan.FromSeconds(5);

    private readonly IPEndPoint _listen;
    private readonly ClusterSettings _settings;
    private readonly HostRoster _roster;
    private readonly CoordinatorSystem _system;
    private volatile Exception? _failure;
    private bool _hasBegun;

    /// <summary>Starts to listen for workers.</summary>
    /// <exception cref="ClusterException">The address or the credentials cannot be used.</exception>
    public HostCluster(IPEndPoint listen, ClusterSettings settings)
    {
        (_listen, _settings, _roster) = (listen, settings, new HostRoster(settings.Log));
        _system = new CoordinatorSystem(listen, settings, _roster, failure => _failure = failure);
    }

    /// <summary>Whether a host may be smaller than its containers.</summary>
    public bool TakesSmallHosts { get; init; }

    /// <summary>The options with which a command repeats this cluster.</summary>
    public IEnumerable<string> Arguments =>
    [
        "--cluster", "--listen", $"{_listen}", .. _settings.Secret is { } secret ? ["--secret", secret] : (string[])[],
        .. _settings.Certificates is { } files
            ? ["--certificate", files.Certificate, "--private-key", files.PrivateKey, "--authority", files.Authority] : (string[])[],
    ];

    /// <summary>Says goodbye to the workers, which end the nodes that they still have.</summary>
    public void Dispose() => _system.DisposeAsync().AsTask().GetAwaiter().GetResult();

    /// <summary>Waits for the workers of some hosts.</summary>
    /// <param name="ids">The hosts; null for those that join one soon after the other, and at least one.</param>
    /// <param name="cancellation">Ends the wait.</param>
    /// <exception cref="ClusterException">One did not come in time, has another build, or came twice.</exception>
    internal async Task<IReadOnlyList<JoinedHost>> AwaitAsync(IReadOnlyList<string>? ids, CancellationToken cancellation)
    {
        var waited = Stopwatch.StartNew();
        SortedSet<string> unneeded = new(StringComparer.Ordinal);
        for (TimeSpan remind = Reminder; ; await Task.Delay(Tick, cancellation).ConfigureAwait(false))
        {
            ThrowIfHopeless(ids);
            JoinedHost[] joined = _roster.Joined;
            string[] missing = [.. ids?.Except(joined.Select(h => h.Id)) ?? (joined.Length == 0 ? ["ID"] : [])];
            if (missing.Length == 0 && _roster.SinceLastJoin > (ids is null ? Gathering : Settling))
            {
                _hasBegun = true;
                return ids is null ? joined : [.. ids.Select(i => Array.Find(joined, h => h.Id == i)!)];
            }
            if (missing.Length == 0)
                continue;
            string lack = ids is null ? "No worker has joined" : $"No worker has joined for {Named(missing)}";
            string invitation = _system.Invitation(missing is [var only] ? only : "ID");
            if (waited.Elapsed > _settings.Wait)
            {
                throw new ClusterException($"{lack} within {NumberFormat.Span(_settings.Wait.TotalSeconds)} (--wait). {invitation}"
                    + (unneeded.Count > 0 ? $" The scenario has no containers on {Named([.. unneeded])}." : "")
                    + (_system.LastRejection is { } rejection ? $" {rejection}" : ""));
            }
            if (waited.Elapsed > remind)
            {
                _settings.Log($"{lack} yet. {invitation}");
                remind += Reminder;
            }
            foreach (JoinedHost other in joined.Where(h => ids?.Contains(h.Id) == false && unneeded.Add(h.Id)))
                _settings.Log($"Host {other.Id} is not needed. Still waiting for {Named(missing)}.");
        }
    }

    private static string Named(string[] hosts) => $"{(hosts.Length == 1 ? "host" : "hosts")} {string.Join(", ", hosts)}";

    private void ThrowIfHopeless(IReadOnlyList<string>? ids)
    {
        if (_failure is { } failure)
            ExceptionDispatchInfo.Throw(failure);
        // A refused worker ends the command only before the first run.
        if (!_hasBegun && _roster.LastRefusal is var (id, reason) && ids?.Contains(id) != false)
            throw new ClusterException($"{reason} Nothing was started.");
    }
}
