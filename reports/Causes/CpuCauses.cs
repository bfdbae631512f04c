using Aurigraph.Capacity.Planning;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Measurement.Profiles;
using Aurigraph.Units;

namespace Aurigraph.Reports.Causes;

/// <summary>Remedies for cores, single threads and applying. Where a setting removes the work that fills them, it comes before more
/// hardware.</summary>
/// <param name="run">The run.</param>
/// <param name="finding">Sentences that name the resource and its uses.</param>
/// <param name="use">What the resource spent its time on; null if that was not measured.</param>
internal sealed class CpuCauses(Evidence run, string finding, ResourceUse? use)
{
    /// <summary>Without this share of its work, a resource gets half as much again done.</summary>
    private const double WorthRemoving = 1.0 / 3;

    /// <summary>Removing this share of the work gains more than twice the cores would.</summary>
    private const double EnoughAlone = 0.55;

    private const int ParallelismMax = 1_024;

    private ExperimentDefinition Scenario => run.Experiment;

    private string Times => Evidence.Times(run.Factor);

    /// <summary>For cores that are saturated, or whose quota runs out.</summary>
    public Diagnosis Cores(Container[] here, bool isHost)
    {
        if (use is { Largest: WorkKind.StateReads } && use.ShareOf(WorkKind.StateReads, WorkKind.StateWrites) >= EnoughAlone)
            return new StorageCauses(run).SlowReads(finding) with { Kind = CauseKinds.Cores };
        Diagnosis more = MoreCores(here, isHost);
        if (Avoidable(CauseKinds.Cores) is not { Remedy: var setting })
            return more;
        return more with
        {
            Remedy = use?.ShareOf(WorkKind.Requests, WorkKind.Compression) >= EnoughAlone ? setting
                : new Remedy($"{setting.Text} {more.Remedy.Text}", [.. setting.Overrides, .. more.Remedy.Overrides]),
        };
    }

    private Diagnosis MoreCores(Container[] here, bool isHost)
    {
        int nodes = here.Sum(c => c.Nodes.Count);
        // More cores stay idle unless contracts may use them, and more threads only compete for the cores that are full.
        if (use?.Largest == WorkKind.Contracts && !isHost && here[0].Cores >= nodes * Scenario.ApplyParallelism)
            return Apply(here[0], full: run.Peers(here));
        // Validators and business nodes all execute every contract, so those with hardly more cores would be next.
        double enough = run.Factor * here[0].Cores / here[0].Nodes.Count;
        Container[] peers = use?.Largest == WorkKind.Contracts && !isHost
            ? [.. Executing.Where(c => c.Cores / c.Nodes.Count < enough)] : run.Peers(here);
        // A larger host helps by itself only if its containers may use the new cores.
        bool isHostEnough = isHost && here.Sum(c => c.Cores) >= run.Factor * run.Deployment.HostOf(here[0])!.Cores;
        return Evidence.Found(CauseKinds.Cores, nodes > 1 ? $"{finding} {NumberFormat.Word(nodes)} nodes share those cores." : finding,
            $"Give {(isHostEnough ? "the hosts" : Evidence.Roles(peers))} {Times} as many cores.",
            run.Overrides(isHostEnough ? Upgrade.HostCores(run.Factor, peers) : Upgrade.Cores(run.Factor, peers)));
    }

    /// <summary>For one thread of a node in a container.</summary>
    public Diagnosis Thread(Container container)
    {
        if (Avoidable(CauseKinds.Thread) is { } setting)
            return setting;
        string cause = $"{finding} That work runs on a single thread, so more cores do not help.";
        // Every node gets and applies all transactions, so more nodes divide only the work for clients.
        bool servesClients = container.Role == NodeRole.Business && Scenario.Workload.SubmitTo == NodeRole.Business
            && use?.Largest is null or WorkKind.Requests or WorkKind.Queries;
        if (!servesClients)
            return Evidence.Found(CauseKinds.Thread, cause, $"Use cores that are {Times} as fast, or lower the load.", run.FasterCores);
        Container[] peers = run.Peers([container]);
        return Evidence.Found(CauseKinds.Thread, cause, "Spread the clients over twice as many business nodes, with twice the memory.",
            run.Overrides(Upgrade.Memory(c => c.Memory * 2, peers),
                design => design.Shaped(container.Role, now => (now.Count, 2 * now.Nodes))));
    }

    /// <summary>For a node that is slow at applying entries. Containers whose cores are full get more of them in any case.</summary>
    public Diagnosis Apply(Container container, Container[]? full = null)
    {
        var store = StoreModel.Of(Scenario, container);
        bool reads = use is null ? store.ReadSecondsPerTransaction > store.ExecuteSecondsPerTransaction
            : use.Largest == WorkKind.StateReads;
        if (reads && Scenario.LooksUpState())
        {
            return new StorageCauses(run).SlowReads(
                finding, $"The cache of the state store serves {NumberFormat.Percent(store.HitRatio)} of the reads.");
        }
        if (use?.Largest == WorkKind.Queries)
            return Thread(container);
        int lanes = Math.Min(ParallelismMax, Scenario.ApplyParallelism * run.Factor);
        if (WithoutThreads(store) is { } serial)
            return serial;
        Container[] few = [.. Executing.Where(c => c.Cores < lanes * c.Nodes.Count).Union(full ?? [])];
        return Evidence.Found(CauseKinds.Apply,
            $"{finding} A node applies {NumberFormat.Plural(store.Parallelism, "transaction")} at a time, and each takes "
                + $"{NumberFormat.Short(store.ApplyNs / 1e3)} µs on average.",
            $"Apply {lanes} transactions at a time{(few.Length > 0 ? ", on more cores" : "")}. "
                + $"Those that share {(store.Execution.IsHotRecord ? "a record" : "an account")} still wait for each other.",
            [$"node.applyParallelism={lanes}", .. run.Overrides(Upgrade.Cores(run.Factor, few))]);
    }

    private Container[] Executing => [.. run.Deployment.Containers.Where(c => c.Role != NodeRole.Slim)];

    /// <summary>The remedy where more threads would not apply a batch faster; null if they would.</summary>
    private Diagnosis? WithoutThreads(StoreModel store)
    {
        Diagnosis Faster(string why, string remedy) => Evidence.Found(CauseKinds.Apply, $"{finding} {why}", remedy, run.FasterCores);

        ExecutionModel work = store.Execution;
        if (work.ParallelNs == 0)
            return Faster("The transactions are too short to gain from threads.", "Use faster cores.");
        if (work.IsHotOn(store.Parallelism))
        {
            return Faster(
                $"{NumberFormat.Percent(work.HotNs / work.ParallelNs)} of the work changes one {work.HotNoun}, and cannot run in parallel.",
                $"Spread that work over more {work.HotNoun}s, or use faster cores.");
        }
        double inBatch = (run.Result.Batches.MeanTransactions ?? 1) * (MixCauses.Heaviest(run, kind => kind.CpuNs)?.Share ?? 1);
        return inBatch >= 2 * store.Parallelism ? null : Faster("More threads would not help, because a batch has few of them.",
            "Make those transactions cheaper, or use faster cores.");
    }

    private Diagnosis? Avoidable(string kind)
    {
        if (use?.ShareOf(WorkKind.Requests, WorkKind.Queries) >= WorthRemoving && Scenario.Workload.Protocol.Polls())
        {
            return Evidence.Found(kind, finding, "Let clients send batches over gRPC instead of single requests.",
                "workload.client.protocol=grpc-batch");
        }
        return use?.ShareOf(WorkKind.Compression) >= WorthRemoving
            ? Evidence.Found(kind, finding, "Turn compression off, if the network has the bandwidth.",
                "network.compression.codec=none")
            : null;
    }
}
