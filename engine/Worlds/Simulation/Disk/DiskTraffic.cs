namespace Aurigraph.Simulation.Disk;

/// <summary>Kinds of disk traffic. The disk serves them in turn.</summary>
internal enum DiskTraffic
{
    /// <summary>Writes that must become durable.</summary>
    Durable = 0,

    /// <summary>Reads that something waits for.</summary>
    Read = 1,

    /// <summary>Background work: flushes and merges of the state store, and archives.</summary>
    Background = 2,
}
