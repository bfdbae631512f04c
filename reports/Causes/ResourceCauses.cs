using Aurigraph.Experiment;
using Aurigraph.Experiment.Faults;
using Aurigraph.Measurement;
using Aurigraph.Reports.Text;
using Aurigraph.Units;

namespace Aurigraph.Reports.Causes;

/// <summary>Explains why a resource is saturated, and how to relieve it.</summary>
internal sealed class ResourceCauses(Evidence run)
{
    /// <summary>Below this share of the cores, checking signatures is not worth naming.</summary>
    private const double SignatureShareMin = 0.3;

    private const int ParallelismMax = 1_024;

    private ExperimentDefinition Scenario => run.Experiment;

    private string Times => Evidence.Times(run.Factor);

    /// <summary>The diagnosis for a busy resource; null if it is none.</summary>
    public Diagnosis? Of(Bottleneck busy)
    {
        string use = LossCause.Use(busy), finding = $"{char.ToUpperInvariant(use[0])}{use[1..]}.";
        Container[] here = run.At(busy.Where);
        return busy switch
        {
            { Part: "gateway" } => Gateway(finding),
            { Part: "link" } => Link(finding),
            { Resource: "none" or "" } or { Part: Bottleneck.StreamWindow } => null,
            // Only a live run has places that are not in the scenario.
            _ when here.Length == 0 => Evidence.Found(CauseKinds.Cores, $"{finding} All nodes and the clients share that machine.",
                "Run a slowed scale model with `--slowdown auto`, or spread the nodes over machines with `--cluster`."),
            { Part: not null } => Thread(finding, here[0]),
            { Resource: "disk" } => new StorageCauses(run).Busy(busy.Where, finding),
            { Resource: "cpu" } => Cores(finding, here, isHost: here.All(c => c.Id != busy.Where)),
            { Resource: "apply" } => Apply(finding, here[0]),
            { Resource: "memory" } => Memory(finding, here),
            { Resource: "window" } => Window(finding),
            _ => Nic(finding, here, isSending: busy.Resource == "egress"),
        };
    }

    /// <summary>The diagnosis for a busy resource that keeps queries from being answered. More threads that apply would not help: the
    /// event loop reads the balances that are in memory.</summary>
    public Diagnosis? OfQueries(Bottleneck busy) =>
        busy.Resource == "apply" && !Scenario.Storage.IsOnDisk && run.At(busy.Where) is [var container, ..]
            ? Thread($"The ledger of {busy.Where} answers queries between its batches, and has no time left.", container) : Of(busy);

    /// <summary>The busiest of the cores, the NIC and the disk of a container.</summary>
    public Bottleneck Busiest(string containerId)
    {
        ContainerFigures? c = run.Result.Containers.FirstOrDefault(figures => figures.Id == containerId);
        if (c is null)
            return new Bottleneck("none", "", 0);
        double host = run.Result.Hosts.FirstOrDefault(h => h.Id == c.Host)?.CpuUtilisation ?? 0;
        Bottleneck[] all =
        [
            new("cpu", c.Id, c.CpuUtilisation), new("cpu", $"host {c.Host}", host), new("disk", c.Id, c.DiskUtilisation),
            new("egress", c.Id, c.EgressUtilisation), new("ingress", c.Id, c.IngressUtilisation),
        ];
        return all.MaxBy(b => b.Utilisation)!;
    }

    /// <summary>For containers that were killed for their memory, or refused work for lack of it.</summary>
    public Diagnosis Memory(string finding, Container[] containers)
    {
        Container[] peers = run.Peers(containers);
        long taken = Scenario.Faults.OfType<MemoryFault>().Sum(fault => fault.Bytes.Bytes);
        string left = NumberFormat.Bytes(Math.Max(0, (containers[0].Memory - containers[0].FixedMemory).Bytes));
        ByteCount LimitOf(Container c) => Changes.Size((2 * Math.Max(c.Memory.Bytes, c.FixedMemory.Bytes)) + taken);
        return Evidence.Found(CauseKinds.Memory,
            $"{finding} Runtime, cache and write buffers leave {left} for the load"
                + (taken > 0 ? $", and faults take up to {NumberFormat.Bytes(taken)}." : "."),
            $"Give {Evidence.Roles(peers)} more memory: {NumberFormat.Bytes(LimitOf(containers[0]).Bytes)} for {containers[0].Id}.",
            run.Changes.Memory(peers, LimitOf));
    }

    /// <summary>For containers that cannot start.</summary>
    public Diagnosis DoesNotFit()
    {
        Container[] small = [.. run.Result.MemoryShortages.SelectMany(shortage => run.At(shortage.Container))];
        long Needed(Container c) =>
            Math.Max(c.FixedMemory.Bytes, run.Result.MemoryShortages.FirstOrDefault(m => m.Container == c.Id)?.Needed ?? 0);
        string processes = small.Any(c => c.Processes > 1) ? " Each node has a process of its own, and so its own copy of these." : "";
        return Evidence.Found(CauseKinds.Memory, $"Runtime, cache and write buffers alone exceed the memory limit.{processes}",
            $"Give {Evidence.Roles(small)} more memory, or lower `storage.cache` and `storage.writeBuffer`.",
            run.Changes.Memory(small, c => Changes.Size(1.5 * Needed(c))));
    }

    /// <summary>For rejections while no resource is saturated.</summary>
    public Diagnosis Mempool()
    {
        MempoolSettings mempool = Scenario.Mempool;
        long byBytes = mempool.MaxBytes.Bytes / run.TransactionBytes, room = Math.Max(1, Math.Min(mempool.MaxTransactions, byBytes));
        long larger = (long)Math.Min(1e9, Changes.Rounded(room * 2.0 * run.Factor));
        List<string> overrides = [];
        if (larger > mempool.MaxTransactions)
            overrides.Add($"mempool.maxTransactions={larger}");
        if (larger > byBytes)
            overrides.Add($"mempool.maxBytes={Changes.Size((double)larger * run.TransactionBytes)}");
        return Evidence.Found(CauseKinds.Mempool,
            $"A node's mempool keeps each transaction until it is final, and has room for only {NumberFormat.Count(room)} of them.",
            $"Make room for {NumberFormat.Count(larger)} transactions in each mempool.", overrides);
    }

    /// <summary>For a node that is slow at applying entries.</summary>
    public Diagnosis Apply(string finding, Container container)
    {
        var store = StoreModel.Of(Scenario, container);
        if (store.ReadSecondsPerTransaction > store.ExecuteSecondsPerTransaction && Scenario.Storage.IsOnDisk)
        {
            return new StorageCauses(run).BalancesInMemory(
                $"{finding} The node waits for balances from its state store, whose cache serves {NumberFormat.Percent(store.HitRatio)} "
                + "of the reads.");
        }
        ExecutionModel work = store.Execution;
        if (work.ParallelNs == 0 || work.IsHotOn(store.Parallelism))
        {
            string why = work.ParallelNs == 0 ? "The transactions are too short to gain from threads."
                : $"{NumberFormat.Percent(work.HotNs / work.ParallelNs)} of the work changes one account, and cannot run in parallel.";
            return Evidence.Found(CauseKinds.Apply, $"{finding} {why}",
                work.ParallelNs == 0 ? "Use faster cores." : "Spread that work over more accounts, or use faster cores.",
                FormattableString.Invariant($"machine.coreSpeed={Scenario.Machine.CoreSpeed * run.Factor}"));
        }
        int lanes = Math.Min(ParallelismMax, Scenario.ApplyParallelism * run.Factor);
        Container[] few = [.. run.Deployment.Containers.Where(c => c.Role != NodeRole.Slim && c.Cores < lanes * c.Nodes.Count)];
        return Evidence.Found(CauseKinds.Apply,
            $"{finding} A node applies {NumberFormat.Plural(store.Parallelism, "transaction")} at a time, and each takes "
                + $"{NumberFormat.Short(store.ApplyNs / 1e3)} µs on average.",
            $"Apply {lanes} transactions at a time{(few.Length > 0 ? ", on more cores" : "")}. "
                + "Those that share an account still wait for each other.",
            [$"node.applyParallelism={lanes}", .. run.Changes.Cores(few, run.Factor)]);
    }

    /// <summary>For cores that are saturated, or whose quota runs out.</summary>
    public Diagnosis Cores(string finding, Container[] here, bool isHost)
    {
        Container[] peers = run.Peers(here), admitting = [.. run.Deployment.Containers.Where(c => c.Role == Scenario.Workload.SubmitTo)];
        double coreSlowdown = run.Result.EmulatesHardware ? Scenario.Live.Slowdown : 1;
        double checks = run.Result.Throughput.OfferedTps * coreSlowdown * Scenario.Costs.VerifySignatureNs / 1e9;
        double cores = run.Deployment.CoresOf(admitting);
        int nodes = here.Sum(c => c.Nodes.Count);
        string why = here.Any(admitting.Contains) && checks > SignatureShareMin * cores
            ? $" Checking the signatures of the offered load takes {Changes.Number(Changes.Rounded(checks))} cores, and "
                + $"{Evidence.Roles(admitting)} have {Changes.Number(cores)}."
            : nodes > 1 ? $" {NumberFormat.Word(nodes)} nodes share those cores." : "";
        // A larger host helps by itself only if its containers may use the new cores.
        bool isHostEnough = isHost && here.Sum(c => c.Cores) >= run.Factor * run.Deployment.HostOf(here[0])!.Cores;
        return Evidence.Found(CauseKinds.Cores, finding + why,
            $"Give {(isHostEnough ? "the hosts" : Evidence.Roles(peers))} {Times} as many cores.",
            isHostEnough ? run.Changes.HostCores(peers, run.Factor) : run.Changes.Cores(peers, run.Factor));
    }

    /// <summary>For admitting nodes whose serial section is busy, which no bottleneck shows; null if it is not.</summary>
    public Diagnosis? SerialSection()
    {
        NodeId[] origins = [.. run.Deployment.Nodes(Scenario.Workload.SubmitTo)];
        double nanoseconds = Scenario.Costs.SerialNs(run.Deployment.Nodes(NodeRole.Validator).Count());
        double share = nanoseconds / 1e9 * run.Result.Throughput.CommittedTps / (Scenario.Workload.ToLeader ? 1 : origins.Length);
        return share < LossCause.Queueing ? null : Thread(
            $"An admitting node spends {NumberFormat.Short(nanoseconds / 1e3)} µs on each transaction in its serial section.",
            run.Deployment.ContainerOf(origins[0]));
    }

    private Diagnosis Thread(string finding, Container container)
    {
        string cause = $"{finding} That work runs on a single thread, so more cores do not help.";
        if (container.Role != NodeRole.Business || Scenario.Workload.SubmitTo != NodeRole.Business)
        {
            return Evidence.Found(CauseKinds.Thread, cause, $"Use cores that are {Times} as fast, or lower the load.",
                $"machine.coreSpeed={Changes.Number(Scenario.Machine.CoreSpeed * run.Factor)}");
        }
        Container[] peers = run.Peers([container]);
        return Evidence.Found(CauseKinds.Thread, cause, "Spread the clients over twice as many business nodes, with twice the memory.",
        [
            .. run.Changes.OfContainers(peers, "nodes", c => Changes.Number(2 * c.Nodes.Count)),
            .. run.Changes.Memory(peers, c => c.Memory * 2),
        ]);
    }

    private Diagnosis Gateway(string finding)
    {
        string batches = Scenario.Workload.Protocol == ClientProtocol.GrpcBatch ? "" : ", or let clients send batches over gRPC";
        (string passing, string which) = run.Deployment.GatewayHosts.Count == 1 ? ("All requests of clients pass through it.", "the")
            : ("The requests of clients are spread evenly over the gateways.", "each");
        return Evidence.Found(CauseKinds.Gateway, $"{finding} {passing}", $"Give {which} gateway {Times} as many cores{batches}.",
            run.Changes.GatewayCores(run.Factor));
    }

    private Diagnosis Link(string finding)
    {
        Bandwidth usual = Scenario.Network.Default.Bandwidth;
        return Evidence.Found(CauseKinds.Link, $"{finding} Its bandwidth, or its packet loss, limits what crosses it.",
            $"Give the link {Times} the bandwidth, or less packet loss.",
            usual.IsUnlimited ? [] : [$"network.default.bandwidth={Changes.BitRate(usual.BitsPerSecond * run.Factor)}"]);
    }

    private Diagnosis Nic(string finding, Container[] here, bool isSending)
    {
        if (isSending && here.Any(c => c.Role == NodeRole.Validator) && Scenario.Consensus.Dissemination == DisseminationMode.Leader
            && Scenario.Workload.SubmitTo == NodeRole.Business && run.Deployment.Nodes(NodeRole.Business).Skip(2).Any())
        {
            return Evidence.Found(CauseKinds.Nic, $"{finding} The leader sends every transaction to every follower.",
                "Let the business nodes send their transactions to all validators.", "consensus.dissemination=parallel");
        }
        Container[] peers = run.Peers(here);
        string Faster(Bandwidth now) => Changes.BitRate(now.BitsPerSecond * run.Factor);
        List<string> overrides =
            [.. run.Changes.OfHosts(peers, "nic", host => host.Nic is { IsUnlimited: false } nic ? Faster(nic) : null)];
        if (!Scenario.Network.Nic.IsUnlimited && peers.Any(c => run.Deployment.HostOf(c)?.Nic is null))
            overrides.Add($"network.nic={Faster(Scenario.Network.Nic)}");
        string why = isSending ? "Its nodes send a copy of each transaction to every node that they serve."
            : "Each of its nodes receives its own copy of every transaction.";
        return Evidence.Found(CauseKinds.Nic, $"{finding} {why}", $"Use NICs with {Times} the bandwidth.", overrides);
    }

    private Diagnosis Window(string finding)
    {
        ByteCount window = LoadWindows.OfBodies(Scenario);
        long cap = Scenario.Mempool.MaxInFlight, factor = 2L * run.Factor;
        if (cap > 0 && (cap * run.TransactionBytes <= window.Bytes || Scenario.Mempool.InFlightScope == InFlightScope.Leader))
        {
            return Evidence.Found(CauseKinds.Window,
                $"{finding} `mempool.maxInFlight` allows only {NumberFormat.Plural(cap, "transaction")} on the way to finality.",
                "Remove that limit.", "mempool.maxInFlight=0");
        }
        string cause = $"{finding} A node may have only {NumberFormat.Bytes(window.Bytes)} on the way to the validators.";
        ByteCount larger = Changes.Size(window.Bytes * factor);
        string[] connection = larger > Scenario.Network.Window ? [$"network.window={larger}"] : [];
        if (Scenario.Batching.Window is not null)
            return Evidence.Found(CauseKinds.Window, cause, "Raise `batching.window`.", [$"batching.window={larger}", .. connection]);
        if (window >= Scenario.Network.Window)
            return Evidence.Found(CauseKinds.Window, cause, "Raise `network.window`.", connection);
        Container[] validators = [.. run.Deployment.Containers.Where(c => c.Role == NodeRole.Validator)];
        return Evidence.Found(CauseKinds.Window, $"{cause} That follows from the memory that the validators have left.",
            "Give the validators more memory.",
            run.Changes.Memory(validators, c => Changes.Size(c.Memory.Bytes + ((c.Memory - c.FixedMemory).Bytes * factor))));
    }
}
