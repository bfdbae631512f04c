namespace Aurigraph.Node.Wire;

/// <summary>Bytes of a frame that are sent from where they are, without a copy.</summary>
/// <param name="At">Their position: the number of bytes of the frame's head before them.</param>
/// <param name="Content">The bytes. They must not change until they are sent.</param>
public readonly record struct WireBody(int At, ReadOnlyMemory<byte> Content);
