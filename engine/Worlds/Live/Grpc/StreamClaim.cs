using Aurigraph.Live.Endpoints.Connections;
using Aurigraph.Worlds.Intake;

namespace Aurigraph.Live.Grpc;

/// <summary>The memory that one stream claims for itself and its requests. A claim is normally covered by the memory of calls, and its
/// bytes then leave the account of the connection. If that memory is full, a connection with less than its fair share may keep them on its
/// own account. Not thread-safe.</summary>
/// <param name="memory">The memory of the node's calls.</param>
/// <param name="connection">The connection of the stream.</param>
internal sealed class StreamClaim(CallMemory memory, GatedConnection connection)
{
    private long _claimed;

    /// <summary>The part of the claim that the memory of calls covers.</summary>
    private long _covered;

    /// <summary>The part of the claim that the connection would not count by itself.</summary>
    private long _parsed;

    /// <summary>Changes the claim; false if it stays as it is. A smaller claim always succeeds.</summary>
    /// <param name="bytes">All that the stream holds; 0 at its end.</param>
    /// <param name="parsed">The part of that which is a parsed request.</param>
    public bool TryResize(long bytes, long parsed)
    {
        connection.Streams.Add(bytes - _claimed);
        bool isCovered = _claimed == 0 ? memory.TryOpenStream(bytes) : memory.TryResizeStream(bytes - _covered);
        if (!isCovered && bytes > _claimed)
        {
            connection.Gate.CloseSlowReaders(connection);
            if (!connection.Streams.IsWithin(memory.Limit))
            {
                connection.Streams.Add(_claimed - bytes);
                return false;
            }
        }
        long covered = isCovered ? bytes : _covered;
        connection.Add(parsed - _parsed - (covered - _covered));
        (_claimed, _covered, _parsed) = (bytes, covered, parsed);
        return true;
    }
}
