using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Rollout.Hosts;

/// <summary>What the containers of one host may use together, and what the host has for them.</summary>
/// <param name="Host">ID of the host; null for all containers without a host in the scenario.</param>
/// <param name="Containers">Number of containers.</param>
/// <param name="CoreLimits">Sum of their core limits.</param>
/// <param name="FixedMemory">Memory that they take before the first transaction.</param>
/// <param name="MemoryLimits">Sum of their memory limits.</param>
/// <param name="Cores">Cores of the host without those reserved for infrastructure; null if the scenario does not say.</param>
/// <param name="Memory">Memory of the host without that reserved for infrastructure; null if the scenario does not say.</param>
public sealed record HostNeed(
    string? Host, int Containers, double CoreLimits, ByteCount FixedMemory, ByteCount MemoryLimits, double? Cores, ByteCount? Memory)
{
    /// <summary>Core limits divided by available cores; null if the scenario does not say how many there are.</summary>
    public double? CoreCommitment => Cores is { } cores ? CoreLimits / Math.Max(cores, 1e-9) : null;

    /// <summary>Whether the core limits exceed the available cores.</summary>
    public bool IsCoreOverCommitted => Cores is { } cores && CoreLimits > cores;

    /// <summary>Whether the memory limits exceed the available memory.</summary>
    public bool IsMemoryOverCommitted => Memory is { } memory && MemoryLimits > memory;

    /// <summary>Whether the memory that the containers take before the first transaction is available.</summary>
    public bool Fits => Memory is not { } memory || FixedMemory <= memory;

    /// <summary>One sentence for each resource that is overcommitted.</summary>
    public IEnumerable<string> Warnings()
    {
        if (IsCoreOverCommitted)
            yield return FormattableString.Invariant(
                $"{Host}: the containers may use {CoreLimits:0.##} cores, {CoreCommitment:0.#} times the {Cores:0.##} that are available.");
        if (!Fits)
            yield return $"{Host}: the containers take {NumberFormat.Megabytes(FixedMemory.Bytes)} before the first transaction, " +
                $"but only {NumberFormat.Megabytes(Memory!.Value.Bytes)} are available, so the last ones cannot start.";
        else if (IsMemoryOverCommitted)
            yield return $"{Host}: the memory limits add up to {NumberFormat.Megabytes(MemoryLimits.Bytes)}, but only " +
                $"{NumberFormat.Megabytes(Memory!.Value.Bytes)} are available, so the host can run out of memory before a container " +
                "reaches its limit.";
    }

    /// <summary>The needs of a deployment: host by host, and last those of containers without a host.</summary>
    public static IReadOnlyList<HostNeed> Of(Deployment deployment)
    {
        ArgumentNullException.ThrowIfNull(deployment);
        List<HostNeed> needs = [.. deployment.Hosts.Select(h => Of(deployment, h))];
        List<Container> open = [.. deployment.Containers.Where(c => c.Host is null)];
        if (open.Count > 0)
            needs.Add(Sum(null, open, null, null));
        return needs;
    }

    private static HostNeed Of(Deployment deployment, Host host)
    {
        List<Reservation> reserved = [.. deployment.Infrastructure.Where(r => r.Host == host.Id)];
        return Sum(
            host.Id, [.. deployment.Containers.Where(c => c.Host == host.Id)], host.Cores - reserved.Sum(r => r.Cores),
            new ByteCount(host.Memory.Bytes - reserved.Sum(r => r.Memory.Bytes)));
    }

    private static HostNeed Sum(string? host, List<Container> containers, double? cores, ByteCount? memory) => new(
        host, containers.Count, containers.Sum(c => c.Cores), new ByteCount(containers.Sum(c => c.FixedMemory.Bytes)),
        new ByteCount(containers.Sum(c => c.Memory.Bytes)), cores, memory);
}
