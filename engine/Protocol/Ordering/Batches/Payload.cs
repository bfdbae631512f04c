namespace Aurigraph.Ordering.Batches;

/// <summary>The bytes of a batch. Simulations usually have only their length; live runs have the bytes.</summary>
/// <param name="Length">Length in bytes.</param>
/// <param name="Content">The bytes; empty if they are not materialised.</param>
public readonly record struct Payload(long Length, ReadOnlyMemory<byte> Content)
{
    /// <summary>Creates a payload that has only a length.</summary>
    public static Payload Described(long length) => new(length, default);
}
