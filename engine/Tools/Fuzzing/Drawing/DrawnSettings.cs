using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Fuzzing.Drawing;

/// <summary>Draws the settings of nodes, their network and their load. Values reach from the smallest that can work to the largest that
/// <c>plan</c> may choose.</summary>
/// <param name="swarm">Receives the keys.</param>
/// <param name="outline">What they must fit.</param>
internal sealed class DrawnSettings(Swarm swarm, Outline outline)
{
    private int Timeout => outline.TimeoutMs;

    private bool AreNoncesOrdered => outline.Has(Feature.OrderedNonces);

    /// <summary>Draws all of them.</summary>
    public void Draw()
    {
        Links();
        Connections();
        if (outline.Has(Feature.Sequencer))
            swarm.Always("consensus.protocol", "sequencer");
        else
            Elections();
        Replication();
        Batches();
        Observers();
        Storage();
        Processes();
        Load();
        if (outline.IsLive)
            RealProcesses();
        Clients();
        Detail();
    }

    /// <summary>Small segments and a short retention make the rare paths of the stores common.</summary>
    private void Detail()
    {
        if (!outline.IsFull)
        {
            if (!outline.IsLive)
                swarm.Sometimes("simulation.detail", "sizes");
            return;
        }
        swarm.Always("simulation.detail", "full");
        if (outline.Has(Feature.CutsWhileWriting) || swarm.Chance("segments by time", 0.3))
            swarm.Always("simulation.segmentSize", SegmentThatFillsIn(100), SegmentThatFillsIn(200));
        else
            swarm.Always("simulation.segmentSize", "1KB", "2KB", "8KB", "8KB", "30KB", "200KB");
        if (outline.Has(Feature.IrregularTransactions))
            swarm.Always("simulation.irregular", 0.1, 0.3, 0.6);
        if (outline.Has(Feature.DamagedBodies))
            swarm.Always("simulation.damagedBodies", 0.01, 0.05, 0.2);
        swarm.Always("simulation.founding", outline.Has(Feature.Founding));
        DrawnConstants.Draw(swarm, outline);
        if (outline.Has(Feature.OlderVersion))
            swarm.Always("simulation.storedProtocol", OlderVersions);
        if (outline.Has(Feature.Retention))
            swarm.Always("storage.retention", "200ms", "1s", "30d");
        // A crash can meet a start only if that takes time.
        if (outline.NeedsSyncs && swarm.Chance("slow start", 0.5))
            swarm.Always("runtime.startup", "3ms", "10ms");
    }

    private static int[] OlderVersions => [.. Enumerable.Sequence(PeerVersions.Unagreed + 1, PeerVersions.Oldest - 1, 1)];

    /// <summary>The size of a segment that the load fills in about so many milliseconds. With a smaller one, each checkpoint would free
    /// several segments. With a larger one, few crashes would meet the start of a segment.</summary>
    private string SegmentThatFillsIn(int milliseconds)
    {
        const int RecordBytesBesideTransaction = 200;
        long bytesPerSecond = (long)outline.Rate * (outline.TransactionBytes + RecordBytesBesideTransaction);
        return $"{Math.Max(1_000, bytesPerSecond * milliseconds / 1_000)}B";
    }

    private void Links()
    {
        swarm.Always("network.nic", "1Gbps", "10Gbps", "10Gbps", "25Gbps", "100Gbps");
        swarm.Sometimes("network.local.latency", "1us", "1ms");
        swarm.Sometimes("network.local.bandwidth", "1Gbps", "unlimited");
        swarm.Sometimes("network.default.bandwidth", "1Gbps", "10Gbps");
        if (outline.IsLive || outline.Has(Feature.Calm) || swarm.Chance("near", 0.6))
            return;
        int latencyUs = swarm.Pick("latency", 10, 50, 100) * Math.Min(Timeout, 300);
        swarm.Always("network.default.latency", $"{latencyUs}us", $"{{ distribution: uniform, min: 10us, max: {latencyUs}us }}");
        // TCP repeats a lost heartbeat after 200 ms. With a shorter election timeout, elections would never end. With loss, it carries
        // too little for a full-size load.
        if (Timeout >= 300 && !outline.IsFullSize)
            swarm.Always("network.default.loss", 0, 0.001, 0.01);
    }

    private void Connections()
    {
        if (outline.IsFullSize)
        {
            swarm.Always("network.window", "4MB", "37MB", "37MB", "130MB", "1250MB");
            swarm.Sometimes("network.chunk", "1MB", "4MB");
        }
        else if (swarm.Sometimes("network.chunk", "1KB", "16KB") is null)
            swarm.Sometimes("network.window", "256KB", "1MB", "37MB");
        else
            swarm.Sometimes("network.window", "16KB", "256KB");
        swarm.Sometimes("network.peerBuffer", "64KB", "1MB", "100MB");
        if (outline.IsLive)
            return;
        if (swarm.Sometimes("network.messageBatching.maxDelay", "200us", "2ms") is not null)
            swarm.Sometimes("network.messageBatching.maxMessages", 2, 1_000);
        if (swarm.Sometimes("network.compression.codec", "snappy") is null)
            return;
        swarm.Sometimes("network.compression.above", "1B", "100KB");
        swarm.Sometimes("network.compression.ratio", 0.1, 1);
    }

    private void Elections()
    {
        swarm.Always("consensus.electionTimeout",
            $"{Timeout}ms", $"{Timeout}ms", $"{{ min: {Timeout}ms, max: {Timeout * swarm.Pick("spread", 2, 3)}ms }}");
        swarm.Sometimes("consensus.heartbeatJitter", "5ms");
        swarm.Sometimes("consensus.preVote", false);
        if (swarm.Chance("no check of the quorum", 0.15))
            swarm.Always("consensus.checkQuorum", false);
        else if (swarm.Chance("leases", 0.4))
            swarm.Always("consensus.leaseReads", true);
        swarm.Sometimes("consensus.clockDrift", 0, 0.2);
        if (outline.Has(Feature.Supermajority))
            swarm.Always("consensus.quorum", "supermajority");
        // A leader must be able to write its largest batch within this time.
        swarm.Sometimes("consensus.diskStallTimeout", $"{(outline.IsFullSize ? 1_000 : Timeout)}ms");
    }

    private void Replication()
    {
        swarm.Always("consensus.heartbeat", $"{Timeout / 3}ms", $"{Timeout / 4}ms", $"{Timeout / 6}ms");
        if (outline.Has(Feature.LeaderBodies))
            swarm.Always("consensus.dissemination", "leader");
        // A few small appends for each round trip cannot carry every load, and a calm run must answer its operations in time.
        if (!outline.Has(Feature.Calm) || !outline.Has(Feature.Operations))
            swarm.Sometimes("consensus.maxInflightAppends", 1, 2, 8);
        swarm.Sometimes("consensus.maxAppendEntries", 2, 5, 20);
        swarm.Sometimes("consensus.maxAppendBytes", "1KB", "20KB", "64MB");
        swarm.Sometimes("consensus.maxUncommittedBytes", outline.RoomFor(4), outline.RoomFor(40), "5GB");
        swarm.Sometimes("consensus.appendDelay", "1ms", "5ms", "10ms");
        swarm.Sometimes("consensus.promotionLag", 1, 10);
        if (outline.Has(Feature.ShortLog))
            swarm.Always("consensus.retainedEntries", 1, 1, 1, 4, 10, 50);
    }

    private void Batches()
    {
        if (!outline.IsLive && swarm.Chance("waiting", 0.2))
        {
            swarm.Always("batching.policy", "waiting");
            swarm.Always("batching.underWay", 1, 3);
        }
        if (outline.Has(Feature.CrowdedBatches))
        {
            swarm.Always("batching.maxTransactions", 20, 100, 100_000);
            swarm.Always("batching.maxDelay", "50ms", "150ms", outline.IsFullSize ? "400ms" : "150ms");
        }
        else
        {
            swarm.Always("batching.maxTransactions", 1, 5, 20, 100, 100_000, 100_000);
            swarm.Always("batching.maxDelay", "1ms", "2ms", "5ms", "10ms", "20ms", "30ms");
        }
        swarm.Sometimes("batching.maxBytes", outline.RoomFor(1), outline.RoomFor(3), "100MB");
        string? scheme = swarm.Sometimes("crypto.scheme", "none", "none", "ecdsa-p256", "ml-dsa-44", "ml-dsa-65", "ml-dsa-87");
        bool hasLongSignatures = scheme?.StartsWith("ml-dsa", StringComparison.Ordinal) == true;
        // An outage tests flow control only if it fills the window. A narrow one would not hold a long signature.
        bool hasCalls = outline.Has(Feature.Calls) || outline.Has(Feature.OwnApplication);
        long bytes = Math.Max(outline.TransactionBytes, hasCalls ? DrawnMix.BytesMin : 0);
        if (outline.Has(Feature.Outage) && !hasLongSignatures && swarm.Chance("narrow window", 0.7))
            swarm.Always("batching.window", $"{4 * bytes}B", $"{12 * bytes}B");
        else
            swarm.Sometimes("batching.window", outline.RoomFor(2), outline.RoomFor(10), outline.IsLive ? "73MB" : "1250MB");
        if (outline.IsFullSize)
            swarm.Always("mempool.maxBytes", "16MB", "73MB", "73MB", "290MB", "5GB");
        else
            swarm.Sometimes("mempool.maxBytes", outline.RoomFor(1), outline.RoomFor(10));
        swarm.Sometimes("mempool.maxTransactions", 20, 200, 200_000_000);
        if (swarm.Sometimes("mempool.maxInFlight", 20, 100, 5_000_000) > 0)
            swarm.Always("mempool.inFlightScope", "node", "leader");
    }

    private void Observers()
    {
        if (outline.Slim.Nodes == 0)
            return;
        if (outline.Has(Feature.Relays) || (outline.IsLive && outline.Slim.Nodes > 2))
        {
            swarm.Always("observers.dissemination", "tree");
            swarm.Always("observers.fanOut", 2, 2, 3);
        }
        swarm.Sometimes("observers.maxDelay", "1ms", "20ms", "500ms");
    }

    private void Storage()
    {
        bool isWhole = outline.Has(Feature.WholeCheckpoints);
        if (!outline.Has(Feature.BalancesOnDisk))
            swarm.Always("storage.state", "memory");
        // Frequent checkpoints let the log reuse files that it has only just given up.
        if (isWhole && outline.Has(Feature.CutsWhileWriting))
            swarm.Always("storage.checkpointInterval", "50ms");
        else if (isWhole)
            swarm.Always("storage.checkpointInterval", "50ms", "200ms", "200ms", "1s", "5s", "30s");
        swarm.Always("storage.nonces", AreNoncesOrdered ? "ordered" : "any");
        swarm.Sometimes("storage.engine", "leveldb", isWhole || outline.NeedsDatabase ? "rocksdb" : "memory");
        swarm.Always("storage.cache", "1MB", "32MB", "64MB", outline.IsLive ? "200MB" : "2GB");
        swarm.Always("storage.writeBuffer", "256KB", "16MB", "32MB", outline.IsLive ? "64MB" : "4096MB");
        swarm.Sometimes("storage.writeBuffers", 1, 4);
        swarm.Sometimes("storage.compression", "none");
        swarm.Sometimes("storage.bloomFilterBits", 0, 20);
        swarm.Sometimes("storage.mergeThreads", 1, 3);
        swarm.Sometimes("storage.writeAmplification", 1, 30);
        Accounts(AreNoncesOrdered);
    }

    /// <summary>A snapshot of all accounts takes at most some seconds, so that a run has time for several.</summary>
    private void Accounts(bool areOrdered)
    {
        // With ordered nonces, each node needs a payer of its own.
        int few = areOrdered ? 100 : 10;
        int accounts = outline.IsFullSize ? swarm.Always("workload.accounts.count", 1_000, 10_000, outline.IsLive ? 100_000 : 1_000_000)
            : outline.IsFull ? swarm.Always("workload.accounts.count", few, few, 100, 600, 3_000)
            : swarm.Always("workload.accounts.count", few, 1_000, 1_000, 10_000);
        if (outline.Has(Feature.CrowdedBatches))
            swarm.Always("workload.accounts.skew.zipf", 1, 2, 2);
        else
            swarm.Sometimes("workload.accounts.skew.zipf", 0.5, 2);
        swarm.Sometimes("workload.accounts.existing", 0, 0.5);
        if (accounts <= 10_000 && !outline.IsFull && swarm.Chance("size of the state", 0.5))
            swarm.Always("storage.dataSize", "1MB");
        else
            swarm.Sometimes("storage.accountSize", "42B", "160B");
        swarm.Sometimes("consensus.snapshotRate", accounts <= 10_000 && !outline.IsLive ? "200KB" : "20MB", "20MB", "2GB");
    }

    private void Processes()
    {
        swarm.Sometimes("crypto.verify", "every-validator", "every-container");
        swarm.Sometimes("node.threads", 1, 4);
        if (outline.IsLive)
            return;
        swarm.Sometimes("node.applyParallelism", 2, 16);
        swarm.Sometimes("runtime.startup", "10ms", "200ms");
        swarm.Sometimes("runtime.start", "cold", "cold", "warm");
        if (!outline.Has(Feature.Calm) && swarm.Sometimes("runtime.pauses.every", "300ms", "1s") is not null)
            swarm.Always("runtime.pauses.length", "1ms", $"{Timeout / 4}ms");
        // Either key replaces the model of a real process's memory, so few seeds have them.
        if (swarm.Chance("stated budget", 0.1))
        {
            swarm.Always("runtime.base", "50MB", "150MB");
            swarm.Always("node.threadStack", "16KB", "96KB");
        }
        swarm.Sometimes("machine.coreSpeed", 0.5, 4);
        swarm.Sometimes("machine.cryptoSpeed", 0.25, 4);
        swarm.Sometimes("costs.verifyGroupSpeedup", 2, 7);
        swarm.Sometimes("costs.diskSyncLatency", "100us", "2ms", "5ms");
        swarm.Sometimes("costs.diskBandwidth", "500MB/s", "8GB/s");
        swarm.Sometimes("costs.diskReadBandwidth", "500MB/s", "8GB/s");
        swarm.Sometimes("costs.diskReadIops", "60K/s", "1M/s");
        swarm.Sometimes("costs.diskReadLatency", "40us", "100us");
        swarm.Sometimes("costs.diskQueueDepth", 32, 80);
        if (!outline.IsFull)
            swarm.Sometimes("storage.retention", "1s", "1h");
    }

    private void Load()
    {
        string steady = $"{{ rate: {outline.Rate}/s, for: rest }}";
        swarm.Always("workload.stages", $"[{steady}]", $"[{steady}]", $"[{steady}]",
            $"[{{ rampTo: {2 * outline.Rate}/s, over: {outline.LoadMs / 4}ms }}, {steady}]",
            $"[{{ rate: {outline.Rate}/s, for: {outline.LoadMs / 2}ms }}, {{ rate: 0/s, for: rest }}]");
        swarm.Always("workload.transactionSize", $"{outline.TransactionBytes}B");
        swarm.Always("workload.submitTo", outline.SubmitTo);
        swarm.Sometimes("workload.imbalance.zipf", 1, 4);
        swarm.Sometimes("workload.client.latency", "1ms", "20ms");
        if (outline.TransactionBytes <= ClientTraffic.MessageBytesMax / 2)
            swarm.Sometimes("workload.client.protocol", "http", "grpc", "grpc-batch");
        if (swarm.Chance("failover", 0.5))
            swarm.Always("workload.client.failover", true, true, false);
        int factor = swarm.Pick("burst", 2, 5);
        string burst = $"{{ burst: {{ factor: {factor}, on: {400 / factor}ms, off: {200 * factor}ms }} }}";
        string closed = $"{{ closed: {{ clients: {swarm.Pick("clients", 2, 50)}, think: {swarm.Pick("think", 1, 30)}ms, " +
            $"timeout: {swarm.Pick("patience", 100, 1_000)}ms }} }}";
        // Queries follow the rate of the load, which waiting clients do not have.
        swarm.Sometimes("workload.arrival", "constant", burst, outline.Has(Feature.Queries) ? burst : closed);
    }

    private void RealProcesses()
    {
        swarm.Sometimes("live.emulateNetwork", true, true, false);
        swarm.Sometimes("live.protocolVersion", PeerVersions.Oldest, PeerVersions.Newest);
        swarm.Sometimes("live.groupSignatures", true, false);
    }

    private void Clients()
    {
        if (swarm.Sometimes("workload.retry.after", "10ms", "200ms") is not null)
        {
            swarm.Always("workload.retry.max", 1, 2);
            swarm.Sometimes("workload.retry.timeout", "300ms", "1s");
        }
        else if (AreNoncesOrdered)
        {
            swarm.Sometimes("workload.client.resend", true, true, true, false);
        }
        if (!outline.Has(Feature.Operations))
            return;
        if (swarm.Always("workload.operations.model", "register", "key-value") == "key-value")
            swarm.Sometimes("workload.operations.keys", 1, 10);
        swarm.Always("workload.operations.clients", 2, 3, 5);
        swarm.Always("workload.operations.think", "10ms", "50ms", "50ms", "100ms");
        swarm.Sometimes("workload.operations.timeout", "400ms", "2s");
    }
}
