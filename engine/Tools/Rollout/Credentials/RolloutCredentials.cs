using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Aurigraph.Experiment;
using Aurigraph.Live.Network;
using Aurigraph.Rollout.Addresses;
using Aurigraph.Rollout.Hosts;
using Aurigraph.Rollout.Replacing;
using Aurigraph.Rollout.Services;
using Aurigraph.Units;

namespace Aurigraph.Rollout.Credentials;

/// <summary>The token, the certificates and the secret of the accounts of a rollout. Each is a copy of what the scenario names; or else
/// that of an earlier rollout, whose nodes may still run; or else new, if the network is closed or the user asks for it. A copy of a token
/// or certificate has another path, so that no later rollout takes it for its own.</summary>
public sealed class RolloutCredentials
{
    /// <summary>Path of the key of a generated authority. No host and no container gets it.</summary>
    internal const string AuthorityKeyPath = "authority.key";

    /// <summary>What the path of a key adds to that of its certificate. HAProxy looks for it there.</summary>
    internal const string KeyEnding = ".key";

    private const string TokenPath = "token";
    private const string Copied = "own-";
    private const int TokenLengthMin = 16;
    private const int TokenLengthMax = 999;
    private const long FileBytesMax = 1_000_000;
    private const string Restore = "Restore the file, or delete it to get a new one.";
    private const string NameOwn = "The rollout copies it, so name a file on this machine.";

    private static readonly CertificateFiles Generated = new("nodes.pem", "nodes.pem" + KeyEnding, "authority.pem");

    private static readonly string NewAuthority = $"Restore the files, or delete {Generated.Authority}, {AuthorityKeyPath} and each "
        + $"{Generated.Certificate} and add --secure. Then all nodes must stop, and start with their new certificates.";

    private readonly string? _folder;
    private readonly Dictionary<string, string> _shared = new(StringComparer.Ordinal);
    private readonly Dictionary<string, (string Certificate, string Key)> _pairs = new(StringComparer.Ordinal);
    private readonly ClientAccess? _access;
    private string? _token;
    private string? _accountSecret;
    private CertificateFiles? _certificates;

    private RolloutCredentials(string? folder, ClientAccess? access) => (_folder, _access) = (folder, access);

    /// <summary>The authority that the rollout issues certificates with; null if it issues none.</summary>
    internal ClusterAuthority? Authority { get; private set; }

    /// <summary>The files of <see cref="Authority"/>, which later rollouts need.</summary>
    internal IEnumerable<RolloutFile> AuthorityFiles =>
        new[] { (Path: Generated.Authority, Text: Authority?.Certificate), (Path: AuthorityKeyPath, Text: Authority?.Key) }
            .Where(file => file.Text is not null).Select(file => new RolloutFile(file.Path, file.Text + "\n", IsSecret: true));

    /// <summary>Finds or makes the credentials.</summary>
    /// <param name="experiment">The experiment to roll out.</param>
    /// <param name="folder">The folder of the rollout; it need not exist.</param>
    /// <param name="generate">Whether to make a token and certificates even if the network is not closed.</param>
    /// <param name="now">The time from which new certificates are valid.</param>
    /// <exception cref="RolloutException">A file cannot be read, or nodes would refuse it.</exception>
    public static RolloutCredentials Of(ExperimentDefinition experiment, string folder, bool generate, DateTimeOffset now)
    {
        ArgumentNullException.ThrowIfNull(experiment);
        var earlier = EarlierRollout.Of(experiment, folder);
        LiveSettings live = experiment.Live with { Access = earlier.AccessFor(experiment) };
        RolloutCredentials made = new(folder, live.Access);
        // A new token would lock out all clients of a closed network.
        bool hasLostToken = !generate && live.NeedsCredentials && earlier.Value("live", "token") == TokenPath;
        generate |= live.NeedsCredentials;
        if (made.Own(live.Token, TokenPath) is { } token)
            made.SetToken(Copied + TokenPath, ReadToken(token, "live.token", NameOwn));
        else if (made.Earlier(TokenPath) is { } kept)
            made.SetToken(TokenPath, ReadToken(kept, "the token of the earlier rollout", Restore));
        else if (hasLostToken)
            throw new RolloutException($"{Path.Combine(folder, TokenPath)} is missing. Restore it; every host with nodes has a copy. "
                + "Or add --secure to draw a new token, which all clients will need.");
        else if (generate)
            made.SetToken(TokenPath, ServicePasswords.Draw());
        if (live.Certificates is { } files && made.Own(files.Certificate, Generated.Certificate) is { } certificate)
            made.Copy(new(certificate, Found(files.PrivateKey, folder), Found(files.Authority, folder)), experiment.Deployment.AllNodes);
        else if (generate || (made.Earlier(Generated.Authority) ?? made.Earlier(AuthorityKeyPath)) is not null)
            made.Generate(experiment, now);
        made._accountSecret = AccountSecretFile.Of(live, folder, earlier);
        made.VerifyServers(experiment, now);
        return made;
    }

    /// <summary>Stand-ins for what the scenario names or needs, for files that nobody starts.</summary>
    internal static RolloutCredentials MadeUp(ExperimentDefinition experiment)
    {
        LiveSettings live = experiment.Live;
        DateTimeOffset now = TimeProvider.System.GetUtcNow();
        RolloutCredentials made = new(folder: null, live.Access)
        {
            _accountSecret = live.AccountSecret is not null || live.NeedsCredentials ? ClusterSecret.Draw() : null,
        };
        if (live.Token is not null || live.NeedsCredentials)
            made.SetToken(TokenPath, ServicePasswords.Draw());
        if (live.Certificates is not null || ClientTls.IsUsed(experiment))
            made.Generate(experiment, now);
        made.VerifyServers(experiment, now);
        return made;
    }

    /// <summary>Where a file is that a scenario names. The scenario of a rollout names files within that rollout, wherever the command
    /// runs.</summary>
    internal static string Found(string path, string folder) =>
        !File.Exists(path) && Path.Combine(folder, path) is var within && File.Exists(within) ? within : path;

    /// <summary>The experiment as it is rolled out: its credentials are paths within the rollout.</summary>
    public ExperimentDefinition AppliedTo(ExperimentDefinition experiment)
    {
        ArgumentNullException.ThrowIfNull(experiment);
        return experiment with
        {
            Live = experiment.Live with
            {
                Access = _access,
                Token = _token,
                Certificates = _certificates,
                AccountSecret = _accountSecret is null ? null : AccountSecretFile.Path,
                Services = experiment.Live.Services.Under(_access),
            },
        };
    }

    /// <summary>The contents of the files of a folder by their names, and the passwords.</summary>
    /// <param name="folder">The folder of a host; empty for the rollout itself.</param>
    /// <param name="passwords">The passwords by the name of their server.</param>
    internal IReadOnlyDictionary<string, string> In(string folder, IReadOnlyDictionary<string, string> passwords)
    {
        var contents = passwords.Concat(_shared).ToDictionary(StringComparer.Ordinal);
        if (_accountSecret is not null)
            contents[AccountSecretFile.Path] = _accountSecret;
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

    /// <summary>The user's file that a key names; null if it names none, or the one that the earlier rollout generated.</summary>
    private string? Own(string? stated, string generated) => stated is not null && Found(stated, _folder!) is var path
        && (stated != generated || Path.GetFullPath(path) != Path.GetFullPath(Path.Combine(_folder!, generated))) ? path : null;

    private void Generate(ExperimentDefinition experiment, DateTimeOffset now)
    {
        (_certificates, _shared[Generated.Authority]) = (Generated, FindAuthority(now).Certificate);
        IReadOnlyList<HostPlan> hosts = HostPlan.Of(experiment, AddressPlan.Of(experiment.Deployment), new ServicePlan(experiment));
        _pairs[""] = PairOf(Generated.Certificate, experiment.Deployment.AllNodes.Select(n => n.ToString()), now);
        foreach (HostPlan host in hosts.Where(h => h.NeedsGuards))
            _pairs[host.Folder] = PairOf(Path.Combine(host.Folder, Generated.Certificate), NamesOf(host), now);
    }

    /// <summary>Issues the certificates of the servers that the rollout starts, and copies the authorities of the user's own.</summary>
    private void VerifyServers(ExperimentDefinition experiment, DateTimeOffset now)
    {
        ServicePlan servers = new(AppliedTo(experiment));
        foreach (StartedService service in servers.Started)
        {
            if (servers.CertificateOf(service) is not [CredentialFile certificate, CredentialFile key])
                continue;
            string? address = experiment.Deployment.Hosts.First(h => h.Id == service.Host).Address;
            (_shared[certificate.Name], _shared[key.Name]) = PairOf(certificate.Path, [service.Name, address ?? service.Name], now);
        }
        foreach (AuthorityFile file in servers.Authorities)
        {
            _shared[file.Name] = file.Source is { } own && _folder is not null
                ? CertificatesIn(Found(own, _folder), file.Key) : FindAuthority(now).Certificate;
        }
    }

    private ClusterAuthority FindAuthority(DateTimeOffset now)
    {
        string? known = Kept(Generated.Authority), key = Kept(AuthorityKeyPath);
        if (known is null && key is not null)
            throw new RolloutException($"{_folder} has {AuthorityKeyPath} but no {Generated.Authority}. {NewAuthority}");
        return Authority ??= known is null ? ClusterAuthority.Create(now) : new(known, key);
    }

    /// <summary>A gateway passes gRPC on as it comes, so its clients see a node's certificate, and expect the gateway's name.</summary>
    private static IEnumerable<string> NamesOf(HostPlan host)
    {
        ExperimentDefinition experiment = AddressPlan.WithClientPorts(host.Experiment);
        bool isBehindGateways = experiment.Live.Services.GrpcPort is not null
            && host.Containers.Any(c => c.Container.Role == experiment.Workload.SubmitTo);
        return host.Containers.SelectMany(c => c.Nodes).Select(n => n.Node.ToString()).Append(host.Address)
            .Concat(isBehindGateways ? host.Gateways.Select(g => g.Address) : []);
    }

    private (string Certificate, string Key) PairOf(string path, IEnumerable<string> own, DateTimeOffset now)
    {
        // Clients of the gateway and of published ports expect a name of loopback.
        string[] names = [.. own, "localhost", HostFiles.Loopback];
        ClusterAuthority authority = FindAuthority(now);
        string? certificate = Kept(path), key = certificate is null ? null : Kept(path + KeyEnding);
        try
        {
            if (certificate is not null && key is not null && authority.Keeps(certificate, key, names, now))
                return (certificate, key);
            if (authority.Key is null)
                throw new RolloutException($"{path} must be issued again, because its names have changed or it ends soon. "
                    + $"Put {AuthorityKeyPath} back into {_folder}.");
            key ??= ClusterAuthority.DrawKey();
            return (authority.Issue(key, names, now), key);
        }
        catch (Exception failure) when (failure is CryptographicException or ArgumentException)
        {
            throw new RolloutException($"Cannot use the certificates in {_folder}: {failure.Message} {NewAuthority}");
        }
    }

    /// <summary>The full path of a file of the earlier rollout; null if there is none.</summary>
    private string? Earlier(string path) =>
        _folder is not null && Path.Combine(_folder, path) is var full && File.Exists(full) ? full : null;

    private string? Kept(string path) => Earlier(path) is { } full ? Read(full, "a file of the earlier rollout", Restore) : null;

    /// <summary>The file may also hold a private key, which must not travel with them.</summary>
    private static string CertificatesIn(string path, string place)
    {
        X509Certificate2Collection found = [];
        try
        {
            found.ImportFromPem(Read(path, place, NameOwn));
        }
        catch (CryptographicException failure)
        {
            throw new RolloutException($"{place}: cannot use {path}: {failure.Message} {NameOwn}");
        }
        return found.Count > 0 ? found.ExportCertificatePems()
            : throw new RolloutException($"{place}: {path} holds no certificate in PEM form. {NameOwn}");
    }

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
