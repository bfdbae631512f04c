namespace Aurigraph.Live.Network;

/// <summary>Receives frames and events of client connections, on a node or at a client. Called on threads of the network. For each
/// connection, calls come one at a time and in order, except <see cref="Drained"/>. Must not block.</summary>
public interface IClientArrivals
{
    /// <summary>A connection was made. Nothing arrives on it before this method returns.</summary>
    void Opened(ClientConnection connection);

    /// <summary>A frame arrived. Call <see cref="ClientFrame.Delivered"/> when it is processed.</summary>
    void Arrived(ClientConnection connection, in ClientFrame frame);

    /// <summary>A send buffer that refused a frame has room again.</summary>
    void Drained(ClientConnection connection);

    /// <summary>A connection ended. Nothing more arrives on it.</summary>
    /// <param name="connection">The connection.</param>
    /// <param name="why">Why it ended; null when one side closed it.</param>
    void Closed(ClientConnection connection, string? why);
}
