namespace Aurigraph.Measurement;

/// <summary>What the containers of one host used together.</summary>
public sealed record HostFigures
{
    /// <summary>ID of the host.</summary>
    public required string Id { get; init; }

    /// <summary>Number of hardware threads.</summary>
    public required int Cores { get; init; }

    /// <summary>Number of its containers.</summary>
    public required int Containers { get; init; }

    /// <summary>Busy share of its hardware threads in the measurement window, including reservations for infrastructure; from 0 to
    /// 1.</summary>
    public required double CpuUtilisation { get; init; }

    /// <summary>Busy share of the NIC's sending side in the measurement window; 0 if unlimited.</summary>
    public required double EgressUtilisation { get; init; }

    /// <summary>Busy share of the NIC's receiving side in the measurement window; 0 if unlimited.</summary>
    public required double IngressUtilisation { get; init; }

    /// <summary>Busy share of the disk in the measurement window.</summary>
    public required double DiskUtilisation { get; init; }

    /// <summary>Memory of the machine, bytes.</summary>
    public required long Memory { get; init; }

    /// <summary>Highest memory use, including reservations for infrastructure, bytes.</summary>
    public required long MemoryPeak { get; init; }
}
