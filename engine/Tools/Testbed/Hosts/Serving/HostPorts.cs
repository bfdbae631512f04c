using System.Net;
using System.Net.Sockets;
using Aurigraph.Testbed.Sessions;

namespace Aurigraph.Testbed.Hosts.Serving;

/// <summary>Finds the address and the ports of a worker's nodes, before any node starts.</summary>
/// <param name="listen">What the user has named; null for nothing.</param>
internal sealed class HostPorts(IPEndPoint? listen)
{
    // Found ports stay reserved until the process ends, so the next run takes them again.
    private (int First, int Count) _found;

    /// <summary>Returns the address, and the first of the ports that were asked for.</summary>
    /// <param name="own">The address that leads to the coordinator.</param>
    /// <param name="stated">The address in the scenario; null for none.</param>
    /// <param name="count">How many consecutive ports are needed.</param>
    /// <param name="fixedPorts">Ports that the scenario states.</param>
    /// <exception cref="LiveRunException">The machine does not have the address, or a port is in use.</exception>
    public (IPAddress Address, int First) Take(IPAddress own, string? stated, int count, IEnumerable<int> fixedPorts)
    {
        IPAddress address = listen?.Address ?? (stated is null ? own : Resolved(stated));
        if (ErrorOf(address, 0) is { } foreign)
            throw Refusal($"nodes cannot listen on {address}: {foreign}. Correct the host's `address`, or the worker's --listen.");
        if (listen is null && count > 0 && (count > _found.Count || Enumerable.Range(_found.First, count).Any(IsTaken)))
            _found = (FreePorts.Find(count) ?? throw Refusal($"{count} free ports in a row were not found; set `live.basePort`."), count);
        int first = listen?.Port ?? _found.First;
        foreach (int port in Enumerable.Range(first, count).Concat(fixedPorts))
        {
            if (ErrorOf(address, port) is { } error)
                throw Refusal($"port {port} of {address} cannot be used: {error}. End the program that has it, or choose other ports with "
                    + (listen is null ? "`live.basePort`." : "the worker's --listen."));
        }
        return (address, first);

        bool IsTaken(int port) => ErrorOf(address, port) is not null;
    }

    private static IPAddress Resolved(string name)
    {
        try
        {
            return IPAddress.TryParse(name, out IPAddress? address) ? address
                : Dns.GetHostAddresses(name, AddressFamily.InterNetwork).FirstOrDefault()
                    ?? throw new SocketException((int)SocketError.HostNotFound);
        }
        catch (SocketException)
        {
            throw Refusal($"its `address` {name} has no IPv4 address here. Correct it, or give the worker --listen.");
        }
    }

    private static string? ErrorOf(IPAddress address, int port)
    {
        if (port > IPEndPoint.MaxPort)
            return "there is no such port";
        using var socket = new Socket(address.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        try
        {
            socket.Bind(new IPEndPoint(address, port));
            socket.Listen(1);
            return null;
        }
        catch (SocketException failure)
        {
            return failure.Message;
        }
    }

    private static LiveRunException Refusal(string message) => new(message) { IsRefusal = true };
}
