using Aurigraph.Node.Ports;

namespace Aurigraph.Live.Load.Channels;

/// <summary>Connects to a node in one protocol. It calls <see cref="IChannelEvents.Opened"/> before it completes.</summary>
/// <exception cref="Network.ConnectionException">The node cannot be reached, or refuses the connection.</exception>
internal delegate Task OpenChannel(IChannelEvents events, CancellationToken cancellation);

/// <summary>A connection of the load driver to one node. No call blocks, and only disposing raises an event.</summary>
internal interface ISubmissionChannel : IAsyncDisposable
{
    /// <summary>Whether the node answers <see cref="TryOffer"/>.</summary>
    bool TakesOffers => false;

    /// <summary>How many more transactions may wait here for the node; not negative.</summary>
    int Room { get; }

    /// <summary>Asks the node for room. Returns false if the question cannot be sent.</summary>
    bool TryOffer(int count) => false;

    /// <summary>Sends a submission. Returns false if it cannot.</summary>
    /// <param name="submission">Its number and due times.</param>
    /// <param name="frame">The submission as <see cref="ClientFrames"/> has it, which ends with the transactions.</param>
    bool TrySubmit(Submission submission, byte[] frame);
}

/// <summary>What a channel tells the load driver, from any thread. Transactions are named by their submission and their places in
/// it.</summary>
internal interface IChannelEvents
{
    /// <summary>The channel can be used.</summary>
    void Opened(ISubmissionChannel channel);

    /// <summary>The node has answered the oldest offer.</summary>
    void OnGrant(int count);

    /// <summary>Transactions are final, or the node has rejected them for a reason.</summary>
    void Settle(long number, int first, int count, RejectionReason? rejected);

    /// <summary>The same for transactions that are scattered over their submission.</summary>
    void Settle(long number, ReadOnlySpan<int> places, RejectionReason? rejected);

    /// <summary>The node no longer knows a transaction, which may or may not be final.</summary>
    void Forget(long number);

    /// <summary>The channel has ended and freed its resources, and the answers to its open submissions are lost.</summary>
    void Closed(ISubmissionChannel channel, string? why);
}
