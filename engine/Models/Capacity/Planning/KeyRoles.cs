namespace Aurigraph.Capacity.Planning;

/// <summary>Says of each scenario key whether it belongs to the user's need or to the design that meets it. A search changes only the
/// design.</summary>
public static class KeyRoles
{
    /// <summary>A mark includes the keys below it, unless they have one of their own. Groups that mix both roles have no mark, so that a
    /// new key in one of them needs a decision.</summary>
    private static readonly Dictionary<string, KeyRole> Marks = new (KeyRole Role, string Keys)[]
    {
        (KeyRole.Need, "schema name description seed warmup duration drain application execution faults chaos thresholds safety"),
        (KeyRole.Need, "simulation live capsule workload crypto"),
        (KeyRole.Need, "deployment.containers[].follow deployment.containers[].organisation deployment.containers[].region"),
        (KeyRole.Need, "deployment.containers[].zone"),
        (KeyRole.Need, "network.regions network.latencyMatrix network.links network.default.latency network.default.loss"),
        (KeyRole.Need, "consensus.protocol consensus.quorum consensus.clockDrift"),
        (KeyRole.Need, "storage.nonces storage.retention storage.accountSize storage.dataSize storage.sync"),
        (KeyRole.Design, "deployment batching observers mempool node runtime costs machine workload.client.failover"),
        (KeyRole.Design, "network.base network.nic network.default.bandwidth network.local network.chunk network.window"),
        (KeyRole.Design, "network.messageBatching network.peerBuffer network.compression"),
        (KeyRole.Design, "consensus.groups consensus.electionTimeout consensus.heartbeat consensus.heartbeatJitter consensus.preVote"),
        (KeyRole.Design, "consensus.checkQuorum consensus.leaseReads consensus.maxInflightAppends consensus.maxAppendEntries"),
        (KeyRole.Design, "consensus.maxAppendBytes consensus.maxUncommittedBytes consensus.appendDelay consensus.dissemination"),
        (KeyRole.Design, "consensus.promotionLag consensus.retainedEntries consensus.snapshotRate consensus.diskStallTimeout"),
        (KeyRole.Design, "storage.engine storage.state storage.checkpointInterval storage.cache storage.writeBuffer storage.writeBuffers"),
        (KeyRole.Design, "storage.compression storage.bloomFilterBits storage.readAhead storage.writeAmplification storage.mergeThreads"),
    }.SelectMany(marks => marks.Keys.Split(' ').Select(key => (key, marks.Role))).ToDictionary(StringComparer.Ordinal);

    /// <summary>The role of a key; null if it has none.</summary>
    /// <param name="path">A key, with or without the indexes of its items.</param>
    internal static KeyRole? Of(string path)
    {
        for (string key = PlanRules.WithoutIndexes(path); key.Length > 0; key = key[..Math.Max(0, key.LastIndexOfAny(['.', '[', '(']))])
        {
            if (Marks.TryGetValue(key, out KeyRole role))
                return role;
        }
        return null;
    }

    /// <summary>The overrides of a search's changes.</summary>
    /// <exception cref="InvalidOperationException">One of them changes the need. Only the keys of a <see cref="Safeguard"/> may, since
    /// the user can release those.</exception>
    public static IEnumerable<string> SettingsOf(IEnumerable<PlanChange> changes) => changes.Select(change =>
        Of(change.Path) == KeyRole.Design || PlanRules.WithoutIndexes(change.Path) is "crypto.verify" or "deployment.containers[].follow"
            ? change.Setting : throw new InvalidOperationException($"A search has changed the user's need: {change}."));
}

/// <summary>What a scenario key describes.</summary>
internal enum KeyRole
{
    /// <summary>What the user wants, what they cannot change, or how to run the scenario.</summary>
    Need,

    /// <summary>Hardware and settings.</summary>
    Design,
}
