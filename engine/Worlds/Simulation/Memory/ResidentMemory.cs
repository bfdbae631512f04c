namespace Aurigraph.Simulation.Memory;

/// <summary>Bytes that a process holds beside the accounts of its nodes.</summary>
/// <param name="Idle">What it holds without load.</param>
/// <param name="State">Its block cache, or its balances.</param>
/// <param name="Buffers">Its write buffers.</param>
/// <param name="Slack">Objects around the accounted bytes, copies and garbage. A real process collects and compacts them before it
/// exceeds its limit.</param>
public readonly record struct ResidentMemory(long Idle, long State, long Buffers, long Slack);
