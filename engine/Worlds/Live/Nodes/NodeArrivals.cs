using Aurigraph.Live.Archives;
using Aurigraph.Live.Logging;
using Aurigraph.Live.Network;
using Aurigraph.Live.Readiness;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Units;
using Microsoft.Extensions.Logging;

namespace Aurigraph.Live.Nodes;

/// <summary>Passes messages from the network to a node. The number of messages that wait for an actor is limited by what peers may have in
/// flight: windows of bodies and of the committed stream, and unanswered appends.</summary>
internal sealed class NodeArrivals(ILogger log) : IArrivals
{
    private INetworkReceiver? _receiver;
    private NodeMeter? _meter;

    /// <summary>Takes the messages about archives, which no actor does; null if the node keeps no archive.</summary>
    public ArchiveExchange? Archives { get; init; }

    /// <summary>Sees every message, and takes those about readiness, which no actor does.</summary>
    public ReadinessWatch? Readiness { get; init; }

    /// <summary>Sets the node. Call it before the network starts.</summary>
    public void Bind(INetworkReceiver receiver, NodeMeter meter) => (_receiver, _meter) = (receiver, meter);

    /// <inheritdoc/>
    public void Arrived(in Arrival arrival)
    {
        ReportLeader(arrival);
        Readiness?.Receive(arrival.From, arrival.Message);
        if (arrival.Message is ArchiveRequest or ArchivePart)
            Archives?.Receive(arrival.From, arrival.Message);
        else if (arrival.Message is not (CommitQuery or CommitReport))
            _receiver!.Receive(arrival.From, arrival.Message, arrival.Class);
        arrival.Delivered();
    }

    /// <summary>Tells the meter of a business or slim node who leads. A leader announces itself after its election and on each new
    /// connection. A slim node below a relay hears no announcement, and only sees that it gets the committed stream.</summary>
    private void ReportLeader(in Arrival arrival)
    {
        switch (arrival.Message)
        {
            case LeaderAnnouncement announcement:
                OnLeader(announcement.Term, arrival.From);
                break;
            case StreamRefused { Leader.IsNone: false } refused:
                OnLeader(refused.Term, refused.Leader);
                break;
            case StreamBatch batch:
                _meter!.OnStreamReceived(batch.Applied);
                break;
            default:
                break;
        }
    }

    private void OnLeader(Term term, NodeId leader)
    {
        if (_meter!.LeaderHeard(term, leader))
            log.Inform($"hears that {leader} leads in term {term}");
    }

    /// <inheritdoc/>
    public void Drained(NodeId peer, TrafficClass trafficClass) => _receiver!.Drained(peer, trafficClass);
}
