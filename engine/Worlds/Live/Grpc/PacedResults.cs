using Aurigraph.Live.Endpoints.Connections;
using Aurigraph.Worlds.Intake;
using Google.Protobuf;
using Grpc.Core;

namespace Aurigraph.Live.Grpc;

/// <summary>Writes the results of a stream, and measures whether its client keeps up. Results that nobody reads slow all streams down, so
/// a stream that finds their memory overdrawn has the slow readers closed.</summary>
/// <typeparam name="T">The type of the results.</typeparam>
/// <param name="results">Leads to the client.</param>
/// <param name="connection">The connection of the stream.</param>
/// <param name="memory">The memory of all streams.</param>
internal sealed class PacedResults<T>(IServerStreamWriter<T> results, GatedConnection connection, CallMemory memory)
    : IServerStreamWriter<T>
    where T : IMessage
{
    /// <inheritdoc/>
    public WriteOptions? WriteOptions
    {
        get => results.WriteOptions;
        set => results.WriteOptions = value;
    }

    /// <inheritdoc/>
    public Task WriteAsync(T message)
    {
        if (memory.IsOverdrawn)
            connection.Gate.CloseSlowReaders(connection);
        return connection.FollowAsync(results.WriteAsync(message), message.CalculateSize());
    }
}
