using System.Collections.Concurrent;
using System.Diagnostics.CodeAnalysis;
using Aurigraph.Experiment;
using Aurigraph.Live.Compute;
using Aurigraph.Live.Endpoints;
using Aurigraph.Live.Logging;
using Aurigraph.Live.Membership;
using Aurigraph.Live.Memory;
using Aurigraph.Live.Network;
using Aurigraph.Live.Nodes.Orders;
using Aurigraph.Live.Services;
using Aurigraph.Live.Transactions;
using Aurigraph.Live.Warming;
using Aurigraph.Storage;
using Aurigraph.Units;

namespace Aurigraph.Live.Nodes;

/// <summary>Runs the live nodes of one process. They share a memory budget, the threads for long work and one membership of the
/// cluster. Each has its own loop, stores and ports, so it can start and crash alone.
/// <para>Calls for different nodes may overlap; those for one node must not.</para></summary>
/// <param name="options">The nodes and their settings.</param>
public sealed class NodeHost(NodeHostOptions options) : IAsyncDisposable
{
    private readonly ConcurrentDictionary<NodeId, LiveNode> _running = new();
    private readonly OpenParts _opened = new();

    // Nodes start one at a time: opening a store takes memory that the budget has only once.
    [SuppressMessage("Usage", "CA2213", Justification = "Starts may still wait for it, and it has no handle.")]
    private readonly SemaphoreSlim _starting = new(1);
    private SharedParts? _shared;
    private ProcessWarmUp? _warmUp;
    private volatile bool _isClosed;

    // The failure of a job since the latest start began. A node executes its log while it starts, before it counts as running.
    private Exception? _failureOfJob;

    /// <summary>Once a node has started: completes when the process has warmed up. It never fails.</summary>
    public Task Warm => _warmUp?.Done ?? Task.CompletedTask;

    /// <summary>Whether an exception of <see cref="StartAsync"/> means that the settings, the data or the machine do not let the node
    /// start. Its message then says what to do, and is in the log.</summary>
    public static bool IsRefusal(Exception problem) => problem is StorageException or ListenException or CertificateException
        or ClusterSecretException or EndpointsUnavailableException or MemoryLimitException or ServiceException;

    /// <summary>Whether a node runs and can continue.</summary>
    public bool IsUp(NodeId node) => _running.TryGetValue(node, out LiveNode? running) && !running.IsBroken;

    /// <summary>Starts a node that does not run, from its durable data.</summary>
    /// <exception cref="MemoryLimitException">The nodes of the process do not fit into its memory limit.</exception>
    /// <exception cref="StorageException">The data folder cannot be used, or its data is damaged.</exception>
    /// <exception cref="ListenException">The node cannot listen on one of its addresses.</exception>
    /// <exception cref="CertificateException">The certificates cannot be used.</exception>
    /// <exception cref="ClusterSecretException">The secret of the cluster cannot be used, or is missing.</exception>
    /// <exception cref="EndpointsUnavailableException">The HTTP endpoints cannot listen on their address.</exception>
    /// <exception cref="ServiceException">The password file of a service that the node uses cannot be read.</exception>
    public async Task StartAsync(NodeId node)
    {
        await _starting.WaitAsync().ConfigureAwait(false);
        try
        {
            ObjectDisposedException.ThrowIf(_isClosed, this);
            _shared ??= Share();
            Volatile.Write(ref _failureOfJob, null);
            LiveNode started = _running[node] = await LiveNode.StartAsync(node, options, _shared).ConfigureAwait(false);
            if (Interlocked.Exchange(ref _failureOfJob, null) is { } failure)
                started.Break(failure);
            _shared.Membership.SetRunning(node, isRunning: true);
            _warmUp?.OnNodeUp();
        }
        catch (Exception refused) when (IsRefusal(refused))
        {
            options.Logs.For(node).Fail($"does not start: {refused.Message}");
            throw;
        }
        finally
        {
            _starting.Release();
        }
    }

    /// <summary>Carries out an order of a live run, if the node runs. Faults have no effect unless the nodes take them
    /// (<see cref="NodeHostOptions.TakesFaults"/>).</summary>
    public void Obey(NodeId node, NodeOrder order) => _running.GetValueOrDefault(node)?.Obey(order);

    /// <summary>Stops a node as a crash would, if it runs: it sends nothing more, and its queued writes are lost. Without
    /// <see cref="NodeHostOptions.TakesFaults"/> they are completed.</summary>
    public async Task CrashAsync(NodeId node)
    {
        if (!_running.TryRemove(node, out LiveNode? running))
            return;
        running.Crash();
        _shared!.Membership.SetRunning(node, isRunning: false);
        await running.DisposeAsync().ConfigureAwait(false);
    }

    /// <summary>Stops all nodes in an orderly way.</summary>
    public async ValueTask DisposeAsync()
    {
        _isClosed = true;
        await _starting.WaitAsync().ConfigureAwait(false);
        _starting.Release();
        await Task.WhenAll(_running.Values.Select(n => n.DisposeAsync().AsTask())).ConfigureAwait(false);
        _running.Clear();
        await _opened.DisposeAsync().ConfigureAwait(false);
    }

    private SharedParts Share()
    {
        ExperimentDefinition experiment = options.Experiment;
        NodeId[] nodes = [.. options.Nodes.Order()];
        Container[] containers = [.. nodes.Select(experiment.Deployment.ContainerOf).DistinctBy(c => c.Id)];
        ProcessBudget budget = Budget(nodes, containers);
        NodeCredentials credentials = _opened.Add(NodeCredentials.Load(experiment.Live, nodes[0]));
        var addresses = new AddressBook(experiment);
        ClusterMembership.RequirePort(experiment, nodes[0], addresses);
        if (KernelBuffers.Shortage(experiment) is { } shortage)
            options.Logs.For(nodes).Warn(shortage);
        if (experiment.Live.Services.Jaeger is { } jaeger)
            _opened.Add(new BackgroundWork(stop => WarnOfJaegerAsync(jaeger, nodes, stop)));
        int threads = Math.Min(Environment.ProcessorCount, containers.Sum(c => Math.Min(c.WholeCores, c.Threads)));
        ThreadedCompute compute = _opened.Add(new ThreadedCompute(threads, BreakAll) { ApplySlowdown = experiment.Live.HardwareSlowdown });
        AccountKeys? keys = Keys(nodes);
        ClusterMembership membership = _opened.Add(new ClusterMembership(options, nodes, addresses, credentials));
        if (options.OwnsProcess)
            _warmUp = _opened.Add(new ProcessWarmUp(membership, limit => PractiseAsync(nodes, budget, keys, limit)));
        TransferVerifier? verifier = keys is null ? null : new(keys) { FormsGroups = options.Experiment.Live.GroupsSignatures };
        return new SharedParts(budget, compute, verifier, membership,
            options.JournalFolder is null ? null : _opened.Add(new UsageSampler()), Warm);
    }

    private Task PractiseAsync(NodeId[] nodes, ProcessBudget budget, AccountKeys? keys, CancellationToken limit)
    {
        if (keys is not null)
            new TransferVerifier(keys).Practise();
        bool servesClients = nodes.Any(node => node.Role == options.Experiment.Workload.SubmitTo);
        if (!servesClients || budget.Limit - budget.Least < PracticeLoad.Memory)
            return Task.CompletedTask;
        var practice = new PracticeLoad(options.Experiment, keys, cause => options.Logs.For(nodes).Warn(cause));
        return practice.RunAsync(PracticeLoad.TransfersOfNode, limit);
    }

    /// <summary>Spans that do not arrive are dropped without a word, so a process looks once whether Jaeger is there.</summary>
    private async Task WarnOfJaegerAsync(NodeAddress jaeger, NodeId[] nodes, CancellationToken stop)
    {
        if (await ServiceChecks.JaegerAsync(jaeger, stop).ConfigureAwait(false) is { } problem)
            options.Logs.For(nodes).Warn(problem);
    }

    private ProcessBudget Budget(NodeId[] nodes, Container[] containers)
    {
        if (containers.Select(c => ProcessBudget.Shortage(options.Experiment, c)).FirstOrDefault(s => s is not null) is { } shortage)
            throw new MemoryLimitException($"{shortage}.");
        var budget = ProcessBudget.Of(options.Experiment, nodes, options.OwnsProcess ? ProcessMemory.Limit : null);
        if (budget.Least > budget.Limit)
            throw new MemoryLimitException($"the process of {string.Join(", ", nodes)} needs at least {ProcessBudget.Text(budget.Least)}, "
                + $"but its limit is {ProcessBudget.Text(budget.Limit)}; raise the limit of its container, or run fewer nodes in it.");
        if (options.OwnsProcess)
            ProcessMemory.LimitHeap(budget.Heap);
        if (BudgetCuts.Of(options.Experiment, nodes, budget) is { } cuts)
            options.Logs.For(nodes).Warn(cuts);
        return budget;
    }

    /// <summary>Deriving the keys takes time, so only processes that check signatures do it.</summary>
    private AccountKeys? Keys(NodeId[] nodes)
    {
        ExperimentDefinition experiment = options.Experiment;
        bool verifies = nodes.Any(n => n.Role == experiment.Workload.SubmitTo
            || (n.Role == NodeRole.Validator && experiment.Crypto.Verify != VerifyAt.Ingress));
        return verifies && AccountKeys.Of(experiment) is { } keys ? _opened.Add(keys) : null;
    }

    /// <summary>A job of the shared threads threw. That is a bug, and no node of the process can be trusted any more.</summary>
    private void BreakAll(Exception cause)
    {
        Interlocked.Exchange(ref _failureOfJob, cause);
        foreach (LiveNode node in _running.Values)
            node.Break(cause);
    }
}
