using Aurigraph.Experiment;
using Aurigraph.Live.Network;
using Aurigraph.Units;

namespace Aurigraph.Live.Nodes;

/// <summary>What a node proves its membership of the cluster with, and demands of others.</summary>
internal sealed class NodeCredentials : IDisposable
{
    private const long TokenBytesMax = 1_000;
    private const int TokenLengthMin = 16;

    private NodeCredentials(NetworkSecurity? certificates, ClusterSecret secret, string? token) =>
        (Certificates, Secret, Token) = (certificates, secret, token);

    /// <summary>Certificates for mutual TLS; null for unencrypted connections.</summary>
    public NetworkSecurity? Certificates { get; }

    /// <summary>The secret of the cluster.</summary>
    public ClusterSecret Secret { get; }

    /// <summary>Token that clients need; null if none is needed.</summary>
    public string? Token { get; }

    /// <summary>Reads the files that the scenario names.</summary>
    /// <exception cref="CertificateException">The certificates cannot be used.</exception>
    /// <exception cref="ClusterSecretException">The secret or token cannot be used, or anyone could join the cluster.</exception>
    public static NodeCredentials Load(LiveSettings live, NodeId self)
    {
        if (live.ExposureOf(self.ToString()) is { } exposure)
            throw new ClusterSecretException(exposure);
        NameHome();
        var secret = ClusterSecret.Load(live.Secret);
        string? token = live.Token is { } path ? TokenOf(path) : null;
        var certificates = NetworkSecurity.Of(live);
        certificates?.RequireOwn(self, live.Certificates!.Certificate);
        return new NodeCredentials(certificates, secret, token);
    }

    /// <inheritdoc/>
    public void Dispose() => Certificates?.Dispose();

    /// <summary>Reads the token from its file.</summary>
    /// <exception cref="ClusterSecretException">The file cannot be read, or holds no token.</exception>
    public static string TokenOf(string path)
    {
        string expected = $"expected one line of at least {TokenLengthMin} visible ASCII characters, such as the output of "
            + "`openssl rand -hex 32`.";
        try
        {
            string token = InputFile.ReadText(path, TokenBytesMax).Trim();
            return token.Length >= TokenLengthMin && token.All(c => c is > ' ' and <= '~')
                ? token
                : throw new ClusterSecretException($"{path} does not hold a token for HTTP clients: {expected}");
        }
        catch (FileTooLongException failure)
        {
            throw new ClusterSecretException($"{path} does not hold a token for HTTP clients: {failure.Message}; {expected}", failure);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new ClusterSecretException(
                $"Cannot read the token for HTTP clients: {failure.Message} Give all nodes the same file as `live.token`.", failure);
        }
    }

    /// <summary>To check a certificate, the runtime looks for lists in the user's home, and throws if there is none. The dynamic user of
    /// a systemd unit has none. A node needs no such list, so any folder serves.</summary>
    public static void NameHome()
    {
        if (OperatingSystem.IsWindows() || !string.IsNullOrEmpty(Environment.GetEnvironmentVariable("HOME")))
            return;
        string known = Environment.GetFolderPath(Environment.SpecialFolder.UserProfile, Environment.SpecialFolderOption.DoNotVerify);
        Environment.SetEnvironmentVariable("HOME", known.Length > 0 ? known : "/");
    }
}
