using System.Net;
using System.Net.Sockets;

namespace Aurigraph.Live.Network;

/// <summary>A node cannot listen on its address.</summary>
public sealed class ListenException : Exception
{
    internal ListenException(IPEndPoint endPoint, SocketException inner)
        : base(TextOf(endPoint, inner), inner) => (EndPoint, Error) = (endPoint, inner.SocketErrorCode);

    /// <summary>The address.</summary>
    public IPEndPoint EndPoint { get; }

    /// <summary>The error that the system reported.</summary>
    public SocketError Error { get; }

    private static string TextOf(IPEndPoint endPoint, SocketException inner) => inner.SocketErrorCode switch
    {
        SocketError.AddressAlreadyInUse =>
            $"Cannot listen on {endPoint}: another process uses port {endPoint.Port} of {endPoint.Address}; "
            + "stop it, or give this node another port in `live`. If that is another node, see docs/operating/upgrades.md#grow.",
        SocketError.AddressNotAvailable =>
            $"Cannot listen on {endPoint}: this machine has no address {endPoint.Address}; use one that it has, or 127.0.0.1.",
        SocketError.AccessDenied => $"Cannot listen on {endPoint}: port {endPoint.Port} needs privileges; choose one from 1024 up.",
        _ => $"Cannot listen on {endPoint}: {inner.Message}; choose another address or port.",
    };
}
