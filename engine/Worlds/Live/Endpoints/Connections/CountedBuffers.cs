using System.Buffers;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;

namespace Aurigraph.Live.Endpoints.Connections;

/// <summary>Lends buffers to the web server, and counts each until it comes back. All bytes that the server has received or not yet sent
/// lie in such buffers, also after the handler of their request has ended. Thread-safe.</summary>
/// <param name="source">Has the buffers.</param>
/// <param name="count">Gets the size of each buffer that is lent, and its negative when the buffer comes back.</param>
internal sealed class CountedBuffers(MemoryPool<byte> source, Action<long> count)
    : MemoryPool<byte>, IMemoryPoolFactory<byte>, IMemoryPoolFeature
{
    /// <summary>The server expects a block of this size even if it asks for nothing.</summary>
    private const int BlockBytes = 4 << 10;

    /// <summary>The server would take larger buffers from elsewhere, uncounted.</summary>
    public override int MaxBufferSize => int.MaxValue;

    /// <inheritdoc/>
    public MemoryPool<byte> MemoryPool => this;

    /// <summary>The same buffers on another account.</summary>
    public CountedBuffers CountedBy(Action<long> other) => new(source, other);

    /// <summary>All of the server's queues share this pool.</summary>
    public MemoryPool<byte> Create(MemoryPoolOptions? options = null) => this;

    /// <inheritdoc/>
    public override IMemoryOwner<byte> Rent(int minBufferSize = -1) => new Loan(source.Rent(Math.Max(BlockBytes, minBufferSize)), count);

    /// <summary>The source belongs to the port.</summary>
    protected override void Dispose(bool disposing)
    {
    }

    private sealed class Loan : IMemoryOwner<byte>
    {
        private readonly IMemoryOwner<byte> _buffer;
        private Action<long>? _count;

        public Loan(IMemoryOwner<byte> buffer, Action<long> count)
        {
            (_buffer, _count) = (buffer, count);
            count(buffer.Memory.Length);
        }

        public Memory<byte> Memory => _buffer.Memory;

        public void Dispose()
        {
            Interlocked.Exchange(ref _count, null)?.Invoke(-Memory.Length);
            _buffer.Dispose();
        }
    }
}
