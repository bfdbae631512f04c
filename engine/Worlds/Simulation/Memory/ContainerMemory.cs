using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Node.Ports;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Memory;

/// <summary>
/// The memory of a container, counted in bytes: by account and node, and for each process the bytes that its nodes share.
/// <para>Model. A request that would exceed the limit is refused. In kill mode the first refusal also posts an event, which kills the
/// container as the operating system would. In reject mode the caller must do without the memory.</para>
/// <para>A process holds either a stated budget (<see cref="TryTakeFixed"/>), or what a real one would (<see cref="SetResident"/>).</para>
/// <para>The page cache is in no account, because it gives way to every request.</para>
/// </summary>
public sealed class ContainerMemory
{
    private readonly Kernel _kernel;
    private readonly ContainerMemorySettings _settings;
    private readonly IKernelEvent? _limitPassed;
    private readonly HostMemory? _host;
    private readonly AccountSheet[] _nodes;
    private readonly AccountSheet[] _own;
    private readonly AccountSheet[] _processes;
    private readonly ResidentMemory[] _resident;
    private readonly long _limit;
    private readonly long _loadLimit;
    private readonly NodeMemory?[] _ports;
    private readonly int[] _nodesOfProcess;
    private AccountSheet _container;
    private bool _limitReported;
    private long _taken;
    private long _released;
    private long _freed;

    // What the processes hold. The rest of the container's total is in the accounts of its nodes.
    private long _shared;

    /// <summary>Creates an empty memory.</summary>
    /// <param name="kernel">Provides time and events.</param>
    /// <param name="settings">Limit and processes.</param>
    /// <param name="limitPassed">Fires when the limit is exceeded in kill mode, and then not again until <see cref="ResetLimitReport"/>.
    /// Its argument is the index of the node that exceeded the limit, or -1 for a process. May be null.</param>
    /// <param name="host">The host's memory, which also limits the container; null when the container has its own.</param>
    public ContainerMemory(Kernel kernel, ContainerMemorySettings settings, IKernelEvent? limitPassed = null, HostMemory? host = null)
    {
        settings.Validate();
        _kernel = kernel;
        (_settings, _limit) = (settings, settings.Limit.Bytes);
        _loadLimit = settings.LoadLimit?.Bytes ?? long.MaxValue;
        _limitPassed = limitPassed;
        _host = host;
        host?.Add(this);
        int nodes = settings.ProcessOfNode.Count;
        _nodes = new AccountSheet[nodes];
        _own = new AccountSheet[nodes];
        _processes = new AccountSheet[nodes];
        _resident = new ResidentMemory[nodes];
        _ports = new NodeMemory?[nodes];
        _nodesOfProcess = new int[nodes];
        foreach (int process in settings.ProcessOfNode)
            _nodesOfProcess[process]++;
    }

    /// <summary>The memory limit.</summary>
    public ByteCount Limit => _settings.Limit;

    /// <summary>Bytes held now.</summary>
    public ByteCount Used => new(_container.Total);

    /// <summary>Bytes that the load cannot get any more. Unlike <see cref="Used"/>, they do not grow while a cache fills.</summary>
    public ByteCount Claimed => _settings.LoadLimit is null ? Used : new(_limit - _loadLimit + _container.Total - _shared);

    /// <summary>Bytes that are left for the page cache. The containers of a host share its free memory equally.</summary>
    internal long CacheRoom => Math.Min(_limit - _container.Total, _host?.FreePerContainer ?? long.MaxValue);

    /// <summary>Bytes held now, by account.</summary>
    public MemoryByAccount Held => _container.Held;

    /// <summary>The number of refused requests.</summary>
    public long Refusals { get; private set; }

    /// <summary>How often the limit was exceeded in kill mode. After the first time it counts again only after
    /// <see cref="ResetLimitReport"/>.</summary>
    public int LimitPassedCount { get; private set; }

    /// <summary>The most bytes that the container held at one time.</summary>
    public MemoryPeak Peak => _container.Peak;

    /// <summary>Bytes that a node holds now, including its share of the process.</summary>
    /// <param name="node">Index of the node within the container, from 0.</param>
    public ByteCount UsedBy(int node) => new(_nodes[node].Total);

    /// <summary>Bytes that a node holds now in one account, including its share of the process.</summary>
    /// <param name="node">Index of the node within the container, from 0.</param>
    /// <param name="account">The account.</param>
    public ByteCount UsedBy(int node, MemoryAccount account) => new(_nodes[node][account]);

    /// <summary>The most bytes that a node held at one time, including its share of the process.</summary>
    /// <param name="node">Index of the node within the container, from 0.</param>
    public MemoryPeak PeakOf(int node) => _nodes[node].Peak;

    /// <summary>The number of a node's requests that were refused.</summary>
    /// <param name="node">Index of the node within the container, from 0.</param>
    public long RefusalsOf(int node) => _nodes[node].Refusals;

    /// <summary>Opens the memory port for a new incarnation of a node.</summary>
    /// <param name="node">Index of the node within the container, from 0.</param>
    /// <exception cref="InvalidOperationException">The port of the node's previous incarnation is still open.</exception>
    public IMemoryPort Open(int node)
    {
        if (_ports[node] is not null)
            throw new InvalidOperationException($"Node {node} already has a memory port; close it before the next incarnation opens one.");
        var port = new NodeMemory(this, node);
        _ports[node] = port;
        return port;
    }

    /// <summary>Closes the port of a node's incarnation and frees all its memory. The port has no effect from then on.</summary>
    /// <param name="node">Index of the node within the container, from 0.</param>
    public void Close(int node)
    {
        _ports[node]?.Cut();
        _ports[node] = null;
        foreach (MemoryAccount account in AccountSheet.Accounts)
        {
            long held = _own[node][account];
            _freed += held;
            _own[node].Add(account, -held, _kernel.Now);
            _nodes[node].Add(account, -held, _kernel.Now);
            AddToContainer(account, -held, _kernel.Now);
        }
    }

    /// <summary>Allocates bytes that the nodes of a process share: runtime base, stacks, cache and write buffers. Each node is shown an
    /// equal part.</summary>
    /// <param name="process">Index of the process within the container, from 0.</param>
    /// <param name="account">The account to charge.</param>
    /// <param name="bytes">Not negative.</param>
    /// <returns>False when the limit would be exceeded; nothing is allocated then.</returns>
    public bool TryTakeShared(int process, MemoryAccount account, long bytes)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(bytes);
        if (!Fits(bytes))
            return Refuse(-1);
        _taken += bytes;
        AddShared(process, account, bytes);
        return true;
    }

    /// <summary>Allocates what a process holds before its first transaction: runtime base, thread stacks, state cache and write
    /// buffers.</summary>
    /// <param name="process">Index of the process within the container, from 0.</param>
    /// <param name="container">The container, which defines the sizes.</param>
    /// <returns>False when the memory does not suffice. Parts that were allocated stay so until <see cref="ReleaseShared"/>.</returns>
    public bool TryTakeFixed(int process, Container container) =>
        TryTakeShared(process, MemoryAccount.Runtime, (container.RuntimeBase + (container.ThreadStack * container.Threads)).Bytes)
        && TryTakeShared(process, MemoryAccount.StateCache, container.StateCache.Bytes)
        && TryTakeShared(process, MemoryAccount.WriteBuffer, (container.WriteBuffer * container.WriteBuffers).Bytes);

    /// <summary>Replaces what a process holds beside the accounts of its nodes. It gets only the slack that fits; any other part that
    /// does not fit is refused.</summary>
    /// <param name="process">Index of the process within the container, from 0.</param>
    /// <param name="wanted">No part is negative.</param>
    public void SetResident(int process, ResidentMemory wanted)
    {
        ResidentMemory held = _resident[process];
        if (wanted == held)
            return;
        // Everything is freed first, so that no peak has old and new parts together.
        ReturnShared(process, MemoryAccount.Runtime, held.Idle + held.Slack);
        ReturnShared(process, MemoryAccount.StateCache, held.State);
        ReturnShared(process, MemoryAccount.WriteBuffer, held.Buffers);
        _resident[process] = default;
        _resident[process] = new ResidentMemory(
            Taken(MemoryAccount.Runtime, wanted.Idle), Taken(MemoryAccount.StateCache, wanted.State),
            Taken(MemoryAccount.WriteBuffer, wanted.Buffers), Taken(MemoryAccount.Runtime, Math.Min(wanted.Slack, Free)));

        long Taken(MemoryAccount account, long bytes)
        {
            if (!Fits(bytes))
                Collect();
            return TryTakeShared(process, account, bytes) ? bytes : 0;
        }
    }

    /// <summary>Frees a part of the shared memory of a process.</summary>
    /// <param name="process">Index of the process within the container, from 0.</param>
    /// <param name="account">The account that was charged.</param>
    /// <param name="bytes">Not more than the process holds.</param>
    public void ReturnShared(int process, MemoryAccount account, long bytes)
    {
        _released += bytes;
        AddShared(process, account, -bytes);
    }

    /// <summary>Frees all shared memory of a process that died.</summary>
    /// <param name="process">Index of the process within the container, from 0.</param>
    public void ReleaseShared(int process)
    {
        _freed += _processes[process].Total;
        _resident[process] = default;
        foreach (MemoryAccount account in AccountSheet.Accounts)
            AddShared(process, account, -_processes[process][account]);
    }

    /// <summary>Reports the limit again when it is next exceeded. Call this after a restart of the container.</summary>
    public void ResetLimitReport() => _limitReported = false;

    /// <summary>Checks that all bytes ever allocated were released, were freed when their node or process died, or are still held, and
    /// that the totals of nodes, processes and container agree.</summary>
    /// <exception cref="InvariantException">Bytes are missing or counted twice.</exception>
    public void CheckConservation()
    {
        (long held, long shown) = (0, 0);
        for (int i = 0; i < _nodes.Length; i++)
        {
            held += _own[i].Total + _processes[i].Total;
            shown += _nodes[i].Total;
        }
        Conservation.Require("bytes of memory", entered: _taken, done: _released, waiting: 0, inService: held, dropped: _freed);
        Conservation.RequireEqual("bytes that the container holds", _container.Total, held);
        Conservation.RequireEqual("bytes shown for the nodes", shown, held);
    }

    /// <summary>Allocates bytes for a node. False when they were refused.</summary>
    internal bool TryTake(int node, MemoryAccount account, long bytes)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(bytes);
        if (bytes > _loadLimit - (_container.Total - _shared))
        {
            _nodes[node].Refusals++;
            Refusals++;
            return false;
        }
        if (!Fits(bytes))
        {
            Collect();
            if (!Fits(bytes))
            {
                _nodes[node].Refusals++;
                return Refuse(node);
            }
        }
        _taken += bytes;
        AddOwn(node, account, bytes);
        return true;
    }

    /// <summary>Frees bytes of a node.</summary>
    internal void Release(int node, MemoryAccount account, long bytes)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(bytes);
        if (bytes > _own[node][account])
            throw FreedTwice(node, account, bytes);
        _released += bytes;
        AddOwn(node, account, -bytes);
    }

    private InvariantException FreedTwice(int node, MemoryAccount account, long bytes) => new(
        $"Node {node} of the container frees {bytes} bytes of {account} at {_kernel.Now}, but holds {_own[node][account]}: " +
        "it freed something twice or never allocated it.");

    private long Free => Math.Min(_limit - _container.Total, _host?.Free ?? long.MaxValue);

    private bool Fits(long bytes) => bytes <= Free;

    /// <summary>Frees the slack of all processes, as the garbage collector does when the heap reaches its limit.</summary>
    private void Collect()
    {
        for (int process = 0; process < _resident.Length; process++)
        {
            if (_resident[process].Slack == 0)
                continue;
            ReturnShared(process, MemoryAccount.Runtime, _resident[process].Slack);
            _resident[process] = _resident[process] with { Slack = 0 };
        }
    }

    private void AddToContainer(MemoryAccount account, long bytes, VirtualTime now)
    {
        _container.Add(account, bytes, now);
        _host?.Add(bytes);
    }

    private bool Refuse(int node)
    {
        Refusals++;
        if (_settings.OnLimit == MemoryLimitAction.Kill && !_limitReported)
        {
            _limitReported = true;
            LimitPassedCount++;
            if (_limitPassed is not null)
                _kernel.Post(_limitPassed, node);
        }
        return false;
    }

    private void AddOwn(int node, MemoryAccount account, long bytes)
    {
        VirtualTime now = _kernel.Now;
        _own[node].Add(account, bytes, now);
        _nodes[node].Add(account, bytes, now);
        AddToContainer(account, bytes, now);
    }

    private void AddShared(int process, MemoryAccount account, long bytes)
    {
        VirtualTime now = _kernel.Now;
        int sharers = _nodesOfProcess[process];
        long before = _processes[process][account];
        _processes[process].Add(account, bytes, now);
        _shared += bytes;
        AddToContainer(account, bytes, now);
        int rank = 0;
        for (int node = 0; node < _nodes.Length; node++)
        {
            if (_settings.ProcessOfNode[node] != process)
                continue;
            _nodes[node].Add(account, Part(before + bytes, sharers, rank) - Part(before, sharers, rank), now);
            rank++;
        }
    }

    private static long Part(long whole, int parts, int rank) => (whole / parts) + (rank < whole % parts ? 1 : 0);
}
