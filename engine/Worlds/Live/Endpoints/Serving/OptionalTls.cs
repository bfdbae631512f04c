using System.Buffers;
using System.IO.Pipelines;
using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Aurigraph.Live.Endpoints.Connections;
using Aurigraph.Live.Network;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace Aurigraph.Live.Endpoints.Serving;

/// <summary>Speaks TLS with the clients that begin with it. The same port stays open to health checks, Prometheus and other nodes, which
/// send plain text. Kestrel's own TLS takes a whole port, and needs the service container that nodes do without.</summary>
/// <param name="certificate">The node's certificate, with its key.</param>
/// <param name="isGrpc">Whether the port speaks HTTP/2.</param>
/// <param name="context">Has the time limit, and counts failed handshakes.</param>
internal sealed class OptionalTls(X509Certificate2 certificate, bool isGrpc, EndpointContext context)
{
    private readonly SslServerAuthenticationOptions _options = new()
    {
        ServerCertificateContext = SslStreamCertificateContext.Create(certificate, additionalCertificates: null, offline: true),
        ApplicationProtocols = [isGrpc ? SslApplicationProtocol.Http2 : SslApplicationProtocol.Http11],
    };

    /// <summary>Whether a request came over TLS.</summary>
    public static bool Protects(HttpContext http) => http.Features.Get<Decrypted>() is not null;

    /// <summary>Connection middleware.</summary>
    public ConnectionDelegate Before(ConnectionDelegate next) => async connection =>
    {
        IDuplexPipe plain = connection.Transport;
        await using SslStream tls = new(new DuplexStream(plain));
        using (CancellationTokenSource patience = new(context.Settings.KeepAliveTimeout, context.Settings.Clock))
        {
            await using CancellationTokenRegistration onStop = context.Closing.Register(patience.Cancel);
            try
            {
                if (await BeginsHandshakeAsync(plain.Input, patience.Token).ConfigureAwait(false))
                {
                    connection.Features.GetRequiredFeature<GatedConnection>().Add(ConnectionCosts.TlsBytes);
                    await tls.AuthenticateAsServerAsync(_options, patience.Token).ConfigureAwait(false);
                }
            }
            catch (Exception failure) when (failure is AuthenticationException or IOException or OperationCanceledException)
            {
                context.Refusals.Add(failure is AuthenticationException ? RefusalKind.Garbage : RefusalKind.Silence);
                return;
            }
        }
        if (tls.IsAuthenticated)
        {
            // After a reset, these pipes may never give their buffers back, so they get none of the port's few large ones.
            CountedBuffers buffers = new(MemoryPool<byte>.Shared, connection.Features.GetRequiredFeature<GatedConnection>().Add);
            Decrypted decrypted = new(
                PipeReader.Create(tls, new StreamPipeReaderOptions(buffers, leaveOpen: true)),
                PipeWriter.Create(tls, new StreamPipeWriterOptions(buffers, leaveOpen: true)));
            connection.Features.Set(decrypted);
            connection.Transport = decrypted;
        }
        await next(connection).ConfigureAwait(false);
    };

    private static async Task<bool> BeginsHandshakeAsync(PipeReader input, CancellationToken cancellation)
    {
        ReadResult read = await input.ReadAsync(cancellation).ConfigureAwait(false);
        bool begins = read.Buffer.FirstSpan is [NetworkSecurity.HandshakeRecord, ..];
        input.AdvanceTo(read.Buffer.Start);
        return begins;
    }

    private sealed record Decrypted(PipeReader Input, PipeWriter Output) : IDuplexPipe;
}
