using System.Security.Cryptography;
using System.Text;
using Aurigraph.Live.Endpoints.Replies;
using Microsoft.AspNetCore.Http;

namespace Aurigraph.Live.Endpoints.Serving;

/// <summary>Checks the token and the TLS of requests, for HTTP and gRPC alike.</summary>
/// <param name="settings">What the node demands.</param>
internal sealed class ClientGuard(EndpointSettings settings)
{
    private const string Scheme = "Bearer ";

    private readonly byte[]? _tokenDigest = settings.Token is { } token ? DigestOf(token) : null;

    /// <summary>Checks any request that is not public. Without a token, there is nothing that TLS would keep from strangers.</summary>
    /// <exception cref="RequestRefusedException">The request lacks the token, or has it in plain text.</exception>
    public void RequireToken(HttpContext http)
    {
        if (_tokenDigest is null)
            return;
        RequireTls(http);
        string header = http.Request.Headers.Authorization.ToString();
        // A wrong token is refused even where none is needed, so that its client finds out before the network is closed.
        if (header.Length == 0 ? settings.IsTokenOptional : IsToken(header))
            return;
        throw new RequestRefusedException(new Refusal(StatusCodes.Status401Unauthorized,
            "this node serves clients only with its token", "the header Authorization: Bearer TOKEN"));
    }

    /// <summary>Checks that a request came over TLS, if the node demands that.</summary>
    /// <exception cref="RequestRefusedException">It came in plain text.</exception>
    public void RequireTls(HttpContext http)
    {
        if (settings.RequiresTls && !OptionalTls.Protects(http))
            throw new RequestRefusedException(new Refusal(StatusCodes.Status403Forbidden,
                "this node serves clients only over TLS", "the same port with https, and the authority of `live.certificates`"));
    }

    private static byte[] DigestOf(string token) => SHA256.HashData(Encoding.UTF8.GetBytes(token));

    /// <summary>Compares in constant time. Digests hide the length, too. The name of the scheme may have any case (RFC 9110,
    /// 11.1).</summary>
    private bool IsToken(string header) => header.StartsWith(Scheme, StringComparison.OrdinalIgnoreCase)
        && CryptographicOperations.FixedTimeEquals(DigestOf(header[Scheme.Length..]), _tokenDigest);
}
