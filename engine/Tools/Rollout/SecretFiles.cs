using Aurigraph.Rollout.Services;
using Aurigraph.Rollout.Text;

namespace Aurigraph.Rollout;

/// <summary>The secret of the cluster and the passwords of servers. Containers run as another user and cannot read files of the owner, so
/// Compose hands them these from its own file of variables.</summary>
public static class SecretFiles
{
    /// <summary>Path of the secret within the rollout, for drivers on this machine.</summary>
    public const string Path = "cluster.secret";

    /// <summary>Path where nodes find the secret in their container.</summary>
    private const string InContainer = "/run/secrets/" + Name;

    /// <summary>Name of the secret in the Compose file.</summary>
    private const string Name = "cluster";

    /// <summary>Variable that Compose reads the secret from.</summary>
    private const string Variable = "AURIGRAPH_CLUSTER";

    /// <summary>File that Compose reads variables from.</summary>
    private const string VariablesPath = ".env";

    /// <summary>The files with the secret and with some passwords.</summary>
    /// <param name="secret">The secret of the cluster.</param>
    /// <param name="passwords">The passwords to write.</param>
    /// <param name="values">All passwords, by the name of their server.</param>
    internal static IEnumerable<RolloutFile> Of(
        string secret, IReadOnlyList<PasswordFile> passwords, IReadOnlyDictionary<string, string> values) =>
    [
        new(Path, secret + "\n", IsSecret: true),
        .. passwords.Select(p => new RolloutFile(p.Path, values[p.Service] + "\n", IsSecret: true)),
        new(VariablesPath, $"{Variable}={secret}\n" + string.Concat(passwords.Select(p => $"{p.Variable}={Quoted(values[p.Service])}\n")),
            IsSecret: true),
    ];

    /// <summary>The section <c>secrets</c> of a Compose file: the variable that each comes from.</summary>
    internal static OrderedDictionary<string, Pairs> Sources(IEnumerable<PasswordFile> passwords) => new(passwords
        .Select(p => (Name: p.Service, p.Variable)).Prepend((Name, Variable))
        .Select(secret => KeyValuePair.Create(secret.Name, new Pairs { ["environment"] = secret.Variable })));

    /// <summary>The secrets of a container with nodes.</summary>
    internal static Words Names(IEnumerable<PasswordFile> passwords) => [Name, .. passwords.Select(p => p.Service)];

    /// <summary>The options that tell the nodes of a container where their secrets are.</summary>
    internal static IEnumerable<string> Options(IEnumerable<PasswordFile> passwords) =>
        ["--set", $"live.secret={InContainer}", .. passwords.SelectMany(p => (string[])["--set", $"{p.Key}={p.InContainer}"])];

    /// <summary>The password of a user's own server may hold any character, and Compose would expand <c>$</c> in it.</summary>
    private static string Quoted(string password) =>
        $"\"{string.Concat(password.Select(c => c is '\\' or '"' or '$' ? $"\\{c}" : $"{c}"))}\"";
}
