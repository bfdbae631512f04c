using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Memory;

/// <summary>The most memory held at one time.</summary>
/// <param name="Bytes">The number of bytes.</param>
/// <param name="At">When this peak was reached.</param>
/// <param name="Split">How the memory was divided among accounts at that time.</param>
public sealed record MemoryPeak(ByteCount Bytes, VirtualTime At, MemoryByAccount Split);
