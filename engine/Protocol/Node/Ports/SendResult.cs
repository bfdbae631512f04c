namespace Aurigraph.Node.Ports;

/// <summary>The result of <see cref="INetworkPort.Send"/>.</summary>
public enum SendResult
{
    /// <summary>The message is queued or on its way. It is lost if its connection breaks.</summary>
    Accepted,

    /// <summary>The buffer for the peer is full and the message was not taken. A <see cref="Drained"/> follows when there is
    /// room.</summary>
    Full,
}
