using Aurigraph.Measurement;
using Aurigraph.Testbed.Sessions;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Hosts;

/// <summary>What a coordinator and a worker of the same build tell each other. See also <see cref="HostRequest"/>.</summary>
internal abstract record HostMessage
{
    /// <summary>Asks for the worker's clock.</summary>
    internal sealed record Ping : HostMessage;

    /// <summary>What the worker's clock showed when the ping arrived.</summary>
    internal sealed record Pong(VirtualTime Now) : HostMessage;

    /// <summary>A line for the user.</summary>
    internal sealed record Said(string Line) : HostMessage;

    /// <summary>The result of a request as JSON, or why it failed. Both are null for a request without a result.</summary>
    internal sealed record Reply(string? Json, HostFailure? Failure) : HostMessage;

    /// <summary>New records of journals that are too many for a report.</summary>
    internal sealed record Journals(IReadOnlyList<JournalPart> Parts) : HostMessage;

    /// <summary>The state of a run on the worker. With it, all journal records up to its time have been sent.</summary>
    /// <param name="Parts">The last of those records.</param>
    /// <param name="State">The counters.</param>
    /// <param name="Acknowledged">What was acknowledged since the last report.</param>
    /// <param name="Ended">Nodes that have ended by themselves, each with the number of its start.</param>
    /// <param name="Finality">That of recent transactions; null if there is none to report.</param>
    /// <param name="Ticks">The counters of the machine's processors; null if its system has none.</param>
    internal sealed record Report(IReadOnlyList<JournalPart> Parts, HostState State, IReadOnlyList<(ulong First, int Count)> Acknowledged,
        IReadOnlyList<(NodeId Node, int Life, HostFailure Why)> Ended, LatencyHistogram? Finality, ProcessorTicks? Ticks) : HostMessage;
}

/// <summary>New records of a journal.</summary>
/// <param name="Node">Whose journal it is; none for that of the driver.</param>
/// <param name="Records">The records, each behind its length.</param>
internal sealed record JournalPart(NodeId Node, byte[] Records);

/// <summary>A <see cref="LiveRunException"/> on its way to the coordinator.</summary>
internal sealed record HostFailure(string Message, bool IsRefusal, bool IsOutOfMemory)
{
    /// <summary>The exception that the coordinator throws.</summary>
    public LiveRunException On(string host) => new($"On host {host}: {Message}") { IsRefusal = IsRefusal, IsOutOfMemory = IsOutOfMemory };
}
