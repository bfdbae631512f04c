using System.Text.RegularExpressions;

namespace Aurigraph.Scenarios.Compose;

/// <summary>Recognizes the names of variables and flags that may hold secrets.</summary>
internal static partial class SecretName
{
    /// <summary>Whether the name looks like that of a secret, and not like that of its file.</summary>
    public static bool Matches(string name) => Secret().IsMatch(name) && !Location().IsMatch(name);

    [GeneratedRegex("PASSW|PASSPHRASE|SECRET|TOKEN|CREDENTIAL|MNEMONIC|(KEY|PASS|.PWD|[_-](AUTH|PIN|PW|SALT|SEED))([^A-Z]|$)",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex Secret();

    [GeneratedRegex("_(DIR|FOLDER|PATH|FILE)$",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex Location();
}
