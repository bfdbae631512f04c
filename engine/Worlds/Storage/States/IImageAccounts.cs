namespace Aurigraph.Storage.States;

/// <summary>The accounts of a <see cref="StateImage"/>, as the bytes of a snapshot. Not thread-safe.</summary>
internal interface IImageAccounts : IDisposable
{
    /// <summary>Bytes of all accounts.</summary>
    long Length { get; }

    /// <summary>Reads bytes from an offset on; they must lie within <see cref="Length"/>. They may begin and end within a number.</summary>
    /// <exception cref="CorruptStoreException">The accounts are damaged.</exception>
    void Read(long offset, Span<byte> part);
}
