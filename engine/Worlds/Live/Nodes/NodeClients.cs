using System.Net.Http;
using System.Net.Http.Headers;
using Aurigraph.Experiment;
using Aurigraph.Live.Network;
using Aurigraph.Units;

namespace Aurigraph.Live.Nodes;

/// <summary>A client for the HTTP port of each node of a network, with the token and the TLS that the nodes demand.</summary>
public sealed class NodeClients : IDisposable
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);

    private readonly Dictionary<NodeId, HttpClient> _clients;

    /// <summary>Makes the clients.</summary>
    /// <param name="addresses">Where the nodes listen.</param>
    /// <param name="live">Names the token.</param>
    /// <param name="security">Checks the certificates of the nodes; null for plain text.</param>
    /// <exception cref="ClusterSecretException">The token cannot be used.</exception>
    public NodeClients(AddressBook addresses, LiveSettings live, NetworkSecurity? security)
    {
        string? token = live.Token is { } file ? NodeCredentials.TokenOf(file) : null;
        _clients = addresses.All.Keys.ToDictionary(node => node, node => Create(node, addresses.Http(node), token, security, Timeout));
    }

    /// <summary>The client for a node. It takes relative paths.</summary>
    public HttpClient this[NodeId node] => _clients[node];

    /// <inheritdoc/>
    public void Dispose()
    {
        foreach (HttpClient client in _clients.Values)
            client.Dispose();
    }

    /// <summary>The address of a port for HTTP or gRPC.</summary>
    internal static Uri UriOf(NodeAddress port, NetworkSecurity? security) =>
        new UriBuilder(security is null ? Uri.UriSchemeHttp : Uri.UriSchemeHttps, port.Host, port.Port).Uri;

    /// <summary>Makes a client for a port of one node. The caller disposes of it.</summary>
    internal static HttpClient Create(NodeId node, NodeAddress port, string? token, NetworkSecurity? security, TimeSpan timeout)
    {
        SocketsHttpHandler handler = new()
        {
            UseProxy = false,
            UseCookies = false,
            AllowAutoRedirect = false,
            ActivityHeadersPropagator = null,
            EnableMultipleHttp2Connections = true,
        };
        security?.Expect(node, handler.SslOptions);
        HttpClient client = new(handler) { BaseAddress = UriOf(port, security), Timeout = timeout };
        client.DefaultRequestHeaders.Authorization = token is null ? null : new AuthenticationHeaderValue("Bearer", token);
        return client;
    }
}
