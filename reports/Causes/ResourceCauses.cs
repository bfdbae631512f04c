using Aurigraph.Capacity.Planning;
using Aurigraph.Experiment;
using Aurigraph.Experiment.Faults;
using Aurigraph.Measurement;
using Aurigraph.Measurement.Profiles;
using Aurigraph.NetworkModels;
using Aurigraph.Reports.Profiles;
using Aurigraph.Reports.Text;
using Aurigraph.Units;

namespace Aurigraph.Reports.Causes;

/// <summary>Explains why a resource is saturated, and how to relieve it.</summary>
internal sealed class ResourceCauses(Evidence run)
{
    private ExperimentDefinition Scenario => run.Experiment;

    private string Times => Evidence.Times(run.Factor);

    /// <summary>The diagnosis for a busy resource; null if it is none.</summary>
    public Diagnosis? Of(Bottleneck busy)
    {
        string load = LossCause.Use(busy);
        return Of(busy, $"{char.ToUpperInvariant(load[0])}{load[1..]}.");
    }

    /// <summary>The same, after sentences that say why the resource matters. What it spent its time on decides the remedy.</summary>
    public Diagnosis? Of(Bottleneck busy, string lead)
    {
        ResourceUse? use = run.Result.Profile.UseOf(busy);
        string finding = use is null ? lead : $"{lead} {WorkWords.Sentence(use)}{MixCauses.Of(run, use.Largest)}";
        Container[] here = run.At(busy.Place);
        var cpu = new CpuCauses(run, finding, use);
        return busy switch
        {
            { Part: "gateway" } => Gateway(finding),
            { Part: "link" } => Link(finding),
            { Resource: "none" or "" } or { Part: Bottleneck.StreamWindow } => null,
            // Only a live run has places that are not in the scenario.
            _ when here.Length == 0 => Evidence.Found(CauseKinds.Cores, $"{finding} All nodes and the clients share that machine.",
                "Run a slowed scale model with `--slowdown auto`, or spread the nodes over machines with `--cluster`."),
            { Part: "log-writer" or "archive-writer" } when WaitsMostlyForDisk(busy, here[0]) =>
                new StorageCauses(run).Busy(ResourcePlace.OfContainer(here[0].Id), lead, WorkKind.LogWrites),
            { Part: not null } => cpu.Thread(here[0]),
            { Resource: "disk" } => new StorageCauses(run).Busy(busy.Place, finding, use?.Largest),
            { Resource: "cpu" } => cpu.Cores(here, isHost: busy.Place.Kind == PlaceKind.Host),
            { Resource: "apply" } => cpu.Apply(here[0]),
            { Resource: "memory" } => Memory(finding, here),
            { Resource: "window" } => Window(finding),
            _ => Nic(finding, here, isReplicating: busy.Resource == "egress" && use?.Largest is null or WorkKind.Replication),
        };
    }

    /// <summary>The busiest of the cores, the NIC and the disk of a container.</summary>
    public Bottleneck Busiest(string containerId)
    {
        ContainerFigures? c = run.Result.Containers.FirstOrDefault(figures => figures.Id == containerId);
        if (c is null)
            return new Bottleneck("none", "", 0);
        double host = run.Result.Hosts.FirstOrDefault(h => h.Id == c.Host)?.CpuUtilisation ?? 0;
        var own = ResourcePlace.OfContainer(c.Id);
        Bottleneck[] all =
        [
            Bottleneck.At("cpu", own, c.CpuUtilisation), Bottleneck.At("cpu", ResourcePlace.OfHost(c.Host ?? ""), host),
            Bottleneck.At("disk", own, c.DiskUtilisation), Bottleneck.At("egress", own, c.EgressUtilisation),
            Bottleneck.At("ingress", own, c.IngressUtilisation),
        ];
        return all.MaxBy(b => b.Utilisation)!;
    }

    /// <summary>For containers that were killed for their memory, or refused work for lack of it.</summary>
    public Diagnosis Memory(string finding, Container[] containers)
    {
        Container[] peers = run.Peers(containers);
        long taken = Scenario.Faults.OfType<MemoryFault>().Sum(fault => fault.Bytes.Bytes);
        string left = NumberFormat.Bytes(Math.Max(0, (containers[0].Memory - containers[0].FixedMemory).Bytes));
        ByteCount LimitOf(Container c) => Estimates.Size((2 * Math.Max(c.Memory.Bytes, c.FixedMemory.Bytes)) + taken);
        return Evidence.Found(CauseKinds.Memory,
            $"{finding} Runtime, cache and write buffers leave {left} for the load"
                + (taken > 0 ? $", and faults take up to {NumberFormat.Bytes(taken)}." : "."),
            $"Give {Evidence.Roles(peers)} more memory: {NumberFormat.Bytes(LimitOf(containers[0]).Bytes)} for {containers[0].Id}.",
            run.Memory(peers, LimitOf));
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
            run.Memory(small, c => Estimates.Size(1.5 * Needed(c))));
    }

    /// <summary>For rejections while no resource is saturated.</summary>
    public Diagnosis Mempool()
    {
        MempoolSettings mempool = Scenario.Mempool;
        long byBytes = mempool.MaxBytes.Bytes / run.TransactionBytes, room = Math.Max(1, Math.Min(mempool.MaxTransactions, byBytes));
        long larger = (long)Math.Min(1e9, Estimates.Rounded(room * 2.0 * run.Factor));
        List<string> overrides = [];
        if (larger > mempool.MaxTransactions)
            overrides.Add($"mempool.maxTransactions={larger}");
        if (larger > byBytes)
            overrides.Add($"mempool.maxBytes={Estimates.Size((double)larger * run.TransactionBytes)}");
        return Evidence.Found(CauseKinds.Mempool,
            $"A node's mempool keeps each transaction until it is final, and has room for only {NumberFormat.Count(room)} of them.",
            $"Make room for {NumberFormat.Count(larger)} transactions in each mempool.", overrides);
    }

    /// <summary>For admitting nodes whose serial section is busy, which no bottleneck shows; null if it is not.</summary>
    public Diagnosis? SerialSection()
    {
        NodeId[] origins = [.. run.Deployment.Nodes(Scenario.Workload.SubmitTo)];
        double nanoseconds = Scenario.Costs.SerialNs(run.Deployment.Nodes(NodeRole.Validator).Count());
        double share = nanoseconds / 1e9 * run.Result.Throughput.CommittedTps / (Scenario.Workload.ToLeader ? 1 : origins.Length);
        string finding = $"An admitting node spends {NumberFormat.Short(nanoseconds / 1e3)} µs on each transaction in its serial section.";
        return share < LossCause.Queueing ? null : new CpuCauses(run, finding, use: null).Thread(run.Deployment.ContainerOf(origins[0]));
    }

    /// <summary>A writer is also busy while the disk takes its bytes.</summary>
    private bool WaitsMostlyForDisk(Bottleneck writer, Container container) =>
        run.Result.Containers.Any(c => c.Id == container.Id && c.DiskUtilisation > writer.Utilisation / 2);

    private Diagnosis Gateway(string finding)
    {
        string batches = Scenario.Workload.Protocol == ClientProtocol.GrpcBatch ? "" : ", or let clients send batches over gRPC";
        (string passing, string which) = run.Deployment.GatewayHosts.Count == 1 ? ("All requests of clients pass through it.", "the")
            : ("The requests of clients are spread evenly over the gateways.", "each");
        return Evidence.Found(CauseKinds.Gateway, $"{finding} {passing}", $"Give {which} gateway {Times} as many cores{batches}.",
            run.Overrides(Upgrade.Gateways(run.Factor)));
    }

    /// <summary>For a link that is narrow or loses packets.</summary>
    public Diagnosis Link(string finding)
    {
        LinkModel link = Scenario.Network.Default;
        LinkModel wider = link with { Bandwidth = Estimates.OfNetwork(link.Bandwidth, run.Factor) };
        IEnumerable<string> better = run.Overrides(Settings.Of(e => e with { Network = e.Network with { Default = wider } }));
        return Evidence.Found(CauseKinds.Link, $"{finding} Its bandwidth, or its packet loss, limits what crosses it.",
            $"Give the link {Times} the bandwidth, or less packet loss.", link.Loss > 0 ? better.Append("network.default.loss=0") : better);
    }

    private Diagnosis Nic(string finding, Container[] here, bool isReplicating)
    {
        if (isReplicating && here.Any(c => c.Role == NodeRole.Validator) && Scenario.Consensus.Dissemination == DisseminationMode.Leader
            && Scenario.Workload.SubmitTo == NodeRole.Business && run.Deployment.Nodes(NodeRole.Business).Skip(2).Any())
        {
            return Evidence.Found(CauseKinds.Nic, $"{finding} The leader sends every transaction to every follower.",
                "Let the business nodes send their transactions to all validators.", "consensus.dissemination=parallel");
        }
        return Evidence.Found(CauseKinds.Nic, finding, $"Use NICs with {Times} the bandwidth.",
            run.Overrides(Upgrade.Nics(nic => Estimates.OfNetwork(nic, run.Factor), run.Peers(here))));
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
        ByteCount larger = Estimates.Size(window.Bytes * factor);
        string[] connection = larger > Scenario.Network.Window ? [$"network.window={larger}"] : [];
        if (Scenario.Batching.Window is not null)
            return Evidence.Found(CauseKinds.Window, cause, "Raise `batching.window`.", [$"batching.window={larger}", .. connection]);
        if (window >= Scenario.Network.Window)
            return Evidence.Found(CauseKinds.Window, cause, "Raise `network.window`.", connection);
        Container[] validators = [.. run.Deployment.Containers.Where(c => c.Role == NodeRole.Validator)];
        return Evidence.Found(CauseKinds.Window, $"{cause} That follows from the memory that the validators have left.",
            "Give the validators more memory.",
            run.Memory(validators, c => Estimates.Size(c.Memory.Bytes + ((c.Memory - c.FixedMemory).Bytes * factor))));
    }
}
