using System.Net;
using Aurigraph.Live.Network;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Live.Load.Channels;

/// <summary>Speaks the load driver's own protocol: <see cref="ClientFrames"/> on the port for peers.</summary>
internal sealed class DriverChannel(ClientConnection connection) : ISubmissionChannel
{
    /// <inheritdoc/>
    public bool TakesOffers => true;

    /// <summary>The node itself rejects what it has no room for.</summary>
    public int Room => int.MaxValue;

    public static OpenChannel To(NodeId node, EndPoint address, ClientOptions options) =>
        (events, cancellation) => ClientConnection.ConnectAsync(address, node, options, new Answers(events), cancellation);

    /// <inheritdoc/>
    public bool TryOffer(int count) => connection.Send(ClientFrames.Offer, ClientFrames.WriteCount(count)) == SendResult.Accepted;

    /// <inheritdoc/>
    public bool TrySubmit(Submission submission, byte[] frame) => connection.Send(ClientFrames.Submit, frame) == SendResult.Accepted;

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        connection.Dispose();
        await connection.Completion.ConfigureAwait(false);
    }

    private sealed class Answers(IChannelEvents events) : IClientArrivals
    {
        public void Opened(ClientConnection connection)
        {
            var channel = new DriverChannel(connection);
            connection.State = channel;
            events.Opened(channel);
        }

        public void Arrived(ClientConnection connection, in ClientFrame frame)
        {
            ReadOnlySpan<byte> payload = frame.Payload.Span;
            if (frame.Type == ClientFrames.Grant)
                events.OnGrant(ClientFrames.ReadCount(payload));
            else if (frame.Type == ClientFrames.Rejected)
                Settle(payload[1..], ClientFrames.Reason(payload[0]));
            else
                Settle(payload, rejected: null);
            frame.Delivered();
        }

        public void Drained(ClientConnection connection)
        {
        }

        public void Closed(ClientConnection connection, string? why) => events.Closed((DriverChannel)connection.State!, why);

        private void Settle(ReadOnlySpan<byte> ranges, RejectionReason? rejected)
        {
            for (; ranges.Length >= ClientFrames.RangeSize; ranges = ranges[ClientFrames.RangeSize..])
            {
                (long number, int first, int count) = ClientFrames.ReadRange(ranges);
                events.Settle(number, first, count, rejected);
            }
        }
    }
}
