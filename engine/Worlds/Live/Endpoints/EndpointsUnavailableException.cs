using System.Net;

namespace Aurigraph.Live.Endpoints;

/// <summary>The HTTP or gRPC endpoints of a node cannot listen. The message names the address, the cause and what to do.</summary>
public sealed class EndpointsUnavailableException : Exception
{
    internal EndpointsUnavailableException(string protocol, IPAddress address, int port, string cause, string remedy, Exception inner)
        : base($"The {protocol} endpoints cannot listen on {new IPEndPoint(address, port)}: {cause}. {remedy}", inner)
    {
        Address = address;
        Port = port;
    }

    /// <summary>The address they were to listen on.</summary>
    public IPAddress Address { get; }

    /// <summary>The port they were to listen on.</summary>
    public int Port { get; }
}
