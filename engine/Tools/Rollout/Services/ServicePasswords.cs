using System.Security.Cryptography;
using Aurigraph.Experiment;
using Aurigraph.Rollout.Credentials;
using Aurigraph.Units;

namespace Aurigraph.Rollout.Services;

/// <summary>Finds the passwords of a rollout's servers.</summary>
public static class ServicePasswords
{
    private const int Digits = 64;
    private const long FileBytesMax = 1_000;

    /// <summary>The passwords by the name of their server. Those of an earlier rollout are kept, because its servers may still run.
    /// Those of the user's own servers come from the files that the scenario names.</summary>
    /// <param name="experiment">The experiment to roll out.</param>
    /// <param name="folder">The folder of the rollout; it need not exist.</param>
    /// <exception cref="RolloutException">A file cannot be read, or holds no password.</exception>
    public static IReadOnlyDictionary<string, string> Of(ExperimentDefinition experiment, string folder)
    {
        ArgumentNullException.ThrowIfNull(experiment);
        return new ServicePlan(experiment).Passwords.ToDictionary(p => p.Service,
            p => p.Source is { } own ? Own(p.Key, RolloutCredentials.Found(own, folder)) : Kept(Path.Combine(folder, p.Path)),
            StringComparer.Ordinal);
    }

    /// <summary>A new password: 64 hexadecimal digits, which need no quotes anywhere.</summary>
    internal static string Draw() => RandomNumberGenerator.GetHexString(Digits, lowercase: true);

    private static string Kept(string path)
    {
        if (!File.Exists(path))
            return Draw();
        const string Remedy = "Restore the file, or delete it to get a new password.";
        string password = Read(path, path, Remedy);
        return password.Length == Digits && password.All(char.IsAsciiHexDigit) ? password
            : throw new RolloutException($"{path} does not hold a password: expected {Digits} hexadecimal digits. {Remedy}");
    }

    private static string Own(string key, string path)
    {
        const string Remedy = "The rollout copies it for the nodes, so name a file on this machine with the password as its only line.";
        string password = Read(path, key, Remedy);
        return password.Length > 0 && !password.Any(char.IsControl) ? password
            : throw new RolloutException($"{key}: {path} does not hold a password. {Remedy}");
    }

    private static string Read(string path, string place, string remedy)
    {
        try
        {
            return InputFile.ReadText(path, FileBytesMax).TrimEnd('\r', '\n');
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new RolloutException($"{place}: cannot read the password: {failure.Message} {remedy}");
        }
    }
}
