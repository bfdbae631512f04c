using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Aurigraph.Calibration.Clocks;

namespace Aurigraph.Calibration.Probes;

/// <summary>Two TCP connections within this machine, one with TLS. One thread sends a message at one end and receives it at the other.
/// What the second connection takes beyond the first is the cost of TLS.</summary>
internal sealed class TlsExchange : IDisposable
{
    private const string Name = "localhost";
    private const int Short = 256;
    private const int Long = 32 * 1024;
    private const long SliceNs = 3_000_000;

    private readonly (Stream Client, Stream Server) _plain = Connect();
    private readonly (Stream Client, Stream Server) _secure = Secure(Connect());
    private readonly byte[] _message = SampleTransaction.Bytes(0, Long);
    private readonly byte[] _received = new byte[Long];

    /// <summary>Measures what TLS adds at one end, in nanoseconds: to a request with its reply, and to each byte.</summary>
    public (double PerRequestNs, double PerByteNs) Sample()
    {
        (double shortNs, double longNs) = (AddedNs(Short), AddedNs(Long));
        double perByteNs = Math.Max(0, (longNs - shortNs) / (Long - Short));
        return (2 * Math.Max(0, shortNs - (Short * perByteNs)), perByteNs);
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        foreach (Stream end in (Stream[])[_plain.Client, _plain.Server, _secure.Client, _secure.Server])
            end.Dispose();
    }

    private static (Stream Client, Stream Server) Connect()
    {
        (Socket sender, Socket receiver) = LoopbackExchange.Connect();
        return (new NetworkStream(sender, ownsSocket: true), new NetworkStream(receiver, ownsSocket: true));
    }

    private static (Stream Client, Stream Server) Secure((Stream Client, Stream Server) plain)
    {
        using X509Certificate2 certificate = SelfSigned();
        SslStream server = new(plain.Server);
        SslStream client = new(plain.Client, leaveInnerStreamOpen: false, (_, shown, _, _) => certificate.Equals(shown));
        // Each end waits for the other. An asynchronous handshake would make the sockets non-blocking, which changes their cost.
        var accepted = Task.Run(() => server.AuthenticateAsServer(certificate));
        client.AuthenticateAsClient(Name);
        accepted.GetAwaiter().GetResult();
        return (client, server);
    }

    /// <summary>The key goes through PKCS #12, because only Linux can use one that exists in memory alone.</summary>
    private static X509Certificate2 SelfSigned()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using X509Certificate2 made = new CertificateRequest($"CN={Name}", key, HashAlgorithmName.SHA256)
            .CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(1));
        return X509CertificateLoader.LoadPkcs12(made.Export(X509ContentType.Pkcs12), null);
    }

    /// <summary>What TLS adds to a message at one end: half of what it adds at both.</summary>
    private double AddedNs(int bytes) => (TimeNs(_secure, bytes) - TimeNs(_plain, bytes)) / 2;

    private double TimeNs((Stream Client, Stream Server) ends, int bytes) => RepeatedTiming.ProcessorTime(() =>
    {
        ends.Client.Write(_message, 0, bytes);
        ends.Server.ReadExactly(_received, 0, bytes);
    }, SliceNs);
}
