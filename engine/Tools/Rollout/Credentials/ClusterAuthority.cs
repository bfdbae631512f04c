using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Aurigraph.Rollout.Credentials;

/// <summary>The certificate authority of a rollout. Certificates and keys are texts in PEM form, and keys are ECDSA with P-256.</summary>
/// <param name="Certificate">Its certificate.</param>
/// <param name="Key">Its private key; null if the user has taken it away.</param>
internal sealed record ClusterAuthority(string Certificate, string? Key)
{
    /// <summary>Days for which the certificate of nodes is valid: the most that the TLS of macOS accepts.</summary>
    public const int LifetimeDays = 825;

    /// <summary>A certificate with fewer days left is issued again.</summary>
    public const int RenewalDays = 90;

    private const int AuthorityYears = 20;
    private const string ServerUsage = "1.3.6.1.5.5.7.3.1";
    private const string ClientUsage = "1.3.6.1.5.5.7.3.2";

    /// <summary>A new authority.</summary>
    public static ClusterAuthority Create(DateTimeOffset now)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=Authority of an Aurigraph rollout", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(X509BasicConstraintsExtension.CreateForCertificateAuthority(pathLengthConstraint: 0));
        request.CertificateExtensions.Add(new X509KeyUsageExtension(X509KeyUsageFlags.KeyCertSign, critical: true));
        request.CertificateExtensions.Add(new X509SubjectKeyIdentifierExtension(request.PublicKey, critical: false));
        using X509Certificate2 made = request.CreateSelfSigned(StartFor(now), now.AddYears(AuthorityYears));
        return new(made.ExportCertificatePem(), key.ExportPkcs8PrivateKeyPem());
    }

    /// <summary>A new private key.</summary>
    public static string DrawKey()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        return key.ExportPkcs8PrivateKeyPem();
    }

    /// <summary>Whether a certificate is of this authority, has exactly these names, and is not about to end.</summary>
    /// <exception cref="CryptographicException">A text is not what it should be, or the key is not that of the certificate.</exception>
    public bool Keeps(string certificate, string key, IEnumerable<string> names, DateTimeOffset now)
    {
        using var authority = X509Certificate2.CreateFromPem(Certificate);
        using var issued = X509Certificate2.CreateFromPem(certificate, key);
        return issued.NotAfter.ToUniversalTime() > now.UtcDateTime.AddDays(RenewalDays) && Identity(authority, names)
            .All(wanted => issued.Extensions[wanted.Oid!.Value!] is { } own && own.RawData.AsSpan().SequenceEqual(wanted.RawData));
    }

    /// <summary>Issues a certificate for both sides of a connection. It needs <see cref="Key"/>.</summary>
    /// <param name="key">The private key of its owner.</param>
    /// <param name="names">DNS names and IP addresses.</param>
    /// <param name="now">The time.</param>
    /// <exception cref="CryptographicException">A key or the authority's certificate cannot be used.</exception>
    /// <exception cref="ArgumentException">A text is not in PEM form, or the authority ends too soon.</exception>
    public string Issue(string key, IEnumerable<string> names, DateTimeOffset now)
    {
        using var authority = X509Certificate2.CreateFromPem(Certificate, Key);
        using var own = ECDsa.Create();
        own.ImportFromPem(key);
        var request = new CertificateRequest("CN=Nodes of an Aurigraph rollout", own, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(X509BasicConstraintsExtension.CreateForEndEntity());
        request.CertificateExtensions.Add(new X509KeyUsageExtension(X509KeyUsageFlags.DigitalSignature, critical: true));
        request.CertificateExtensions.Add(new X509EnhancedKeyUsageExtension([new Oid(ServerUsage), new Oid(ClientUsage)], critical: false));
        foreach (X509Extension extension in Identity(authority, names))
            request.CertificateExtensions.Add(extension);
        DateTimeOffset start = StartFor(now);
        using X509Certificate2 made = request.Create(authority, start, start.AddDays(LifetimeDays), RandomNumberGenerator.GetBytes(16));
        return made.ExportCertificatePem();
    }

    /// <summary>The clock of another host may be behind.</summary>
    private static DateTimeOffset StartFor(DateTimeOffset now) => now.AddDays(-1);

    private static X509Extension[] Identity(X509Certificate2 authority, IEnumerable<string> names)
    {
        SubjectAlternativeNameBuilder all = new();
        foreach (string name in names.Distinct(StringComparer.OrdinalIgnoreCase))
        {
            if (IPAddress.TryParse(name, out IPAddress? address))
                all.AddIpAddress(address);
            else
                all.AddDnsName(name);
        }
        return
        [
            all.Build(),
            X509AuthorityKeyIdentifierExtension.CreateFromCertificate(authority, includeKeyIdentifier: true, includeIssuerAndSerial: false),
        ];
    }
}
