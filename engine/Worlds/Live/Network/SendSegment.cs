namespace Aurigraph.Live.Network;

/// <summary>Bytes that wait to be sent.</summary>
/// <param name="Bytes">The array that holds them.</param>
/// <param name="Offset">Index of the first byte.</param>
/// <param name="Count">Number of bytes.</param>
/// <param name="Block">The block that owns the array; null for a body that is sent without copying.</param>
/// <param name="Body">The whole of such a body, which its pool must get back.</param>
internal readonly record struct SendSegment(byte[] Bytes, int Offset, int Count, SendBlock? Block, ReadOnlyMemory<byte> Body = default);
