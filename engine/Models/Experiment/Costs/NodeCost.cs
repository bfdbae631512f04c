namespace Aurigraph.Experiment;

/// <summary>The costs of this project's node that only a running network shows. <see cref="NodeCostKey.All"/> describes each.</summary>
public enum NodeCost
{
    /// <summary>An event loop wakes.</summary>
    WakeUp,

    /// <summary>It wakes after a long sleep.</summary>
    ColdWakeUp,

    /// <summary>The delay until a sleeping thread runs.</summary>
    WakeUpLatency,

    /// <summary>A node takes a submission of a client.</summary>
    Submission,

    /// <summary>An admitting node closes and settles a batch.</summary>
    BatchConstant,

    /// <summary>A node handles an entry of the log.</summary>
    EntryConstant,

    /// <summary>A job wakes another thread.</summary>
    HandOver,

    /// <summary>That thread has slept for long.</summary>
    ColdHandOver,

    /// <summary>The loop prepares the lookup of an account.</summary>
    LookUpPerAccount,

    /// <summary>A thread makes a group of writes durable.</summary>
    SyncCpu,

    /// <summary>That thread has slept for long.</summary>
    ColdSync,

    /// <summary>A byte is written to a log or an archive.</summary>
    WritePerByte,

    /// <summary>How much the times of syncs vary.</summary>
    DiskSyncSpread,

    /// <summary>How far the sync of a log overtakes large writes.</summary>
    DiskSyncOvertaking,

    /// <summary>A checkpoint is written.</summary>
    CheckpointConstant,

    /// <summary>A byte of a page of balances is written.</summary>
    CheckpointPerByte,

    /// <summary>The loop copies such a byte.</summary>
    CheckpointCopyPerByte,

    /// <summary>A store writes a byte from a full write buffer to a file.</summary>
    FlushPerByte,

    /// <summary>An account is written to the state store.</summary>
    StoreWritePerAccount,

    /// <summary>A process runs for a second.</summary>
    IdlePerProcess,

    /// <summary>A node runs for a second.</summary>
    IdlePerNode,

    /// <summary>What a message allocates.</summary>
    AllocationPerMessage,

    /// <summary>What a byte of a message allocates.</summary>
    AllocationPerByte,

    /// <summary>What an applied transaction allocates.</summary>
    AllocationPerTransaction,

    /// <summary>A process collects its garbage.</summary>
    Collection,

    /// <summary>A process starts.</summary>
    StartCpu,

    /// <summary>A process that has started joins the cluster.</summary>
    WarmUpCpu,

    /// <summary>A process compiles its hot code.</summary>
    CompileCpu,

    /// <summary>Code that is not optimized yet handles a message.</summary>
    UncompiledPerMessage,

    /// <summary>The load driver runs for a second.</summary>
    DriverIdle,

    /// <summary>The load driver submits.</summary>
    DriverPerSubmission,

    /// <summary>The load driver learns that a batch is final.</summary>
    DriverPerBatch,

    /// <summary>The load driver creates a transaction.</summary>
    DriverPerTransaction,

    /// <summary>An emulated network delays a message.</summary>
    EmulationPerMessage,

    /// <summary>A node serves the two HTTP requests of a transaction.</summary>
    HttpPerTransaction,

    /// <summary>It reads a byte of that transaction.</summary>
    HttpPerByte,

    /// <summary>A node serves the two gRPC calls of a transaction.</summary>
    GrpcPerTransaction,

    /// <summary>A node takes a batch from a gRPC stream, and answers it.</summary>
    GrpcPerBatch,

    /// <summary>It reads a byte over gRPC.</summary>
    GrpcPerByte,

    /// <summary>The threads that serve clients wake.</summary>
    RequestWakeUp,

    /// <summary>They have slept for long.</summary>
    ColdRequest,

    /// <summary>Code that is not optimized yet serves the requests of a transaction.</summary>
    UncompiledPerRequest,

    /// <summary>The loop keeps the status of a transaction.</summary>
    StatusPerTransaction,

    /// <summary>A request and its reply pass through TLS.</summary>
    TlsPerRequest,

    /// <summary>A byte passes through TLS.</summary>
    TlsPerByte,

    /// <summary>The gateway passes on a request and its reply.</summary>
    GatewayPerRequest,

    /// <summary>It passes on a byte.</summary>
    GatewayPerByte,

    /// <summary>What the HTTP requests of a transaction allocate.</summary>
    AllocationPerHttp,

    /// <summary>What its gRPC calls allocate.</summary>
    AllocationPerGrpc,

    /// <summary>The load driver makes the HTTP requests of a transaction.</summary>
    DriverPerHttp,

    /// <summary>It makes its gRPC calls.</summary>
    DriverPerGrpc,

    /// <summary>It sends a batch over gRPC.</summary>
    DriverPerGrpcBatch,

    /// <summary>Its threads for HTTP and gRPC wake after a long sleep.</summary>
    DriverWakeUp,

    /// <summary>The loop reads an account for a query.</summary>
    QueryPerAccount,

    /// <summary>It takes and answers a frame of queries from the load driver.</summary>
    QueryPerFrame,

    /// <summary>It takes and answers a request for accounts from the threads of HTTP or gRPC.</summary>
    QueryPerRequest,

    /// <summary>A node serves an HTTP request for an account.</summary>
    HttpPerQuery,

    /// <summary>It serves a gRPC call for accounts.</summary>
    GrpcPerQuery,

    /// <summary>It decodes and encodes an account of that call.</summary>
    GrpcPerAccount,

    /// <summary>The load driver chooses an account, and reads its balance.</summary>
    DriverPerQuery,

    /// <summary>A host reads a block for one of its containers.</summary>
    HostPerRead,

    /// <summary>It writes a byte for one.</summary>
    HostPerWrittenByte,

    /// <summary>A process holds its runtime and compiled code.</summary>
    MemoryPerProcess,

    /// <summary>A process holds a running node.</summary>
    MemoryPerNode,

    /// <summary>A node holds its connections to a peer.</summary>
    MemoryPerConnection,

    /// <summary>A validator holds an entry in its log.</summary>
    MemoryPerLogEntry,

    /// <summary>A node holds a transaction in its mempool.</summary>
    MemoryPerQueuedTransaction,

    /// <summary>A node leaves dead bodies to the next full garbage collection.</summary>
    MemoryBodyGarbage,

    /// <summary>The ledgers of a process leave dead objects to the next full garbage collection.</summary>
    MemoryLedgerGarbage,

    /// <summary>A node holds the status of a transaction.</summary>
    MemoryPerStatus,

    /// <summary>Bodies pass through a node so fast that they outlive collections of new objects.</summary>
    MemoryPerBodyRate,
}
