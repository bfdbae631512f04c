using Aurigraph.Measurement.Profiles;
using Aurigraph.Simulation.Time;

namespace Aurigraph.Simulation.Disk;

/// <summary>A request to a <see cref="VirtualDisk"/>. The disk reuses it once it is finished.</summary>
internal sealed class DiskOperation
{
    /// <summary>Index of the node that made the request.</summary>
    public int Node { get; set; }

    /// <summary>The incarnation of that node. If it has ended, the completion does not fire.</summary>
    public int Incarnation { get; set; }

    /// <summary>Bytes that are not transferred yet.</summary>
    public long Remaining { get; set; }

    /// <summary>The most bytes of a durable write that are served in one turn.</summary>
    public long Slice { get; set; }

    /// <summary>Whether it is a durable write whose group has already taken the time of its sync.</summary>
    public bool HasSync { get; set; }

    /// <summary>Fires when the operation is done; may be null.</summary>
    public IKernelEvent? Completion { get; set; }

    /// <summary>Passed to the completion.</summary>
    public long Argument { get; set; }

    /// <summary>True for a read, false for a write.</summary>
    public bool Reads { get; set; }

    /// <summary>The size of each block in a scattered read; 0 for sequential operations.</summary>
    public double BytesPerBlock { get; set; }

    /// <summary>What it is for.</summary>
    public WorkKind Work { get; set; }

    /// <summary>The kind of traffic, which determines its queue.</summary>
    public DiskTraffic Traffic { get; set; }

    /// <summary>The earliest completion, by <see cref="VirtualDisk.ClockOf"/> its node. It covers latency during which the disk serves
    /// other requests.</summary>
    public double NotBeforeNs { get; set; }

    /// <summary>The next operation in the same <see cref="DiskQueue"/>.</summary>
    public DiskOperation? Next { get; set; }
}
