using System.Buffers;
using System.Collections.Concurrent;

namespace Aurigraph.Live.Endpoints.Serving;

/// <summary>The buffers of a gRPC port. Kestrel asks for 4 KiB at a time, which costs sixteen system calls for a batch. So this pool hands
/// out larger buffers, but only a few: every idle connection holds one. Thread-safe.</summary>
internal sealed class LargeBuffers : MemoryPool<byte>
{
    /// <summary>The size of a large buffer: two frames of HTTP/2.</summary>
    public const int Bytes = 32 << 10;

    /// <summary>While this many are in use, further buffers have the size that was asked for.</summary>
    public const int CountMax = 64;

    // Null stands for a buffer that nobody has needed yet.
    private readonly ConcurrentStack<byte[]?> _free = new(new byte[]?[CountMax]);

    /// <inheritdoc/>
    public override int MaxBufferSize => Bytes;

    /// <inheritdoc/>
    public override IMemoryOwner<byte> Rent(int minBufferSize = -1) => minBufferSize <= Bytes && _free.TryPop(out byte[]? buffer)
        ? new Loan(buffer ?? GC.AllocateUninitializedArray<byte>(Bytes, pinned: true), _free)
        : Shared.Rent(minBufferSize);

    /// <inheritdoc/>
    protected override void Dispose(bool disposing) => _free.Clear();

    private sealed class Loan(byte[] buffer, ConcurrentStack<byte[]?> free) : IMemoryOwner<byte>
    {
        private byte[]? _buffer = buffer;

        public Memory<byte> Memory => _buffer ?? throw new ObjectDisposedException(nameof(Loan));

        public void Dispose()
        {
            if (Interlocked.Exchange(ref _buffer, null) is { } returned)
                free.Push(returned);
        }
    }
}
