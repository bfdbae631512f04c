using System.Buffers;
using System.Collections.Concurrent;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Aurigraph.Live.Endpoints.Serving;

/// <summary>The buffers of a gRPC port. Kestrel asks for 4 KiB at a time, which costs sixteen system calls for a batch. So this pool hands
/// out larger buffers, but only a few: every idle connection holds one. Thread-safe.</summary>
internal sealed class LargeBuffers : MemoryPool<byte>, IMemoryPoolFactory<byte>
{
    /// <summary>The size of a large buffer: two frames of HTTP/2.</summary>
    public const int Bytes = 32 << 10;

    /// <summary>While this many are in use, further buffers have the size that was asked for.</summary>
    public const int CountMax = 64;

    // Null stands for a buffer that nobody has needed yet.
    private readonly ConcurrentStack<byte[]?> _free = new(new byte[]?[CountMax]);

    /// <inheritdoc/>
    public override int MaxBufferSize => Bytes;

    /// <summary>Options for sockets that use a new pool. Kestrel accepts a pool only from a host's services; no host is started.</summary>
    public static SocketTransportOptions NewSocketOptions()
    {
        WebApplicationBuilder host = WebApplication.CreateEmptyBuilder(new() { ContentRootPath = AppContext.BaseDirectory });
        host.Services.AddSingleton<IMemoryPoolFactory<byte>>(new LargeBuffers());
        host.WebHost.UseSockets();
        using ServiceProvider services = host.Services.BuildServiceProvider();
        return services.GetRequiredService<IOptions<SocketTransportOptions>>().Value;
    }

    /// <inheritdoc/>
    public override IMemoryOwner<byte> Rent(int minBufferSize = -1) => minBufferSize <= Bytes && _free.TryPop(out byte[]? buffer)
        ? new Loan(buffer ?? GC.AllocateUninitializedArray<byte>(Bytes, pinned: true), _free)
        : Shared.Rent(minBufferSize);

    /// <summary>All of Kestrel's queues share this pool, so that its limit applies to the whole port.</summary>
    public MemoryPool<byte> Create(MemoryPoolOptions? options = null) => this;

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
