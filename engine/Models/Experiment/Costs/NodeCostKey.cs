namespace Aurigraph.Experiment;

/// <summary>How a <see cref="NodeCost"/> appears in cost tables.</summary>
/// <param name="Cost">The cost.</param>
/// <param name="Unit">What its value measures.</param>
/// <param name="Meaning">A sentence for the manual and the schema.</param>
public sealed record NodeCostKey(NodeCost Cost, NodeCostUnit Unit, string Meaning)
{
    /// <summary>All keys, in the order of <see cref="NodeCost"/>.</summary>
    public static IReadOnlyList<NodeCostKey> All { get; } =
    [
        Drawn(NodeCost.WakeUp, "CPU time of a node's event loop to wake and to go back to sleep. A busy loop does not pay it."),
        Cpu(NodeCost.ColdWakeUp, "Additional CPU time of a wake-up after all loops of the process have slept for long."),
        new(NodeCost.WakeUpLatency, NodeCostUnit.Time, "Time until a sleeping thread that gets work asks for a core."),
        Drawn(NodeCost.Submission, "CPU time to take a submission of a client, without its bytes."),
        Drawn(NodeCost.BatchConstant, "CPU time of the admitting node per batch, without its transactions and messages."),
        Drawn(NodeCost.EntryConstant, "CPU time of a node per batch that it applies, without its transactions and messages."),
        Cpu(NodeCost.HandOver, "CPU time to wake a thread for a job or for lookups."),
        Cpu(NodeCost.ColdHandOver, "Additional CPU time of that after a long sleep."),
        Cpu(NodeCost.LookUpPerAccount, "CPU time of the event loop per account that is looked up in the state store."),
        Drawn(NodeCost.SyncCpu, "CPU time to make a group of writes to a log or an archive durable."),
        Cpu(NodeCost.ColdSync, "Additional CPU time of that after a long sleep."),
        Drawn(NodeCost.WritePerByte, "CPU time per byte written to a log or an archive."),
        new(NodeCost.DiskSyncSpread, NodeCostUnit.Number, "Sigma of the lognormal time of a sync, whose median is `diskSyncLatency`."),
        Cpu(NodeCost.CheckpointConstant, "CPU time per checkpoint, without its balances."),
        Drawn(NodeCost.CheckpointPerByte, "CPU time per byte of changed pages in a checkpoint, with `storage.state: memory`."),
        Cpu(NodeCost.CheckpointCopyPerByte, "CPU time in which the event loop copies such a byte."),
        Cpu(NodeCost.FlushPerByte, "CPU time per byte that a store flushes from a write buffer to a file."),
        Drawn(NodeCost.StoreWritePerAccount, "CPU time per changed account in a checkpoint, with `storage.state: disk`."),
        Cpu(NodeCost.IdlePerProcess, "CPU time per second of a process without load: membership, timers and the runtime."),
        Cpu(NodeCost.IdlePerNode, "The same for each node of the process."),
        new(NodeCost.AllocationPerMessage, NodeCostUnit.Bytes, "Memory allocated per message and submission, at each end."),
        new(NodeCost.AllocationPerByte, NodeCostUnit.Number, "Bytes allocated per byte that a node receives."),
        new(NodeCost.AllocationPerTransaction, NodeCostUnit.Bytes, "Memory allocated per transaction that a node applies."),
        Cpu(NodeCost.Collection, "CPU time of a garbage collection, which stops the process. One follows each 8 MiB allocated."),
        Cpu(NodeCost.StartCpu, "CPU time of a process that starts after a crash, until its nodes run."),
        Cpu(NodeCost.WarmUpCpu, "Additional CPU time of a process in the 5 s after its start."),
        Cpu(NodeCost.CompileCpu, "CPU time in which a new process compiles its hot code, paid over its first 20,000 or so messages."),
        Cpu(NodeCost.UncompiledPerMessage, "Additional CPU time of a message while none of that code is compiled yet."),
        Cpu(NodeCost.DriverIdle, "CPU time per second of the load driver. Its costs apply only with `workload.client.host`."),
        Cpu(NodeCost.DriverPerSubmission, "CPU time of the load driver per submission."),
        Cpu(NodeCost.DriverPerBatch, "CPU time of the load driver per batch."),
        Cpu(NodeCost.DriverPerTransaction, "CPU time of the load driver per transaction, which it has signed before the run."),
        Cpu(NodeCost.EmulationPerMessage, "CPU time to delay a message, with `live.emulateNetwork` and `workload.client.host`."),
        Drawn(NodeCost.HttpPerTransaction,
            "CPU time to serve a submission over HTTP and a question for its status, without bytes and signature."),
        Cpu(NodeCost.HttpPerByte, "CPU time per byte of a transaction that arrives as JSON."),
        Drawn(NodeCost.GrpcPerTransaction, "CPU time to serve `Submit` and `GetStatus`, without bytes and signature."),
        Drawn(NodeCost.GrpcPerBatch, "CPU time to take and answer a batch of `SubmitBatches`, without its bytes."),
        Drawn(NodeCost.GrpcPerByte, "CPU time per byte of a transaction that arrives over gRPC."),
        Cpu(NodeCost.RequestWakeUp, "CPU time to wake the threads that serve HTTP and gRPC. Busy ones do not pay it."),
        Cpu(NodeCost.ColdRequest, "Additional CPU time of that after a long sleep."),
        Cpu(NodeCost.UncompiledPerRequest, "Additional CPU time for the first single transactions of a process, which compiles for them."),
        Cpu(NodeCost.StatusPerTransaction, "CPU time of the event loop to keep the status of a transaction."),
        Cpu(NodeCost.TlsPerRequest, "CPU time of TLS for a request and its reply, at each end."),
        Cpu(NodeCost.TlsPerByte, "CPU time of TLS per byte, at each end."),
        Cpu(NodeCost.GatewayPerRequest, "CPU time of the gateway for a request and its reply."),
        Cpu(NodeCost.GatewayPerByte, "CPU time of the gateway per byte."),
        Size(NodeCost.AllocationPerHttp, "Memory allocated for the HTTP requests of a transaction."),
        Size(NodeCost.AllocationPerGrpc, "Memory allocated for the gRPC calls of a transaction."),
        Cpu(NodeCost.DriverPerHttp, "CPU time of the load driver for the HTTP requests of a transaction."),
        Cpu(NodeCost.DriverPerGrpc, "CPU time of the load driver for the gRPC calls of a transaction."),
        Cpu(NodeCost.DriverPerGrpcBatch, "CPU time of the load driver for a batch of `SubmitBatches`."),
        Cpu(NodeCost.DriverWakeUp, "CPU time of the load driver to wake its threads for HTTP and gRPC after a long sleep."),
        Drawn(NodeCost.QueryPerAccount, "CPU time of the event loop per account that clients query, without the state store."),
        Cpu(NodeCost.QueryPerFrame, "CPU time of the event loop to take and answer a frame of queries from the load driver."),
        Cpu(NodeCost.QueryPerRequest, "CPU time of the event loop per HTTP request or gRPC call for accounts."),
        Drawn(NodeCost.HttpPerQuery, "CPU time to serve an HTTP request for an account, outside the event loop."),
        Drawn(NodeCost.GrpcPerQuery, "CPU time to serve a call of `GetAccounts`, outside the event loop and without its accounts."),
        Cpu(NodeCost.GrpcPerAccount, "CPU time to decode and encode each account of that call."),
        Cpu(NodeCost.DriverPerQuery, "CPU time of the load driver per account that it queries, without the request."),
        Cpu(NodeCost.HostPerRead, "CPU time that one of `deployment.hosts` takes outside its containers for a random read from its disk."),
        Cpu(NodeCost.HostPerWrittenByte, "The same for each byte written to that disk."),
        Size(NodeCost.MemoryPerProcess, "Memory of a process without nodes. If it is missing, `runtime.base` is a stated budget."),
        Size(NodeCost.MemoryPerNode, "Memory of a running node without connections."),
        Size(NodeCost.MemoryPerConnection, "Memory of a node for each peer that it exchanges batches or entries with."),
        Size(NodeCost.MemoryPerLogEntry, "Memory of the objects of a log entry, beside its bytes."),
        Size(NodeCost.MemoryPerQueuedTransaction, "Memory of the objects of a transaction in a mempool, beside its bytes."),
        Size(NodeCost.MemoryBodyGarbage, "Most memory that dead bodies of batches take until they are collected, per node."),
        Size(NodeCost.MemoryLedgerGarbage, "Most memory that the garbage of ledgers takes until it is collected, per process."),
        Size(NodeCost.MemoryPerStatus, "Memory of the objects of a status that a node keeps, beside the bytes of its transaction."),
        Size(NodeCost.MemoryPerBodyRate, "Further memory of dead bodies for each MB/s of them that a node receives or copies."),
    ];

    /// <summary>The key in cost tables.</summary>
    public string Name { get; } = NameOf(Cost);

    /// <summary>Whether studies draw it from its uncertainty. That is so for the costs that grow with the load.</summary>
    public bool IsDrawn { get; init; }

    /// <summary>The key of a cost, which is the name of its member in camel case.</summary>
    public static string NameOf(Enum cost)
    {
        string name = cost.ToString();
        return char.ToLowerInvariant(name[0]) + name[1..];
    }

    private static NodeCostKey Cpu(NodeCost cost, string meaning) => new(cost, NodeCostUnit.Cpu, meaning);

    private static NodeCostKey Size(NodeCost cost, string meaning) => new(cost, NodeCostUnit.Bytes, meaning);

    private static NodeCostKey Drawn(NodeCost cost, string meaning) => new(cost, NodeCostUnit.Cpu, meaning) { IsDrawn = true };
}

/// <summary>What the value of a <see cref="NodeCost"/> measures.</summary>
public enum NodeCostUnit
{
    /// <summary>CPU time in nanoseconds. It depends on the speed of the core.</summary>
    Cpu,

    /// <summary>Elapsed time in nanoseconds.</summary>
    Time,

    /// <summary>Bytes.</summary>
    Bytes,

    /// <summary>A number without a unit.</summary>
    Number,
}
