using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Aurigraph.Units;

namespace Aurigraph.Live.Network;

/// <summary>The secret that the nodes and drivers of a cluster share. Both sides of a connection prove that they know it, with HMAC-SHA256
/// over their fresh challenges (RFC 2104). The secret itself is never sent.
/// <para>It keeps strangers out. It does not tell members from each other, and it does not protect the data that follows: use certificates
/// where others can read or change the traffic.</para></summary>
public sealed class ClusterSecret
{
    /// <summary>Size of a secret, of a challenge and of a proof in bytes.</summary>
    internal const int Size = 32;

    /// <summary>Longest valid file: the digits and a line end.</summary>
    private const long FileBytesMax = 1_000;

    private const string Remedy =
        "Create it once with `openssl rand -hex 32`, and give all nodes and drivers the same file as `live.secret`.";

    private readonly byte[] _key;

    private ClusterSecret(byte[] key) => _key = key;

    /// <summary>No secret: everybody can prove it. Only for loopback, or with certificates.</summary>
    public static ClusterSecret None { get; } = new([]);

    /// <summary>Whether there is a secret.</summary>
    public bool IsSet => _key.Length > 0;

    /// <summary>Draws a secret, in the form in which files hold it: 64 hexadecimal digits.</summary>
    public static string Draw() => Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(Size));

    /// <summary>Writes a secret to a new file that only the current user can read.</summary>
    /// <param name="path">The file.</param>
    /// <param name="drawn">The secret; null to draw one.</param>
    /// <exception cref="IOException">The file exists, or cannot be written.</exception>
    /// <exception cref="UnauthorizedAccessException">Access to the folder is denied.</exception>
    public static void Create(string path, string? drawn = null)
    {
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows())
            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        using var file = new StreamWriter(path, Encoding.ASCII, options);
        file.Write((drawn ?? Draw()) + "\n");
    }

    /// <summary>Reads the secret of a file.</summary>
    /// <param name="path">The file; null for <see cref="None"/>.</param>
    /// <param name="remedy">What errors tell the user to do.</param>
    /// <param name="owner">Whose secret it is, for errors.</param>
    /// <exception cref="ClusterSecretException">The file cannot be read, or has other content.</exception>
    public static ClusterSecret Load(string? path, string remedy = Remedy, string owner = "the cluster")
    {
        if (path is null)
            return None;
        try
        {
            string text = InputFile.ReadText(path, FileBytesMax).Trim();
            if (text.Length == 2 * Size && text.All(char.IsAsciiHexDigit))
                return new ClusterSecret(Convert.FromHexString(text));
        }
        catch (FileTooLongException failure)
        {
            throw new ClusterSecretException($"{path} does not hold a secret: {failure.Message}. {remedy}", failure);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new ClusterSecretException($"Cannot read the secret of {owner}: {failure.Message} {remedy}", failure);
        }
        throw new ClusterSecretException($"{path} does not hold a secret: expected {2 * Size} hexadecimal digits. {remedy}");
    }

    /// <summary>Derives 32 bytes for a purpose: its HMAC-SHA256. They tell nothing of the secret, or of other purposes.</summary>
    internal byte[] Derive(string purpose) => HMACSHA256.HashData(_key, Encoding.UTF8.GetBytes(purpose));

    /// <summary>Proves knowledge of the secret.</summary>
    /// <param name="side">The side that proves it, so that no side can send the proof of the other one back.</param>
    /// <param name="messages">All messages of the handshake so far, with the challenges of both sides.</param>
    internal byte[] Prove(ProvingSide side, params ReadOnlySpan<byte[]> messages)
    {
        using var mac = IncrementalHash.CreateHMAC(HashAlgorithmName.SHA256, _key);
        mac.AppendData([(byte)side]);
        foreach (byte[] message in messages)
            mac.AppendData(SHA256.HashData(message));
        return mac.GetHashAndReset();
    }

    /// <summary>Checks a proof in constant time.</summary>
    internal bool IsProven(ReadOnlySpan<byte> proof, ProvingSide side, params ReadOnlySpan<byte[]> messages) =>
        CryptographicOperations.FixedTimeEquals(proof, Prove(side, messages));

    /// <summary>Makes a certificate for TLS that proves the secret: its name is the proof for its public key.</summary>
    internal X509Certificate2 CreateCertificate()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=unnamed", key, HashAlgorithmName.SHA256);
        string name = Convert.ToHexStringLower(Prove(ProvingSide.Certificate, request.PublicKey.EncodedKeyValue.RawData));
        request = new CertificateRequest($"CN={name}", key, HashAlgorithmName.SHA256);
        // Only the proof counts, so that clocks need not agree.
        X509Certificate2 made = request.CreateSelfSigned(DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch.AddYears(200));
        if (OperatingSystem.IsLinux())
            return made;
        // TLS of other systems cannot use a key that exists only in memory.
        using (made)
            return X509CertificateLoader.LoadPkcs12(made.Export(X509ContentType.Pkcs12), null);
    }

    /// <summary>Whether a certificate was made by someone who knows the secret.</summary>
    internal bool IsProvenBy(X509Certificate2 certificate)
    {
        string proof = Convert.ToHexStringLower(Prove(ProvingSide.Certificate, certificate.GetPublicKey()));
        return CryptographicOperations.FixedTimeEquals(
            Encoding.UTF8.GetBytes(certificate.GetNameInfo(X509NameType.SimpleName, forIssuer: false)), Encoding.UTF8.GetBytes(proof));
    }
}
