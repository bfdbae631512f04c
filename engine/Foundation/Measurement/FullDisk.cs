using Aurigraph.Units;

namespace Aurigraph.Measurement;

/// <summary>A disk that had no room for the files of a node.</summary>
/// <param name="Owner">Its container or host in a sentence: "slim-container-1", "host a".</param>
/// <param name="Size">Its size, bytes.</param>
/// <param name="Node">The first node that stopped because of it.</param>
/// <param name="Seconds">When that node stopped, from the start of the run.</param>
public sealed record FullDisk(string Owner, long Size, NodeId Node, double Seconds);
