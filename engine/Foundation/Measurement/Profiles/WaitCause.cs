namespace Aurigraph.Measurement.Profiles;

/// <summary>What a transaction or a query waits for. Results have these names in lower case with hyphens.</summary>
internal enum WaitCause
{
    /// <summary>A live run knows only the phase.</summary>
    Unmeasured,

    /// <summary>Nothing was busy, so the time went to the work on the transaction itself and to waking threads.</summary>
    Processing,
    BatchTimer,
    AppendTimer,
    MessageTimer,
    ClientDistance,
    Distance,

    /// <summary>Nothing else was busy, and the path loses packets or has a bandwidth of its own.</summary>
    Link,
    Retry,
    Election,
    Fault,
    Pause,
    Quota,
    Cores,
    EventLoop,
    Egress,
    Ingress,
    Disk,
    Apply,
    StoreStall,
    Window,
}
