using System.Net;

namespace Aurigraph.History.Explorer;

/// <summary>Settings of the explorer.</summary>
/// <param name="Folder">The folder whose results it shows. It must exist. New results are written there, too.</param>
public sealed record ExplorerSettings(string Folder)
{
    /// <summary>The address to listen on.</summary>
    public IPAddress Address { get; init; } = IPAddress.Loopback;

    /// <summary>The port; 0 lets the system choose.</summary>
    public int Port { get; init; } = 5080;

    /// <summary>Further host names that browsers may use, for a proxy or a name of this machine.</summary>
    public IReadOnlyList<string> Hosts { get; init; } = [];

    /// <summary>How long a connection may be silent. Silent connections must not use up the limit on connections for long.</summary>
    internal TimeSpan IdleTimeout { get; init; } = TimeSpan.FromSeconds(5);
}
