using Aurigraph.Experiment;
using Aurigraph.Rollout.Addresses;
using Aurigraph.Units;
using YamlDotNet.RepresentationModel;

namespace Aurigraph.Rollout.Replacing;

/// <summary>The network that a rollout continues. Its nodes may be running, so the rollout keeps its keys and who may use it. A network
/// exists if the folder holds a rollout, or if the scenario is one that a rollout wrote.</summary>
public sealed class EarlierRollout
{
    private const long FileBytesMax = 64_000_000;

    private readonly YamlNode? _scenario;

    private EarlierRollout(bool exists, YamlNode? scenario) => (Exists, _scenario) = (exists, scenario);

    /// <summary>Whether there is such a network.</summary>
    public bool Exists { get; }

    /// <summary>Whether it may have clients on other machines. Without its scenario, that must be assumed.</summary>
    private bool IsBeyondLoopback => Exists && (_scenario is null || (WrittenYaml.At(_scenario, "deployment", "hosts") as YamlSequenceNode)?
        .Any(host => WrittenYaml.TextAt(host, "address") is { } address && !NodeAddress.IsLoopback(address)) is true);

    /// <summary>Looks for the network.</summary>
    /// <param name="experiment">The experiment to roll out.</param>
    /// <param name="folder">The folder of the rollout; it need not exist.</param>
    /// <exception cref="RolloutException">The scenario in the folder cannot be read.</exception>
    public static EarlierRollout Of(ExperimentDefinition experiment, string folder)
    {
        ArgumentNullException.ThrowIfNull(experiment);
        if (!File.Exists(Path.Combine(folder, RolloutManifest.Path)))
            return new(experiment.Live is { Secret: SecretFiles.Path, Addresses.Count: > 0 }, scenario: null);
        string path = Path.Combine(folder, ReplacedRollout.ScenarioPath);
        try
        {
            return new(exists: true, File.Exists(path) ? WrittenYaml.Parse(path, InputFile.ReadText(path, FileBytesMax)) : null);
        }
        catch (Exception problem) when (problem is InvalidDataException or IOException or UnauthorizedAccessException)
        {
            throw new RolloutException("The rollout must keep the settings of the one that it replaces, but cannot read them: "
                + $"{problem.Message} Restore that file, or delete it if your scenario states them all.");
        }
    }

    /// <summary>The values for keys that a ledger cannot change, if the scenario leaves them out. An existing ledger keeps what it began
    /// with, and a new one gets no made-up records.</summary>
    public IEnumerable<(string Path, string Value)> LedgerKeys(ExperimentDefinition experiment)
    {
        ArgumentNullException.ThrowIfNull(experiment);
        // A rollout with ordered nonces always names them.
        if (Exists)
            yield return ("storage.nonces", Value("storage", "nonces") ?? "any");
        if (experiment.OwnApplication() is not null && experiment.RecordLimits().HasRecords
            && (Exists ? Value("workload", "records", "existing") : "0") is { } records)
            yield return ("workload.records.existing", records);
    }

    /// <summary>A warning if a rollout cuts off the running nodes or the clients of this network; none otherwise.</summary>
    /// <param name="rolledOut">The experiment as it is rolled out.</param>
    public IEnumerable<string> WarningsFor(ExperimentDefinition rolledOut)
    {
        ArgumentNullException.ThrowIfNull(rolledOut);
        if (_scenario is null || rolledOut.Live.Access == ClientAccess.Closing)
            yield break;
        if (rolledOut.Live.Certificates is not null && WrittenYaml.At(_scenario, "live", "certificates") is null)
            yield return "The replaced rollout had no certificates, so its running nodes cannot talk to nodes of this one. Stop all nodes "
                + "before you start any with it. To close a network without a stop, roll out `live.access: closing` first.";
    }

    /// <summary>Who may use the network: what the scenario says, or else what the folder said. A rollout that is the first to reach
    /// beyond loopback is closed.</summary>
    internal ClientAccess? AccessFor(ExperimentDefinition experiment) => experiment.Live.Access
        ?? (Enum.TryParse(Value("live", "access"), ignoreCase: true, out ClientAccess kept) ? kept
            : !IsBeyondLoopback && AddressPlan.IsBeyondLoopback(experiment.Deployment) ? ClientAccess.Closed : null);

    /// <summary>The value at a path of keys in the scenario of the folder; null if it has none.</summary>
    internal string? Value(params string[] keys) => WrittenYaml.TextAt(_scenario, keys);
}
