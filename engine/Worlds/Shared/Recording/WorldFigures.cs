using Aurigraph.Measurement;

namespace Aurigraph.Worlds.Recording;

/// <summary>The parts of a <see cref="RunResult"/> that each world measures in its own way. <c>OtherResources</c> are candidates for the
/// bottleneck beside the cores, NICs and disks of containers and hosts.</summary>
public sealed record WorldFigures(
    string Mode, bool Partial, string TraceHash, WallClock Wall, Throughput Throughput, IReadOnlyList<NodeFigures> Nodes,
    IReadOnlyList<ContainerFigures> Containers, IReadOnlyList<HostFigures> Hosts, StorageFigures Storage, HealthFigures Health,
    IReadOnlyList<Warning> Warnings, IReadOnlyList<ResourceSeries> Resources, IReadOnlyList<FaultSpan> Faults,
    IEnumerable<Bottleneck> OtherResources);
