using System.Buffers.Binary;
using System.IO.Pipelines;
using Aurigraph.Experiment;
using Aurigraph.Live.Endpoints;
using Aurigraph.Live.Endpoints.Connections;
using Aurigraph.Live.Grpc;
using Aurigraph.Live.Network;
using Aurigraph.Worlds.Intake;
using Microsoft.AspNetCore.Connections;

namespace Aurigraph.Live.Tests.Intake;

public sealed class StreamWindowTests
{
    [Theory]
    [InlineData(2_000_000, 65_535)]
    [InlineData(50_000_000, 100_000)]
    [InlineData(5_000_000_000, 180_000)]
    public void The_window_grows_with_the_memory_for_calls(long limit, int window) =>
        Assert.Equal(window, new CallMemory(limit, transactions: 0).WindowBytes);

    [Fact]
    public async Task The_largest_batch_in_the_largest_window_fits_into_the_room_that_a_busy_stream_is_promised()
    {
        byte[] window = new byte[CallMemory.Unlimited().WindowBytes];
        BinaryPrimitives.WriteInt32BigEndian(window.AsSpan(1), ClientTraffic.MessageBytesMax);
        var body = new Pipe(new PipeOptions(pauseWriterThreshold: 0));
        await body.Writer.WriteAsync(window);
        var room = new CallMemory(CallMemory.BatchStreamBytes, transactions: 0);
        EndpointSettings settings = new();
        ConnectionGate gate = new(settings, ConnectionMemory.Unlimited(), DescriptorReserve.OfProcess, new EndpointRefusals());
        GatedConnection connection = new(new DefaultConnectionContext(), gate, new ConnectionCosts(IsGrpc: true, settings));

        await using StreamMemory stream = StreamMemory.TryOpen(new StreamClaim(room, connection), body.Reader, settings)!;

        Assert.True(await stream.TryAdmitNextAsync(CancellationToken.None));
    }
}
