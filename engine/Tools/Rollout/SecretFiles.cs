using Aurigraph.Rollout.Credentials;
using Aurigraph.Rollout.Text;

namespace Aurigraph.Rollout;

/// <summary>The secret of the cluster, the token, certificates and passwords. Containers run as another user and cannot read files of the
/// owner, so Compose hands them these from its own file of variables.</summary>
public static class SecretFiles
{
    /// <summary>Path of the secret within the rollout, for drivers on this machine.</summary>
    public const string Path = "cluster.secret";

    /// <summary>Path where nodes find the secret in their container.</summary>
    private const string InContainer = CredentialFile.ContainerFolder + "/" + Name;

    /// <summary>Name of the secret in the Compose file.</summary>
    private const string Name = "cluster";

    /// <summary>Variable that Compose reads the secret from.</summary>
    private const string Variable = "AURIGRAPH_CLUSTER";

    /// <summary>File that Compose reads variables from.</summary>
    private const string VariablesPath = ".env";

    /// <summary>The files with the secret and with some other credentials.</summary>
    /// <param name="secret">The secret of the cluster.</param>
    /// <param name="files">The other credentials to write.</param>
    /// <param name="values">Their contents, by their names.</param>
    internal static IEnumerable<RolloutFile> Of(
        string secret, IReadOnlyList<CredentialFile> files, IReadOnlyDictionary<string, string> values) =>
    [
        new(Path, secret + "\n", IsSecret: true),
        .. files.Select(f => new RolloutFile(f.Path, values[f.Name] + "\n", IsSecret: true)),
        new(VariablesPath, $"{Variable}={secret}\n" + string.Concat(files.Select(f => $"{f.Variable}={Quoted(values[f.Name])}\n")),
            IsSecret: true),
    ];

    /// <summary>The section <c>secrets</c> of a Compose file: the variable that each comes from.</summary>
    internal static OrderedDictionary<string, Pairs> Sources(IEnumerable<CredentialFile> files) => new(files
        .Select(f => (f.Name, f.Variable)).Prepend((Name, Variable))
        .Select(secret => KeyValuePair.Create(secret.Name, new Pairs { ["environment"] = secret.Variable })));

    /// <summary>The secrets of a container with nodes.</summary>
    internal static Words Names(IEnumerable<CredentialFile> files) => [Name, .. files.Select(f => f.Name)];

    /// <summary>The options that tell the nodes of a container where their secrets are.</summary>
    internal static IEnumerable<string> Options(IEnumerable<CredentialFile> files) =>
        ["--set", $"live.secret={InContainer}", .. files.SelectMany(f => (string[])["--set", $"{f.Key}={f.InContainer}"])];

    /// <summary>A user's password or token may hold any character, and Compose would expand <c>$</c> in it. Keys have lines.</summary>
    private static string Quoted(string value) =>
        $"\"{string.Concat(value.Select(c => c switch { '\n' => "\\n", '\\' or '"' or '$' => $"\\{c}", _ => $"{c}" }))}\"";
}
