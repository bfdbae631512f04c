using System.Diagnostics.CodeAnalysis;
using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Live.Network;

/// <summary>Mutual TLS between nodes. Each node has a certificate of the cluster's own authority that names the node, for example
/// <c>validator-3</c>, as host name or common name. Clients need a certificate of the same authority, with any name.</summary>
public sealed class NetworkSecurity : IDisposable
{
    /// <summary>The first byte that a client of TLS sends (RFC 8446, 5.1). Neither HTTP nor a greeting begins with it.</summary>
    internal const byte HandshakeRecord = 22;

    /// <summary>Longest valid file. Certificates have a few kilobytes.</summary>
    private const long FileBytesMax = 1_000_000;

    private readonly X509Certificate2 _own;
    private readonly X509Certificate2 _authority;
    private readonly TimeProvider _time;

    internal NetworkSecurity(X509Certificate2 own, X509Certificate2 authority, TimeProvider time) =>
        (_own, _authority, _time) = (own, authority, time);

    /// <summary>This node's own certificate, with its private key.</summary>
    internal X509Certificate2 Own => _own;

    /// <summary>Whether connections may also do without TLS, while some nodes of the network have no certificates yet.</summary>
    internal bool IsOptional { get; private set; }

    /// <summary>Reads the certificates that a scenario names; null if it names none.</summary>
    /// <exception cref="CertificateException">A file cannot be read, or has other content.</exception>
    public static NetworkSecurity? Of(LiveSettings live)
    {
        if (live.Certificates is not { } files)
            return null;
        NetworkSecurity security = Load(files.Certificate, files.PrivateKey, files.Authority);
        security.IsOptional = live.TakesPlainPeers;
        return security;
    }

    /// <summary>Reads certificates in PEM form.</summary>
    /// <param name="certificatePath">This node's certificate.</param>
    /// <param name="keyPath">Its private key, not encrypted.</param>
    /// <param name="authorityPath">Certificate of the authority that signs the certificates of all nodes.</param>
    /// <param name="time">Clock for checking whether certificates are valid; null for the system clock.</param>
    /// <exception cref="CertificateException">A file cannot be read, or has other content.</exception>
    public static NetworkSecurity Load(string certificatePath, string keyPath, string authorityPath, TimeProvider? time = null)
    {
        X509Certificate2 own = Read(() =>
        {
            using var read = X509Certificate2.CreateFromPem(
                InputFile.ReadText(certificatePath, FileBytesMax), InputFile.ReadText(keyPath, FileBytesMax));
            // Converts the key to a form that TLS can use on every system.
            return X509CertificateLoader.LoadPkcs12(read.Export(X509ContentType.Pkcs12), null);
        }, $"{certificatePath} with {keyPath}", "a certificate and its private key");
        X509Certificate2 authority = Read(
            () => X509CertificateLoader.LoadCertificate(InputFile.ReadBytes(authorityPath, FileBytesMax)), authorityPath,
            "the certificate of an authority");
        return new NetworkSecurity(own, authority, time ?? TimeProvider.System);
    }

    /// <summary>Checks this node's own certificate as its peers will.</summary>
    /// <param name="node">The node; none for any name.</param>
    /// <param name="certificatePath">File that the certificate was read from.</param>
    /// <exception cref="CertificateException">Peers would refuse it.</exception>
    public void RequireOwn(NodeId node, string certificatePath)
    {
        if (ErrorOf(_own, node) is { } error)
            throw new CertificateException(
                $"Cannot use {certificatePath}{(node.IsNone ? "" : $" for {node}")}, since no other node would accept it: {error}; "
                + "docs/reference/security.md shows how to make them.");
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _own.Dispose();
        _authority.Dispose();
    }

    /// <summary>Makes a client of TLS accept only the certificate of one node.</summary>
    internal void Expect(NodeId node, SslClientAuthenticationOptions options) =>
        options.RemoteCertificateValidationCallback = (_, shown, _, _) => ErrorOf(shown as X509Certificate2, node) is null;

    /// <summary>Starts TLS on an outgoing connection.</summary>
    /// <exception cref="ConnectionException">The certificate of the other side is not accepted, or the TLS handshake failed.</exception>
    internal async Task<SslStream> AsClientAsync(Stream inner, NodeId expected, CancellationToken stop)
    {
        string? error = null;
        var stream = new SslStream(inner, leaveInnerStreamOpen: false);
        try
        {
            await stream.AuthenticateAsClientAsync(
                new SslClientAuthenticationOptions
                {
                    TargetHost = expected.IsNone ? "node" : expected.ToString(),
                    ClientCertificates = [_own],
                    LocalCertificateSelectionCallback = (_, _, _, _, _) => _own,
                    EnabledSslProtocols = SslProtocols.Tls12 | SslProtocols.Tls13,
                    AllowTlsResume = false,
                    RemoteCertificateValidationCallback = (_, certificate, _, _) =>
                        (error = ErrorOf(certificate as X509Certificate2, expected)) is null,
                },
                stop).ConfigureAwait(false);
            return stream;
        }
        catch (AuthenticationException failure)
        {
            await stream.DisposeAsync().ConfigureAwait(false);
            throw error is null
                ? new ConnectionException(RefusalKind.Tls,
                    $"there is no agreement on TLS: {Innermost(failure)}; start both sides with certificates, or both without", failure)
                : new ConnectionException(RefusalKind.Certificate,
                    $"the certificate of {(expected.IsNone ? "the node" : expected)} is not accepted: {error}", failure);
        }
        catch (Exception failure) when (failure is IOException or OperationCanceledException)
        {
            await stream.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    /// <summary>Starts TLS on an incoming connection. It accepts any certificate, so that the answer to the greeting can say what is wrong
    /// with it.</summary>
    /// <returns>The stream, and the certificate of the other side; null if it has none.</returns>
    [SuppressMessage("Security", "CA5359", Justification = "The certificate is checked after the greeting: see FaultOf.")]
    internal async Task<(SslStream Stream, X509Certificate2? Certificate)> AsServerAsync(Stream inner, CancellationToken stop)
    {
        X509Certificate2? shown = null;
        var stream = new SslStream(inner, leaveInnerStreamOpen: false);
        try
        {
            await stream.AuthenticateAsServerAsync(
                new SslServerAuthenticationOptions
                {
                    ServerCertificate = _own,
                    ClientCertificateRequired = true,
                    EnabledSslProtocols = SslProtocols.Tls12 | SslProtocols.Tls13,
                    AllowTlsResume = false,
                    AllowRenegotiation = false,
                    RemoteCertificateValidationCallback = (_, certificate, _, _) =>
                    {
                        shown = certificate is null ? null : X509CertificateLoader.LoadCertificate(certificate.GetRawCertData());
                        return true;
                    },
                },
                stop).ConfigureAwait(false);
            return (stream, shown);
        }
        catch (AuthenticationException failure)
        {
            await stream.DisposeAsync().ConfigureAwait(false);
            throw new ConnectionException(RefusalKind.Tls,
                $"there is no agreement on TLS: {Innermost(failure)}; "
                + "either the other side does not use TLS, or it does not accept this node's certificate", failure);
        }
        catch (Exception failure) when (failure is IOException or OperationCanceledException)
        {
            await stream.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    /// <summary>Returns what is wrong with a certificate, and what to do; null if it is valid.</summary>
    /// <param name="certificate">The certificate; null if the other side has none.</param>
    /// <param name="expected">The node it must name; none for any name.</param>
    internal string? ErrorOf(X509Certificate2? certificate, NodeId expected)
    {
        if (certificate is null)
            return "the other side has none; give it one signed by this cluster's authority";
        using var chain = new X509Chain();
        chain.ChainPolicy.TrustMode = X509ChainTrustMode.CustomRootTrust;
        chain.ChainPolicy.CustomTrustStore.Add(_authority);
        chain.ChainPolicy.RevocationMode = X509RevocationMode.NoCheck;
        chain.ChainPolicy.DisableCertificateDownloads = true;
        chain.ChainPolicy.VerificationTime = _time.GetUtcNow().LocalDateTime;
        if (!chain.Build(certificate))
        {
            X509ChainStatusFlags flags = chain.ChainStatus.Aggregate(X509ChainStatusFlags.NoError, (all, s) => all | s.Status);
            if (flags.HasFlag(X509ChainStatusFlags.NotTimeValid))
                return $"it ({certificate.Subject}) is valid from {certificate.NotBefore.ToUniversalTime():u} "
                    + $"to {certificate.NotAfter.ToUniversalTime():u}; make a new one, or set the clock";
            return (flags
                & (X509ChainStatusFlags.UntrustedRoot | X509ChainStatusFlags.PartialChain | X509ChainStatusFlags.NotSignatureValid))
                != X509ChainStatusFlags.NoError
                ? $"it ({certificate.Subject}) is signed by {certificate.Issuer}, "
                    + $"and not by this cluster's authority ({_authority.Subject}); sign it with that one"
                : $"it ({certificate.Subject}) is not valid: {flags}; make a new one";
        }
        return expected.IsNone || certificate.MatchesHostname(expected.ToString(), allowWildcards: false)
            ? null
            : $"it names {certificate.Subject} where {expected} is expected; use that node's own";
    }

    /// <summary>Whether a certificate is valid and names one of these nodes, and not just a client.</summary>
    internal bool IsOfNode(X509Certificate2 certificate, IEnumerable<NodeId> nodes) => ErrorOf(certificate, NodeId.None) is null
        && nodes.Any(n => certificate.MatchesHostname(n.ToString(), allowWildcards: false));

    private static string Innermost(Exception failure) => failure.GetBaseException().Message;

    private static X509Certificate2 Read(Func<X509Certificate2> read, string what, string expected)
    {
        try
        {
            return read();
        }
        catch (Exception failure)
            when (failure is CryptographicException or IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new CertificateException(
                $"Cannot use {what}: {failure.Message.TrimEnd('.')}. Expected {expected} in PEM form; "
                + "docs/reference/security.md shows how to make them.",
                failure);
        }
    }
}
