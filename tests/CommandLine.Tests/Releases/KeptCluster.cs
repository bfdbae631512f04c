using System.IO.Compression;
using System.Text.Json;
using Aurigraph.CommandLine.Tests.Live;

namespace Aurigraph.CommandLine.Tests.Releases;

/// <summary>The data folders that an earlier release wrote, as kept by tests/Releases/folders.py.</summary>
/// <param name="Overrides">The keys that were overridden in the scenario.</param>
/// <param name="Nodes">What each node reported before it was stopped.</param>
/// <param name="Transfers">The transfers that became final, in order.</param>
/// <param name="Lengths">The length of each file in bytes. The archive lacks the zeros at the end.</param>
internal sealed record KeptCluster(
    string[] Overrides, Dictionary<string, KeptCluster.Hashes> Nodes, KeptCluster.Posted[] Transfers, Dictionary<string, long> Lengths)
{
    /// <summary>The code of the contracts that were deployed, as text.</summary>
    public string[] Contracts { get; init; } = [];

    /// <summary>The value of each record that was written, in Base64.</summary>
    public Dictionary<string, string> Records { get; init; } = [];

    /// <summary>Reads the description of a cluster, such as <c>cbf01661/cluster</c>.</summary>
    public static KeptCluster Read(string name) =>
        JsonSerializer.Deserialize<KeptCluster>(File.ReadAllText(PathOf(name + ".json")), JsonSerializerOptions.Web)!;

    /// <summary>Unpacks the folders of a cluster. No node is started. As in an upgrade, the scenario no longer holds the
    /// protocol version. It gets the nonces that the command `node` would find in the folders.</summary>
    public static RunningNodes Unpack(string name, params string[] overrides)
    {
        KeptCluster kept = Read(name);
        IEnumerable<string> unheld = kept.Overrides.Where(key => !key.StartsWith("live.protocolVersion=", StringComparison.Ordinal));
        var nodes = RunningNodes.Of(PathOf("cluster.yaml"), kept.Nodes.Count, ["storage.nonces=any", .. unheld, .. overrides]);
        ZipFile.ExtractToDirectory(PathOf(name + ".zip"), nodes.Data);
        foreach ((string file, long length) in kept.Lengths)
        {
            using FileStream stream = File.OpenWrite(Path.Combine(nodes.Data, file));
            stream.SetLength(length);
        }
        foreach (string identity in kept.Nodes.Keys.Select(node => Path.Combine(nodes.Data, node, "identity")))
            File.WriteAllLines(identity, File.ReadAllLines(identity).Select(LongAgo));
        return nodes;
    }

    // A node refuses a folder that was last used in the future, and the tests must not depend on the clock of the machine that wrote it.
    private static string LongAgo(string line) =>
        line.StartsWith("last-seen: ", StringComparison.Ordinal) ? "last-seen: 2020-01-01T00:00:00.0000000Z" : line;

    private static string PathOf(string file) => RepositoryFolder.PathOf($"tests/Releases/{file}");

    /// <summary>The reply of <c>/api/v11/state/hash</c>.</summary>
    internal sealed record Hashes(long LastApplied, string StateHash, string? BalancesHash);

    /// <summary>The body of a request to <c>/api/v11/transactions</c>.</summary>
    internal sealed record Posted(long FromAddress, long ToAddress, long Amount, ulong Nonce);
}
