using System.Diagnostics;
using System.Globalization;
using System.Text.Json;
using Aurigraph.Experiment;
using Aurigraph.Live.Compute;
using Aurigraph.Live.Nodes;
using Aurigraph.Live.Time;
using Aurigraph.Node;
using Aurigraph.Node.Batches;
using Aurigraph.Storage;
using Aurigraph.Storage.Machines;
using Aurigraph.Storage.States;
using Aurigraph.Units;
using Aurigraph.Worlds;

namespace Aurigraph.Benchmarks.Roles;

/// <summary>The two processes of a role: the node under test, and the stand-ins for all its peers. Stand-ins run the real protocol, but
/// keep no accounts and have no disk.</summary>
internal static class RoleProcess
{
    /// <summary>Several times what the load lets the node under test lag. With many more, the collections of the stand-ins limit the
    /// rate.</summary>
    private const int BodiesKept = 100;

    /// <summary>About what the pool of a validator with 512 MB may keep.</summary>
    private const long IdleBodyBytes = 40_000_000;

    private static readonly TimeSpan Warmup = TimeSpan.FromSeconds(14);
    private static readonly TimeSpan Window = TimeSpan.FromSeconds(10);
    private static readonly Duration ReportInterval = Duration.FromMilliseconds(20);

    /// <summary>Runs the node under test. It keeps printing how many transactions it has applied, and ends with its
    /// <see cref="ThreadUse"/> as JSON.</summary>
    public static void RunNode(Role role, ExperimentDefinition experiment, string folder)
    {
        NodeSettings settings = SettingsOf(experiment, role.Node) with { Accounts = LedgerSetup.AccountsOf(experiment) };
        var bodies = new BodyPool(PooledBodies.BytesMin, IdleBodyBytes);
        NodeStorageSettings stored = StorageOf(experiment, settings) with { Bodies = bodies };
        NodeStorage storage = StorageProvider.Open(LocalMachine.At(folder), stored, Fail, TimeProvider.System);
        using var threads = new ThreadedCompute(Environment.ProcessorCount, Fail);
        var compute = new TimedCompute(threads);
        var node = new RoleNode(settings, storage.Log, storage.State, storage.Archive, compute, bodies);
        Start(experiment, [node], Granularity.SubmissionPause, () => node.Applied);
        var clock = Stopwatch.StartNew();
        ThreadUse UseAt(TimeSpan time)
        {
            for (; clock.Elapsed < time; PreciseSleep.Until(MonotonicClock.Instance.Now + ReportInterval))
                Console.WriteLine(node.Applied);
            return new ThreadUse(clock.Elapsed.TotalSeconds, node.Applied, node.LoopNanoseconds, storage.Counters.WriterNanoseconds,
                compute.ApplyingNanoseconds);
        }
        ThreadUse start = UseAt(Warmup);
        Console.WriteLine(JsonSerializer.Serialize(UseAt(Warmup + Window).Since(start)));
    }

    /// <summary>Runs the stand-ins until the input ends. Each line of it says what the node under test has applied.</summary>
    public static void RunStandIns(Role role, ExperimentDefinition experiment)
    {
        using var compute = new ThreadedCompute(1, Fail);
        RoleNode StandIn(NodeId id)
        {
            NodeSettings settings = SettingsOf(experiment, id);
            // A submission that is a whole batch needs no copy.
            OriginSettings origin = settings.Origin with { BatchTransactions = DueWithin(experiment, experiment.Batching.MaxDelay) };
            var disk = new StandInDisk(BodiesKept);
            return new RoleNode(settings with { Origin = origin }, disk, new MemoryStateStore(), disk, compute);
        }
        long applied = 0;
        RoleNode[] standIns = [.. experiment.Deployment.AllNodes.Where(id => id != role.Node).Select(StandIn)];
        Start(experiment, standIns, experiment.Batching.MaxDelay, () => Interlocked.Read(ref applied));
        while (Console.ReadLine() is { } line)
            Interlocked.Exchange(ref applied, long.Parse(line, CultureInfo.InvariantCulture));
    }

    /// <summary>Ends the process, because a node cannot continue.</summary>
    public static void Fail(Exception cause)
    {
        Console.Error.WriteLine(cause);
        Environment.Exit(1);
    }

    private static void Start(ExperimentDefinition experiment, RoleNode[] nodes, Duration pause, Func<long> slowest)
    {
        Dictionary<NodeId, RoleNode> neighbours = nodes.ToDictionary(node => node.Settings.Self);
        foreach (RoleNode node in nodes)
            _ = node.Start(experiment, neighbours);
        foreach (RoleNode origin in nodes.Where(node => node.Settings.IsOrigin))
            new RoleLoad(experiment, origin, DueWithin(experiment, pause), slowest).Start();
    }

    private static int DueWithin(ExperimentDefinition experiment, Duration time) =>
        (int)(experiment.Workload.PeakRate * time.Seconds / experiment.Deployment.Nodes(NodeRole.Business).Count());

    private static NodeSettings SettingsOf(ExperimentDefinition experiment, NodeId id)
    {
        NodeSettings settings = new NodeSettingsBuilder(experiment).Build(experiment.Deployment.ContainerOf(id), 0);
        var timeout = Duration.FromSeconds(id == Role.Leader ? 1 : 60);
        return settings with { Replica = settings.Replica with { ElectionTimeoutMin = timeout, ElectionTimeoutMax = timeout * 1.5 } };
    }

    private static NodeStorageSettings StorageOf(ExperimentDefinition experiment, NodeSettings node)
    {
        var stored = NodeStorageSettings.Of(experiment.Live.Cluster, node.Self, experiment.Deployment.ContainerOf(node.Self),
            experiment.Storage, null, experiment.Workload.Accounts.AtStart);
        return stored with { State = stored.State with { WholeAccounts = node.KeepsAccounts ? node.Accounts : null } };
    }
}
