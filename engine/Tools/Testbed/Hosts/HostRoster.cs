using System.Diagnostics;
using Aurigraph.Testbed.Hosts.Serving;
using Aurigraph.Testbed.Workers;

namespace Aurigraph.Testbed.Hosts;

/// <summary>The hosts of a coordinator: at most one worker for each ID. Thread-safe.</summary>
/// <param name="log">Receives a line when a host joins, and the lines of the hosts.</param>
internal sealed class HostRoster(Action<string> log) : IRoster
{
    private readonly Lock _gate = new();
    private readonly SortedDictionary<string, JoinedHost> _hosts = new(StringComparer.Ordinal);
    private readonly Stopwatch _sinceLastJoin = new();
    private (string Id, string Reason)? _lastRefusal;

    /// <inheritdoc/>
    public MemberRole Role => MemberRole.Host;

    /// <summary>The hosts that are not lost, in the order of their IDs.</summary>
    public JoinedHost[] Joined
    {
        get
        {
            lock (_gate)
                return [.. _hosts.Values.Where(h => h.Loss is null)];
        }
    }

    /// <summary>Time since a host joined; zero before the first.</summary>
    public TimeSpan SinceLastJoin
    {
        get
        {
            lock (_gate)
                return _sinceLastJoin.Elapsed;
        }
    }

    /// <summary>The latest host that had the credentials and was refused; null if there was none.</summary>
    public (string Id, string Reason)? LastRefusal
    {
        get
        {
            lock (_gate)
                return _lastRefusal;
        }
    }

    /// <inheritdoc/>
    public Admission Judge(Applicant worker)
    {
        if (!HostOffer.IsId(worker.Host!))
            return Admission.Refused("The ID of a host has only lower-case letters, digits and hyphens. Correct the worker's --as-host.");
        if (Array.Find(Joined, h => h.Id == worker.Host) is not { } earlier)
            return Admission.Granted;
        // The earlier worker is either cut off or went down with its machine. It will soon answer or be lost.
        if (earlier.Silence > HostState.SilentAfter)
            return Admission.Deferred;
        return Admission.Refused(
            $"Two workers are host {earlier.Id}: one at {earlier.From} and one at {worker.From}. Give each its own --as-host.");
    }

    /// <inheritdoc/>
    public void NoteRefusal(Applicant worker, string reason)
    {
        if (worker.Host is not { } id)
            return;
        lock (_gate)
            _lastRefusal = (id, reason);
    }

    /// <inheritdoc/>
    public void Enlist(Applicant worker, MemberLink link)
    {
        var host = new JoinedHost(worker.Host!, worker.From, link, log);
        lock (_gate)
        {
            _hosts[host.Id] = host;
            _sinceLastJoin.Restart();
        }
        log($"Host {host.Id} has joined from {host.From}.");
    }

    /// <inheritdoc/>
    public void Dismiss(Applicant worker, Departure departure)
    {
        lock (_gate)
        {
            // Another worker may have taken the ID since the link ended.
            if (_hosts.GetValueOrDefault(worker.Host!) is { Loss: not null } lost)
                _hosts.Remove(lost.Id);
        }
    }
}
