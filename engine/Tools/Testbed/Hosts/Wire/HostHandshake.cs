using System.Buffers.Binary;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Aurigraph.Live.Membership;
using Aurigraph.Testbed.Workers;

namespace Aurigraph.Testbed.Hosts.Wire;

/// <summary>Opens a <see cref="HostLink"/>. The coordinator speaks first, which that of simulations never does, so a worker can serve
/// both at one address. Then come mutual TLS, if there are credentials, and short texts: the worker's build and host, and the
/// coordinator's refusal or an empty text. This much is the same in all releases, so that they can name each other.</summary>
internal static class HostHandshake
{
    /// <summary>Time for all of it.</summary>
    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(15);

    private const int TextMax = 4_096;
    private const string Secure = "aurigraph hosts+";
    private const string Plain = "aurigraph hosts-";

    private static readonly TimeSpan BannerTimeout = TimeSpan.FromSeconds(2);

    /// <summary>Greets a worker, and starts TLS if there are credentials.</summary>
    /// <exception cref="AuthenticationException">It does not have the same credentials.</exception>
    /// <exception cref="IOException">It hung up.</exception>
    public static async Task<Stream> AcceptAsync(Socket socket, MembershipSecurity? security, CancellationToken cancellation)
    {
        var plain = new NetworkStream(socket, ownsSocket: true);
        await plain.WriteAsync(Encoding.ASCII.GetBytes(security is null ? Plain : Secure), cancellation).ConfigureAwait(false);
        if (security is null)
            return plain;
        var tls = new SslStream(plain, leaveInnerStreamOpen: false, Validator(security));
        await tls.AuthenticateAsServerAsync(
            new SslServerAuthenticationOptions
            {
                ServerCertificateContext = Context(security), ClientCertificateRequired = true, AllowTlsResume = false,
            },
            cancellation).ConfigureAwait(false);
        return tls;
    }

    /// <summary>Waits for the greeting of a coordinator of live runs, and starts TLS if there are credentials.</summary>
    /// <returns>Null if the other side does not greet.</returns>
    /// <exception cref="ClusterException">The two sides do not have the same credentials.</exception>
    /// <exception cref="IOException">It hung up.</exception>
    public static async Task<Stream?> ConnectAsync(Socket socket, MembershipSecurity? security, CancellationToken cancellation)
    {
        var plain = new NetworkStream(socket, ownsSocket: true);
        string? banner = await BannerAsync(plain, cancellation).ConfigureAwait(false);
        if (banner is not (Secure or Plain))
            return null;
        string coordinator = $"The coordinator at {socket.RemoteEndPoint}";
        if (banner == Secure != security is not null)
            throw new ClusterException(security is null
                ? $"{coordinator} needs a secret or certificates. Give this worker the same --secret, or its --certificate."
                : $"{coordinator} has no secret or certificates, but this worker has. Give both the same --secret.");
        if (security is null)
            return plain;
        var tls = new SslStream(plain, leaveInnerStreamOpen: false, Validator(security));
        try
        {
            await tls.AuthenticateAsClientAsync(
                new SslClientAuthenticationOptions
                {
                    TargetHost = "coordinator", ClientCertificateContext = Context(security), AllowTlsResume = false,
                },
                cancellation).ConfigureAwait(false);
            return tls;
        }
        catch (AuthenticationException failure)
        {
            await tls.DisposeAsync().ConfigureAwait(false);
            throw new ClusterException(
                $"{coordinator} has another secret, or a certificate of another authority. Give both the same --secret file.", failure);
        }
    }

    /// <summary>Writes a text; a long one is cut.</summary>
    public static async Task WriteAsync(Stream stream, string text, CancellationToken cancellation)
    {
        byte[] bytes = [0, 0, .. Encoding.UTF8.GetBytes(text).Take(TextMax)];
        BinaryPrimitives.WriteUInt16LittleEndian(bytes, (ushort)(bytes.Length - sizeof(ushort)));
        await stream.WriteAsync(bytes, cancellation).ConfigureAwait(false);
    }

    /// <summary>Reads a text.</summary>
    /// <exception cref="IOException">The other side hung up, or speaks something else.</exception>
    public static async Task<string> ReadAsync(Stream stream, CancellationToken cancellation)
    {
        byte[] head = new byte[sizeof(ushort)];
        await stream.ReadExactlyAsync(head, cancellation).ConfigureAwait(false);
        int length = BinaryPrimitives.ReadUInt16LittleEndian(head);
        byte[] text = length <= TextMax ? new byte[length] : throw new IOException("The other side speaks another protocol.");
        await stream.ReadExactlyAsync(text, cancellation).ConfigureAwait(false);
        return Encoding.UTF8.GetString(text);
    }

    private static async Task<string?> BannerAsync(Stream stream, CancellationToken cancellation)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        limit.CancelAfter(BannerTimeout);
        byte[] banner = new byte[Secure.Length];
        try
        {
            await stream.ReadExactlyAsync(banner, limit.Token).ConfigureAwait(false);
            return Encoding.ASCII.GetString(banner);
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            return null;
        }
    }

    private static SslStreamCertificateContext Context(MembershipSecurity security) =>
        SslStreamCertificateContext.Create(security.Own, null, offline: true);

    private static RemoteCertificateValidationCallback Validator(MembershipSecurity security) =>
        (_, shown, _, _) => shown is X509Certificate2 certificate && security.IsAccepted(certificate);
}
