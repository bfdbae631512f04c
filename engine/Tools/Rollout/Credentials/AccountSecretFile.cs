using Aurigraph.Experiment;
using Aurigraph.Live.Network;
using Aurigraph.Rollout.Replacing;
using Aurigraph.Units;

namespace Aurigraph.Rollout.Credentials;

/// <summary>The secret from which the keys of the accounts follow. A ledger cannot change its keys, so only a new network draws one, and
/// no rollout drops or replaces the one in its folder.</summary>
internal static class AccountSecretFile
{
    /// <summary>Path within the rollout.</summary>
    public const string Path = "accounts.secret";

    private const string Key = "live.accountSecret";

    /// <summary>The secret of a rollout; null if its keys follow from the seed.</summary>
    /// <exception cref="RolloutException">A file is missing or damaged, or the scenario names another secret than the folder
    /// has.</exception>
    public static string? Of(LiveSettings live, string folder, EarlierRollout earlier)
    {
        string path = System.IO.Path.Combine(folder, Path);
        string? stated = live.AccountSecret is { } own
            ? Read(RolloutCredentials.Found(own, folder), $"The rollout copies `{Key}`, so name a file on this machine.") : null;
        if (!File.Exists(path) && (stated is not null || earlier.Value("live", "accountSecret") is null))
            return stated ?? (live.NeedsCredentials && !earlier.Exists ? ClusterSecret.Draw() : null);
        string kept = Read(path, $"The ledger's keys follow from it. Restore {Path}; every host with nodes has a copy.");
        return stated is null || stated.Equals(kept, StringComparison.OrdinalIgnoreCase) ? kept
            : throw new RolloutException($"{Key}: {live.AccountSecret} differs from {path}, and a ledger cannot change its keys. "
                + "Remove the key, or roll a new network out into another folder.");
    }

    private static string Read(string path, string remedy)
    {
        try
        {
            ClusterSecret.Load(path, remedy, "the accounts");
            return InputFile.ReadText(path, InputFile.LengthOf(path)).Trim();
        }
        catch (ClusterSecretException refusal)
        {
            throw new RolloutException(refusal.Message);
        }
    }
}
