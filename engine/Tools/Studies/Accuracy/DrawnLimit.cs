namespace Aurigraph.Studies.Accuracy;

/// <summary>The resource that is meant to limit a drawn design.</summary>
public enum DrawnLimit
{
    /// <summary>The cores of the machine, which all nodes share with the load driver.</summary>
    Machine,

    /// <summary>The CPU quota of the business nodes, in cores.</summary>
    Quota,

    /// <summary>The one thread that checks all signatures.</summary>
    Thread,

    /// <summary>The random reads per second of each container's emulated disk.</summary>
    DiskReads,

    /// <summary>The MB/s that each container's emulated disk writes.</summary>
    DiskWrites,

    /// <summary>The Mbps of each container's emulated NIC.</summary>
    Nic,
}
