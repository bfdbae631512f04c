using System.Globalization;
using System.Net;
using System.Net.Sockets;

namespace Aurigraph.Testbed.Workers;

/// <summary>Reads addresses of members. Akka.Remote compares addresses as text, so both sides resolve names first.</summary>
public static class ClusterAddress
{
    /// <summary>Where a coordinator listens by default.</summary>
    public const string Default = "127.0.0.1:7500";

    /// <summary>Reads <c>HOST:PORT</c>.</summary>
    /// <param name="option">The option that gave the address, for messages.</param>
    /// <param name="text">The address.</param>
    /// <exception cref="ClusterException">The text does not name one IPv4 address and a port.</exception>
    public static IPEndPoint Read(string option, string text)
    {
        ArgumentNullException.ThrowIfNull(text);
        if (text.Split(':') is not [{ Length: > 0 } host, var digits]
            || !ushort.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out ushort port) || port == 0)
            throw new ClusterException($"{option} {text}: expected a name or IPv4 address and a port from 1 to 65535, such as {Default}.");
        try
        {
            IPAddress address = IPAddress.TryParse(host, out IPAddress? written) ? written
                : Dns.GetHostAddresses(host, AddressFamily.InterNetwork).FirstOrDefault()
                    ?? throw new SocketException((int)SocketError.HostNotFound);
            return !address.Equals(IPAddress.Any) ? new IPEndPoint(address, port)
                : throw new ClusterException($"{option} {text}: a member has one address; write the one at which the others reach it.");
        }
        catch (Exception failure) when (failure is SocketException or ArgumentException)
        {
            throw new ClusterException($"{option} {text}: the host has no IPv4 address; correct its name, or write its address.", failure);
        }
    }
}
