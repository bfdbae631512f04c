namespace Aurigraph.Experiment;

/// <summary>What a scenario says about who may use its network.</summary>
public enum ClientAccess
{
    /// <summary>Nodes need a token and certificates, and clients need the token and TLS.</summary>
    Closed,

    /// <summary>Nodes take clients with and without the token and TLS, and peers with and without certificates. So they work beside
    /// both open and closed nodes.</summary>
    Closing,

    /// <summary>The network may lack credentials beyond loopback. Those that it has still apply.</summary>
    Open,
}
