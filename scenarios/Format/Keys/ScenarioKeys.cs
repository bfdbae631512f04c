using Aurigraph.Scenarios.Capsules;
using Aurigraph.Scenarios.Chaos;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Keys;

/// <summary>Top-level keys of a scenario.</summary>
internal static class ScenarioKeys
{
    /// <summary>Name and version of the file format.</summary>
    public const string FormatName = "aurigraph.sim/1";

    public static readonly Key<KeyValues> Capsule = new("capsule", CapsuleKeys.Group,
        "Marks a scenario that `fuzz` or `shrink` wrote because it fails.") { DefaultNote = "none" };
    public static readonly Key<string> Schema = new("schema", TextShape.Exactly(FormatName),
        "Name and version of the file format.") { IsRequired = true };
    public static readonly Key<string> Name = new("name", TextShape.Name,
        "Name of the scenario and of its output folder.") { IsRequired = true };
    public static readonly Key<string> Description = new("description", TextShape.Free,
        "What the scenario shows.") { DefaultNote = "empty" };
    public static readonly Key<ulong> Seed = new("seed", new SeedShape(),
        "Seed of all random numbers. The same file, seed and program version give the same trace on every machine.") { Default = "42" };
    public static readonly Key<Duration> Warmup = new("warmup", Quantities.Time,
        "Time at the start of the load that the results leave out.") { Default = "5s" };
    public static readonly Key<Duration> Duration = new("duration", Quantities.Time.Positive(),
        "Length of the measurement window.") { Default = "30s" };
    public const int UsualDrainSeconds = 10;
    public static readonly Key<Duration> Drain = new("drain", Quantities.Time,
        "Longest time that a run continues after the load stops. It ends earlier once no transaction is in flight, all running " +
        "nodes agree, and no change of members is pending. A `batching.maxDelay` above 5s is added to the default.")
    { Default = $"{UsualDrainSeconds}s" };

    public static readonly Key<KeyValues> Deployment = new("deployment",
        new PartShape("deployments", "a deployment", DeploymentKeys.Group, DeploymentKeys.Name),
        "Containers and the nodes in them.") { IsRequired = true };
    public static readonly Key<KeyValues> Network = new("network",
        new PartShape("networks", "a network", NetworkKeys.Group, null) { Base = NetworkKeys.Base },
        "Links between containers.") { Default = "lan-10g" };
    public static readonly Key<KeyValues> Consensus = new("consensus", ConsensusKeys.Group,
        "Settings of the consensus protocol.") { Default = "{}" };
    public static readonly Key<KeyValues> Batching = new("batching", NodeKeys.Batching, "When a node closes a batch.") { Default = "{}" };
    public static readonly Key<KeyValues> Observers = new("observers", ObserverKeys.Group,
        "How the committed stream reaches observers: the slim nodes that follow it.") { DefaultNote = "validators serve them directly" };
    public static readonly Key<KeyValues> Mempool = new("mempool", NodeKeys.Mempool,
        "How many transactions a node holds at a time.") { Default = "{}" };
    public static readonly Key<KeyValues> Node = new("node", NodeKeys.Node,
        "Threads of a process, and how many transactions a node applies in parallel.") { Default = "{}" };
    public static readonly Key<KeyValues> Runtime = new("runtime", NodeKeys.Runtime,
        "Base memory and pauses of each process.") { Default = "{}" };
    public static readonly Key<KeyValues> Storage = new("storage", NodeKeys.Storage, "State store and durability.") { Default = "{}" };
    public static readonly Key<KeyValues> Crypto = new("crypto", NodeKeys.Crypto, "Signatures of transactions.") { Default = "{}" };
    public static readonly Key<KeyValues> Costs = new("costs", new PartShape("costs", "a cost table", CostKeys.Group, CostKeys.Name),
        "CPU time of each operation, and speed of the disk.") { Default = "reference" };
    public static readonly Key<KeyValues> Machine = new("machine", NodeKeys.Machine,
        "How the target machine differs from the one that the costs were measured on.") { Default = "{}" };
    public static readonly Key<string> Application = new("application", TextShape.Name,
        "Transaction logic that the nodes run: the built-in `payments`, or the application of your own program.")
        { DefaultNote = "`payments`" };
    public static readonly Key<KeyValues> Execution = new("execution", ExecutionKeys.Group,
        "With your own application: which log entries belong to its earlier versions, and which calls are skipped.")
        { DefaultNote = "the program's version executes every call" };

    public static readonly Key<KeyValues> Workload = new("workload", WorkloadKeys.Group, "Load that clients offer.") { IsRequired = true };
    public static readonly Key<IReadOnlyList<ListItem<KeyValues>>> Faults = new("faults",
        new ListShape<KeyValues>(FaultKeys.Shape, 0, 1_000),
        "Faults to inject. Their times count from the start of the run, warm-up included.") { Default = "[]" };
    public static readonly Key<KeyValues> Chaos = new("chaos", ChaosKeys.Group,
        "Random faults, drawn from the seed. The resolved scenario lists them under `faults`.") { DefaultNote = "none" };
    public static readonly Key<IReadOnlyList<ListItem<string>>> Thresholds = new("thresholds",
        new ListShape<string>(TextShape.Threshold, 0, 1_000),
        "Conditions that the result must meet, each in the form METRIC OP VALUE.") { Default = "[]" };

    public static readonly Key<bool> Checks = new("checks", new ChoiceShape<bool>(("on", true), ("off", false)),
        "Whether safety properties are checked during the run. Results and trace are the same either way.") { Default = "on" };
    public static readonly Key<bool> Liveness = new("liveness", new ChoiceShape<bool>(("on", true), ("off", false)),
        "Whether the run must recover: when `drain` is over, every transaction must be final or rejected, and all running nodes " +
        "must have applied the same entries. No node may run out of memory or disk without a fault. Once a quorum is back, commits " +
        "must resume within 20 election timeouts. Otherwise the run counts as a violation.") { Default = "off" };
    public static readonly Key<bool> Undecided = new("undecided", new ChoiceShape<bool>(("fail", true), ("pass", false)),
        "Whether a run fails (exit code 3) if the history of `workload.operations` is too complex to check.") { Default = "fail" };
    public static readonly Key<KeyValues> Safety = new("safety", new GroupShape("the safety group", Checks, Liveness, Undecided),
        "Safety checks.") { Default = "{}" };

    public static readonly Key<KeyValues> Simulation = new("simulation", SimulationKeys.Group,
        "How much of a node a simulation runs.") { DefaultNote = "`detail: sizes`" };
    public static readonly Key<KeyValues> Live = new("live", LiveKeys.Group,
        "Settings of live runs: addresses, certificates and share of the cores.") { DefaultNote = "a cluster on this machine" };

    public static readonly GroupShape Root = new("a scenario", Schema, Name, Description, Seed, Warmup, Duration, Drain, Deployment,
        Network, Consensus, Batching, Observers, Mempool, Node, Runtime, Storage, Crypto, Costs, Machine, Application, Execution, Workload,
        Faults, Chaos, Thresholds, Safety, Simulation, Live, Capsule);
}
