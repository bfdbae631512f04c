namespace Aurigraph.Live.Network;

/// <summary>Limits of one lane, in bytes.</summary>
/// <param name="Chunk">Maximum passed to the socket at once.</param>
/// <param name="Window">Maximum sent and not yet credited.</param>
/// <param name="Buffer">Maximum queued behind the window.</param>
/// <param name="MaxFrame">Maximum size of a frame.</param>
internal readonly record struct LaneLimits(long Chunk, long Window, long Buffer, int MaxFrame);
