using Akka.Actor;

namespace Aurigraph.Testbed.Workers;

/// <summary>The membership of a worker in the cluster of one coordinator, from the first hello to its end. Thread-safe.</summary>
internal sealed class WorkerSession
{
    private readonly string _name;
    private readonly string? _host;
    private readonly int _slots;
    private volatile bool _isEnlisted;
    private volatile bool _hasRejected;

    /// <summary>Prepares a session.</summary>
    /// <param name="coordinator">Address of the coordinator.</param>
    /// <param name="name">Name of the worker.</param>
    /// <param name="settings">The settings.</param>
    /// <param name="host">The host that the worker stands for; null if it offers to run jobs.</param>
    /// <param name="slots">How many jobs it takes at a time.</param>
    public WorkerSession(Address coordinator, string name, ClusterSettings settings, string? host, int slots)
    {
        (Coordinator, _name, Settings, _host, _slots) = (coordinator, name, settings, host, slots);
        Link = new MemberLink(Role);
    }

    public Address Coordinator { get; }

    public ClusterSettings Settings { get; }

    public MemberRole Role => _host is null ? MemberRole.Jobs : MemberRole.Host;

    /// <summary>Leads to the coordinator, once that has enlisted the worker.</summary>
    public MemberLink Link { get; }

    /// <summary>How the session ends. It fails with a <see cref="ClusterException"/> if the worker cannot ever join.</summary>
    public TaskCompletionSource<SessionEnd> End { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Whether the coordinator has admitted the worker.</summary>
    public bool IsEnlisted => _isEnlisted;

    /// <summary>Whether the worker has rejected the coordinator's credentials.</summary>
    public bool HasRejected => _hasRejected;

    private string Place => $"{Coordinator.Host}:{Coordinator.Port}";

    /// <summary>A signal of this worker.</summary>
    public Signal SignalOf(SignalKind kind) => new(kind, _name, Settings.Build, _slots) { Host = _host };

    /// <summary>Ends the session without a goodbye of the coordinator.</summary>
    public void GiveUp() => End.TrySetResult(IsEnlisted ? SessionEnd.Lost : SessionEnd.Unanswered);

    /// <summary>The coordinator has admitted the worker, now or earlier.</summary>
    public void NoteEnlistment()
    {
        if (!_isEnlisted)
            Settings.Log($"Worker {_name} joined the coordinator at {Place}{(_host is null ? "" : $" as host {_host}")}.");
        _isEnlisted = true;
    }

    /// <summary>The coordinator has refused the worker.</summary>
    public void NoteRefusal(Signal refusal) =>
        End.TrySetException(new ClusterException($"The coordinator at {Place} refused worker {_name}. {refusal.Reason}"));

    /// <summary>Someone at an IP address has shown other credentials.</summary>
    public void NoteRejection(string from)
    {
        if (from == Coordinator.Host)
            _hasRejected = true;
    }

    /// <summary>A TLS handshake that the worker began has failed. A member just connects again.</summary>
    public void NoteFailedHandshake()
    {
        if (IsEnlisted)
            return;
        // A run cannot begin without its host, so the user must know at once. A worker of jobs may wait for the next coordinator.
        if (_hasRejected && Role == MemberRole.Host)
            End.TrySetException(new ClusterException($"The coordinator at {Place} has another secret, or a certificate of another "
                + "authority. Give both the same --secret file."));
        else
            GiveUp();
    }
}

/// <summary>How a session ends.</summary>
internal enum SessionEnd
{
    /// <summary>The worker never became a member.</summary>
    Unanswered,

    /// <summary>The coordinator takes only workers of the other <see cref="MemberRole"/>.</summary>
    OtherRole,

    /// <summary>The coordinator died or was cut off, or the cluster removed the worker.</summary>
    Lost,

    /// <summary>The coordinator said goodbye.</summary>
    Finished,
}
