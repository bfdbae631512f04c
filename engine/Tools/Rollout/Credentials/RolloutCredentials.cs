using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Aurigraph.Experiment;
using Aurigraph.Live.Network;
using Aurigraph.Rollout.Addresses;
using Aurigraph.Rollout.Hosts;
using Aurigraph.Rollout.Services;
using Aurigraph.Units;

namespace Aurigraph.Rollout.Credentials;

/// <summary>The token and the certificates of a rollout. Each is a copy of what the scenario names; or else that of an earlier rollout,
/// whose nodes may still run; or else new, if the user asks for it. A copy has another path, so that no later rollout takes it for its
/// own.</summary>
public sealed class RolloutCredentials
{
    /// <summary>Path of the key of a generated authority. No host and no container gets it.</summary>
    internal const string AuthorityKeyPath = "authority.key";

    private const string TokenPath = "token";
    private const string Copied = "own-";
    private const int TokenLengthMin = 16;
    private const int TokenLengthMax = 999;
    private const long FileBytesMax = 1_000_000;
    private const string Restore = "Restore the file, or delete it to get a new one.";

    // HAProxy looks for the key of a certificate under this name.
    private static readonly CertificateFiles Generated = new("nodes.pem", "nodes.pem.key", "authority.pem");

    private readonly string? _folder;
    private readonly Dictionary<string, string> _shared = new(StringComparer.Ordinal);
    private readonly Dictionary<string, (string Certificate, string Key)> _pairs = new(StringComparer.Ordinal);
    private string? _token;
    private CertificateFiles? _certificates;

    private RolloutCredentials(string? folder) => _folder = folder;

    /// <summary>The key of the authority; null unless the rollout has it.</summary>
    internal string? AuthorityKey { get; private set; }

    /// <summary>Finds or makes the credentials.</summary>
    /// <param name="experiment">The experiment to roll out.</param>
    /// <param name="folder">The folder of the rollout; it need not exist.</param>
    /// <param name="generate">Whether to make what neither the scenario nor the folder has.</param>
    /// <param name="now">The time from which new certificates are valid.</param>
    /// <exception cref="RolloutException">A file cannot be read, or nodes would refuse it.</exception>
    public static RolloutCredentials Of(ExperimentDefinition experiment, string folder, bool generate, DateTimeOffset now)
    {
        ArgumentNullException.ThrowIfNull(experiment);
        RolloutCredentials made = new(folder);
        if (experiment.Live.Token is { } token)
            made.SetToken(Copied + TokenPath, ReadToken(token, "live.token", "The rollout copies it, so name a file on this machine."));
        else if (made.Earlier(TokenPath) is { } earlier)
            made.SetToken(TokenPath, ReadToken(earlier, "the token of the earlier rollout", Restore));
        else if (generate)
            made.SetToken(TokenPath, ServicePasswords.Draw());
        if (experiment.Live.Certificates is { } files)
            made.Copy(files, experiment.Deployment.AllNodes);
        else if (generate || (made.Earlier(Generated.Authority) ?? made.Earlier(AuthorityKeyPath)) is not null)
            made.Generate(experiment, now);
        return made;
    }

    /// <summary>Stand-ins for what the scenario names or needs, for files that nobody starts.</summary>
    internal static RolloutCredentials MadeUp(ExperimentDefinition experiment)
    {
        RolloutCredentials made = new(folder: null);
        if (experiment.Live.Token is not null)
            made.SetToken(TokenPath, ServicePasswords.Draw());
        if (experiment.Live.Certificates is not null || experiment.Workload.UsesTls)
            made.Generate(experiment, TimeProvider.System.GetUtcNow());
        return made;
    }

    /// <summary>Whether a line of a rollout's scenario names a token or certificates that the rollout has generated.</summary>
    internal static bool NamesGenerated(string line) => line == $"  token: {TokenPath}"
        || line.StartsWith($"  certificates: {{certificate: {Generated.Certificate},", StringComparison.Ordinal);

    /// <summary>The experiment as it is rolled out: its token and certificates are paths within the rollout.</summary>
    public ExperimentDefinition AppliedTo(ExperimentDefinition experiment)
    {
        ArgumentNullException.ThrowIfNull(experiment);
        return experiment with { Live = experiment.Live with { Token = _token, Certificates = _certificates } };
    }

    /// <summary>The contents of the files of a folder by their names, and the passwords.</summary>
    /// <param name="folder">The folder of a host; empty for the rollout itself.</param>
    /// <param name="passwords">The passwords by the name of their server.</param>
    internal IReadOnlyDictionary<string, string> In(string folder, IReadOnlyDictionary<string, string> passwords)
    {
        var contents = passwords.Concat(_shared).ToDictionary(StringComparer.Ordinal);
        if (_pairs.TryGetValue(folder, out (string Certificate, string Key) pair))
            (contents[Generated.Certificate], contents[Generated.PrivateKey]) = pair;
        return contents;
    }

    private void SetToken(string path, string token) => (_token, _shared[path]) = (path, token);

    private void Copy(CertificateFiles files, IEnumerable<NodeId> nodes)
    {
        const string Remedy = "The rollout copies these files for all nodes, so the certificate must name them all. "
            + "Or remove the key, and add --secure to generate certificates.";
        try
        {
            using var security = NetworkSecurity.Load(files.Certificate, files.PrivateKey, files.Authority);
            foreach (NodeId node in nodes)
                security.RequireOwn(node, files.Certificate);
        }
        catch (CertificateException refusal)
        {
            throw new RolloutException($"live.certificates: {refusal.Message} {Remedy}");
        }
        // These two files may also hold private keys, which must not travel with them.
        using var certificate = X509Certificate2.CreateFromPem(Read(files.Certificate, "live.certificates", Remedy));
        using X509Certificate2 authority = X509CertificateLoader.LoadCertificateFromFile(files.Authority);
        _certificates = new(Copied + Generated.Certificate, Copied + Generated.PrivateKey, Copied + Generated.Authority);
        _shared[_certificates.Certificate] = certificate.ExportCertificatePem();
        _shared[_certificates.PrivateKey] = Read(files.PrivateKey, "live.certificates", Remedy);
        _shared[_certificates.Authority] = authority.ExportCertificatePem();
    }

    private void Generate(ExperimentDefinition experiment, DateTimeOffset now)
    {
        string remedy = $"Restore the files, or delete {Generated.Authority}, {AuthorityKeyPath} and each {Generated.Certificate} "
            + "and add --secure. Then all nodes must stop, and start with their new certificates.";
        string? known = Kept(Generated.Authority), key = Kept(AuthorityKeyPath);
        if (known is null && key is not null)
            throw new RolloutException($"{_folder} has {AuthorityKeyPath} but no {Generated.Authority}. {remedy}");
        ClusterAuthority authority = known is null ? ClusterAuthority.Create(now) : new(known, key);
        (_certificates, _shared[Generated.Authority], AuthorityKey) = (Generated, authority.Certificate, authority.Key);
        IReadOnlyList<HostPlan> hosts = HostPlan.Of(experiment, AddressPlan.Of(experiment.Deployment), new ServicePlan(experiment));
        try
        {
            _pairs[""] = PairOf("", experiment.Deployment.AllNodes.Select(n => n.ToString()), authority, now);
            foreach (HostPlan host in hosts.Where(h => h.NeedsGuards))
                _pairs[host.Folder] = PairOf(host.Folder, NamesOf(host), authority, now);
        }
        catch (Exception failure) when (failure is CryptographicException or ArgumentException)
        {
            throw new RolloutException($"Cannot use the certificates in {_folder}: {failure.Message} {remedy}");
        }
    }

    /// <summary>A gateway passes gRPC on as it comes, so its clients see a node's certificate, and expect the gateway's name.</summary>
    private static IEnumerable<string> NamesOf(HostPlan host)
    {
        ExperimentDefinition experiment = AddressPlan.WithClientPorts(host.Experiment);
        bool isBehindGateways = experiment.Workload.UsesTls && experiment.Live.Services.GrpcPort is not null
            && host.Containers.Any(c => c.Container.Role == experiment.Workload.SubmitTo);
        return host.Containers.SelectMany(c => c.Nodes).Select(n => n.Node.ToString()).Append(host.Address)
            .Concat(isBehindGateways ? host.Gateways.Select(g => g.Address) : []);
    }

    private (string Certificate, string Key) PairOf(string folder, IEnumerable<string> own, ClusterAuthority authority, DateTimeOffset now)
    {
        // Clients of the gateway and of published ports expect a name of loopback.
        string[] names = [.. own, "localhost", HostFiles.Loopback];
        string path = Path.Combine(folder, Generated.Certificate);
        string? certificate = Kept(path), key = certificate is null ? null : Kept(Path.Combine(folder, Generated.PrivateKey));
        if (certificate is not null && key is not null && authority.Keeps(certificate, key, names, now))
            return (certificate, key);
        if (authority.Key is null)
            throw new RolloutException($"{path} must be issued again, because its nodes have changed or it ends soon. "
                + $"Put {AuthorityKeyPath} back into {_folder}.");
        key ??= ClusterAuthority.DrawKey();
        return (authority.Issue(key, names, now), key);
    }

    /// <summary>The full path of a file of the earlier rollout; null if there is none.</summary>
    private string? Earlier(string path) =>
        _folder is not null && Path.Combine(_folder, path) is var full && File.Exists(full) ? full : null;

    private string? Kept(string path) => Earlier(path) is { } full ? Read(full, "a file of the earlier rollout", Restore) : null;

    private static string ReadToken(string path, string place, string remedy)
    {
        string token = Read(path, place, remedy);
        return token.Length is >= TokenLengthMin and <= TokenLengthMax && token.All(c => c is > ' ' and <= '~') ? token
            : throw new RolloutException($"{place}: {path} does not hold a token: expected one line of {TokenLengthMin} to "
                + $"{TokenLengthMax} visible ASCII characters. {remedy}");
    }

    private static string Read(string path, string place, string remedy)
    {
        try
        {
            return InputFile.ReadText(path, FileBytesMax).ReplaceLineEndings("\n").Trim();
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new RolloutException($"{place}: cannot read it: {failure.Message} {remedy}");
        }
    }
}
