using static Aurigraph.Experiment.CostCauses;
using static Aurigraph.Experiment.CostPayer;
using static Aurigraph.Experiment.LimitedResources;
using static Aurigraph.Experiment.NodeCost;
using static Aurigraph.Experiment.NodeCostUnit;

namespace Aurigraph.Experiment;

/// <summary>Describes each cost of the node. The scenario keys, the reference page, the fit and the search for bottlenecks all derive
/// their lists from these rows.</summary>
internal static class NodeCostRows
{
    /// <summary>The rows, in the order of <see cref="NodeCost"/>.</summary>
    public static readonly NodeCostKey[] All =
    [
        new(WakeUp, Cpu, Loop, "CPU time of a node's event loop to wake and to go back to sleep. A busy loop does not pay it.")
            { Prior = 30e3, IsDrawn = true },
        new(ColdWakeUp, Cpu, Loop, "Additional CPU time of a wake-up after all loops of the process have slept for long.")
            { Prior = 300e3 },
        new(WakeUpLatency, Time, Nobody, "Time until a sleeping thread that gets work asks for a core."),
        new(Submission, Cpu, Loop, "CPU time to take a submission of a client, without its bytes.")
            { Prior = 20e3, Limits = EventLoop, IsDrawn = true },
        new(BatchConstant, Cpu, Loop, "CPU time of the admitting node per batch, without its transactions and messages.")
            { Prior = 30e3, Limits = EventLoop, IsDrawn = true },
        new(EntryConstant, Cpu, Loop, "CPU time of a node per batch that it applies, without its transactions and messages.")
            { Prior = 30e3, Limits = EventLoop, IsDrawn = true },
        new(HandOver, Cpu, OtherThread, "CPU time to wake a thread for a job or for lookups.") { Prior = 30e3 },
        new(ColdHandOver, Cpu, OtherThread, "Additional CPU time of that after a long sleep.") { Prior = 300e3 },
        new(LookUpPerAccount, Cpu, Loop, "CPU time of the event loop per account that is looked up in the state store.")
            { Prior = 1e3, Limits = EventLoop },
        new(SyncCpu, Cpu, Writer, "CPU time to make a group of writes to a log or an archive durable.")
            { Prior = 100e3, Limits = WholeCheckpoints, IsDrawn = true },
        new(ColdSync, Cpu, Writer, "Additional CPU time of that after a long sleep.") { Prior = 100e3 },
        new(WritePerByte, Cpu, Writer, "CPU time per byte written to a log or an archive.")
            { Prior = 0.5, Limits = LogWriter | WholeCheckpoints, IsDrawn = true },
        new(DiskSyncSpread, Number, Nobody, "Sigma of the lognormal time of a sync, whose median is `diskSyncLatency`."),
        new(DiskSyncOvertaking, Number, Nobody,
            "The share of the checkpoint writes in progress that the sync of a log does not wait for, from 0 to 1."),
        new(CheckpointConstant, Cpu, Writer, "CPU time per checkpoint, without its balances.")
            { Prior = 1e6, Limits = WholeCheckpoints | IncrementalCheckpoints },
        new(CheckpointPerByte, Cpu, Writer, "CPU time per byte of changed pages in a checkpoint, with `storage.state: memory`.")
            { Prior = 5, Limits = IncrementalCheckpoints, IsDrawn = true },
        new(CheckpointCopyPerByte, Cpu, Writer, "CPU time in which the event loop copies such a byte.")
            { Prior = 1, Limits = EventLoop | WholeCheckpoints },
        new(FlushPerByte, Cpu, OtherThread, "CPU time per byte that a store flushes from a write buffer to a file.")
            { Prior = 5, Limits = Merging },
        new(StoreWritePerAccount, Cpu, Writer, "CPU time per changed account in a checkpoint, with `storage.state: disk`.")
            { Prior = 5e3, Limits = IncrementalCheckpoints, IsDrawn = true },
        new(IdlePerProcess, Cpu, OtherThread, "CPU time per second of a process without load: membership, timers and the runtime.")
            { Prior = 10e6 },
        new(IdlePerNode, Cpu, OtherThread, "The same for each node of the process.") { Prior = 1e6 },
        new(AllocationPerMessage, Bytes, Allocator, "Memory allocated per message and submission, at each end.") { Prior = 1e3 },
        new(AllocationPerByte, Number, Allocator, "Bytes allocated per byte that a node receives outside its pool of bodies.")
            { Prior = 1 },
        new(AllocationPerTransaction, Bytes, Allocator, "Memory allocated per transaction that a node applies.") { Prior = 100 },
        new(Collection, Cpu, Loop, "CPU time of a garbage collection, which stops the process. One follows each 8 MiB allocated.")
            { Limits = EventLoop },
        new(StartCpu, Cpu, OtherThread, "CPU time of a process that starts after a crash, until its nodes run."),
        new(WarmUpCpu, Cpu, OtherThread, "Additional CPU time of a process in the 5 s after its start.") { Prior = 1e9 },
        new(CompileCpu, Cpu, OtherThread,
            "CPU time in which a new process compiles its hot code, paid over its first 20,000 or so messages.") { Prior = 1e9 },
        new(UncompiledPerMessage, Cpu, Loop, "Additional CPU time of a message while none of that code is compiled yet.") { Prior = 50e3 },
        new(DriverIdle, Cpu, LoadDriver, "CPU time per second of the load driver. Its costs apply only with `workload.client.host`.")
            { Prior = 20e6 },
        new(DriverPerSubmission, Cpu, LoadDriver, "CPU time of the load driver per submission.") { Prior = 50e3 },
        new(DriverPerBatch, Cpu, LoadDriver, "CPU time of the load driver per batch.") { Prior = 100e3 },
        new(DriverPerTransaction, Cpu, LoadDriver, "CPU time of the load driver per transaction, which it has signed before the run.")
            { Prior = 1e3 },
        new(EmulationPerMessage, Cpu, OtherThread, "CPU time to delay a message, with `live.emulateNetwork` and `workload.client.host`.")
            { Prior = 50e3 },
        new(HttpPerTransaction, Cpu, OtherThread,
            "CPU time to serve a submission over HTTP and a question for its status, without bytes and signature.")
            { Prior = 70e3, CausedBy = Http, IsDrawn = true },
        new(HttpPerByte, Cpu, OtherThread, "CPU time per byte of a transaction that arrives as JSON.") { Prior = 5, CausedBy = Http },
        new(GrpcPerTransaction, Cpu, OtherThread, "CPU time to serve `Submit` and `GetStatus`, without bytes and signature.")
            { Prior = 70e3, CausedBy = Grpc, IsDrawn = true },
        new(GrpcPerBatch, Cpu, OtherThread, "CPU time to take and answer a batch of `SubmitBatches`, without its bytes.")
            { Prior = 40e3, CausedBy = GrpcBatch, IsDrawn = true },
        new(GrpcPerByte, Cpu, OtherThread, "CPU time per byte of a transaction that arrives over gRPC.")
            { Prior = 1.5, CausedBy = Grpc | GrpcBatch, IsDrawn = true },
        new(RequestWakeUp, Cpu, OtherThread, "CPU time to wake the threads that serve HTTP and gRPC. Busy ones do not pay it.")
            { Prior = 60e3, CausedBy = AnyPublic },
        new(ColdRequest, Cpu, OtherThread, "Additional CPU time of that after a long sleep.") { Prior = 400e3, CausedBy = AnyPublic },
        new(UncompiledPerRequest, Cpu, OtherThread,
            "Additional CPU time for the first single transactions of a process, which compiles for them.")
            { Prior = 300e3, CausedBy = Http | Grpc },
        new(StatusPerTransaction, Cpu, Loop, "CPU time of the event loop to keep the status of a transaction.")
            { Prior = 1e3, Limits = EventLoop, CausedBy = Http | Grpc },
        new(TlsPerRequest, Cpu, OtherThread, "CPU time of TLS for a request and its reply, at each end.") { CausedBy = Tls },
        new(TlsPerByte, Cpu, OtherThread, "CPU time of TLS per byte, at each end.") { CausedBy = Tls },
        new(GatewayPerRequest, Cpu, Proxy, "CPU time of the gateway for a request and its reply.")
            { Limits = Gateways, CausedBy = AnyPublic },
        new(GatewayPerByte, Cpu, Proxy, "CPU time of the gateway per byte.") { Limits = Gateways, CausedBy = AnyPublic },
        new(AllocationPerHttp, Bytes, Allocator, "Memory allocated for the HTTP requests of a transaction.")
            { Prior = 8e3, CausedBy = Http },
        new(AllocationPerGrpc, Bytes, Allocator, "Memory allocated for the gRPC calls of a transaction.")
            { Prior = 8e3, CausedBy = Grpc | GrpcQueries },
        new(DriverPerHttp, Cpu, LoadDriver, "CPU time of the load driver for the HTTP requests of a transaction.")
            { Prior = 70e3, CausedBy = Http },
        new(DriverPerGrpc, Cpu, LoadDriver, "CPU time of the load driver for the gRPC calls of a transaction.")
            { Prior = 70e3, CausedBy = Grpc | GrpcQueries },
        new(DriverPerGrpcBatch, Cpu, LoadDriver, "CPU time of the load driver for a batch of `SubmitBatches`.")
            { Prior = 60e3, CausedBy = GrpcBatch },
        new(DriverWakeUp, Cpu, LoadDriver, "CPU time of the load driver to wake its threads for HTTP and gRPC after a long sleep.")
            { Prior = 600e3, CausedBy = AnyPublic },
        new(QueryPerAccount, Cpu, Loop, "CPU time of the event loop per account that clients query, without the state store.")
            { Prior = 200, Limits = EventLoop | Apply, CausedBy = AnyQueries, IsDrawn = true },
        new(QueryPerFrame, Cpu, Loop, "CPU time of the event loop to take and answer a frame of queries from the load driver.")
            { Prior = 30e3, Limits = EventLoop | Apply, CausedBy = DriverQueries },
        new(QueryPerRequest, Cpu, Loop, "CPU time of the event loop per HTTP request or gRPC call for accounts.")
            { Prior = 5e3, Limits = EventLoop | Apply, CausedBy = HttpQueries | GrpcQueries },
        new(HttpPerQuery, Cpu, OtherThread, "CPU time to serve an HTTP request for an account, outside the event loop.")
            { Prior = 50e3, CausedBy = HttpQueries, IsDrawn = true },
        new(GrpcPerQuery, Cpu, OtherThread, "CPU time to serve a call of `GetAccounts`, outside the event loop and without its accounts.")
            { Prior = 70e3, CausedBy = GrpcQueries, IsDrawn = true },
        new(GrpcPerAccount, Cpu, OtherThread, "CPU time to decode and encode each account of that call.")
            { Prior = 200, CausedBy = GrpcQueries },
        new(DriverPerQuery, Cpu, LoadDriver, "CPU time of the load driver per account that it queries, without the request.")
            { Prior = 200, CausedBy = AnyQueries },
        new(HostPerRead, Cpu, HostSystem,
            "CPU time that one of `deployment.hosts` takes outside its containers for a random read from its disk.") { Prior = 10e3 },
        new(HostPerWrittenByte, Cpu, HostSystem, "The same for each byte written to that disk.") { Prior = 0.5 },
        new(MemoryPerProcess, Bytes, ResidentSet,
            "Memory of a process without nodes. If it is missing, `runtime.base` is a stated budget.") { Prior = 50e6 },
        new(MemoryPerNode, Bytes, ResidentSet, "Memory of a running node without connections.") { Prior = 2e6 },
        new(MemoryPerConnection, Bytes, ResidentSet, "Memory of a node for each peer that it exchanges batches or entries with.")
            { Prior = 50e3 },
        new(MemoryPerLogEntry, Bytes, ResidentSet, "Memory of the objects of a log entry, beside its bytes.") { Prior = 450 },
        new(MemoryPerQueuedTransaction, Bytes, ResidentSet, "Memory of the objects of a transaction in a mempool, beside its bytes.")
            { Prior = 500 },
        new(MemoryBodyGarbage, Bytes, ResidentSet, "Most memory that dead bodies of batches take until they are collected, per node.")
            { Prior = 10e6 },
        new(MemoryLedgerGarbage, Bytes, ResidentSet, "Most memory that the garbage of ledgers takes until it is collected, per process.")
            { Prior = 10e6 },
        new(MemoryPerStatus, Bytes, ResidentSet,
            "Memory of the objects of a status that a node keeps, beside the bytes of its transaction.")
            { Prior = 400, CausedBy = Http | Grpc },
        new(MemoryPerBodyRate, Bytes, ResidentSet, "Further memory of dead bodies for each MB/s of them that a node receives or copies.")
            { Prior = 1e6 },
    ];
}
