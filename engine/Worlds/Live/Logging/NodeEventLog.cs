using Aurigraph.Node.Events;
using Aurigraph.Node.Ports;
using Microsoft.Extensions.Logging;

namespace Aurigraph.Live.Logging;

/// <summary>Logs the events of a node in the words of a simulation's log: elections, members, snapshots, recovery and rejections.
/// Thread-safe.</summary>
internal sealed class NodeEventLog(ILogger log, TimeProvider time) : INodeProbe
{
    /// <summary>How often a node may repeat itself while an overload or a partition lasts.</summary>
    internal static readonly TimeSpan RepeatAfter = TimeSpan.FromSeconds(10);

    private readonly Lock _gate = new();
    private readonly Dictionary<string, Repetition> _repetitions = [];

    // A validator repeats its status while it waits for the founders.
    private string? _membership;

    /// <inheritdoc/>
    public void On(NodeEvent nodeEvent)
    {
        switch (nodeEvent)
        {
            case Rejected { Reason: var reason }:
                WriteRarely(LogLevel.Warning, nodeEvent, kind: reason.ToString());
                break;
            case ApplyStalled { IsStalled: var isStalled }:
                WriteRarely(isStalled ? LogLevel.Warning : LogLevel.Information, nodeEvent, kind: nodeEvent.Text);
                break;
            case SnapshotLacksRoom:
                WriteRarely(LogLevel.Warning, nodeEvent, kind: nameof(SnapshotLacksRoom));
                break;
            case UnarchivedKept { IsDetail: false } kept:
                WriteRarely(LogLevel.Warning, nodeEvent, kind: nameof(UnarchivedKept) + (kept.Dropped > 0));
                break;
            case ProtocolNoted { What: var what }:
                WriteRarely(LogLevel.Information, nodeEvent, kind: WithoutNumbers(what));
                break;
            case LeaderChanged:
                ForgetRepetitions(); // The reasons for each election are worth a line.
                log.Inform(nodeEvent.Text);
                break;
            case MembershipStatusChanged { Text: var status }:
                if (Interlocked.Exchange(ref _membership, status) != status)
                    log.Inform(status);
                break;
            case NodeFailed: // Whoever stops the node logs the cause, also if it is not an event.
            case { IsDetail: true }:
                break;
            default:
                log.Inform(nodeEvent.Text);
                break;
        }
    }

    /// <summary>Notes that differ only in terms, indices and nodes are of one kind, so there are few kinds.</summary>
    private static string WithoutNumbers(string text) => string.Concat(text.Where(c => !char.IsAsciiDigit(c)));

    private void ForgetRepetitions()
    {
        lock (_gate)
        {
            foreach (string kind in _repetitions.Where(r => r.Value.IsOfProtocol).Select(r => r.Key).ToList())
                _repetitions.Remove(kind);
        }
    }

    private void WriteRarely(LogLevel level, NodeEvent nodeEvent, string kind)
    {
        long leftOut = 0;
        lock (_gate)
        {
            if (_repetitions.TryGetValue(kind, out Repetition? last))
            {
                if (time.GetElapsedTime(last.LoggedAt) < RepeatAfter)
                {
                    last.LeftOut++;
                    return;
                }
                leftOut = last.LeftOut;
            }
            _repetitions[kind] = new Repetition(time.GetTimestamp(), nodeEvent is ProtocolNoted);
        }
        log.Write(level, leftOut == 0 ? nodeEvent.Text : $"{nodeEvent.Text} ({leftOut} more since the last such line)");
    }

    /// <summary>The last line of a kind.</summary>
    private sealed record Repetition(long LoggedAt, bool IsOfProtocol)
    {
        public long LeftOut { get; set; }
    }
}
