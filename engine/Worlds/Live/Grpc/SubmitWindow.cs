using Aurigraph.Live.Endpoints;
using Aurigraph.V11;
using Aurigraph.Worlds.Intake;
using Grpc.Core;

namespace Aurigraph.Live.Grpc;

/// <summary>The transactions of one call of <c>SubmitStream</c> that are unanswered or pending. It writes their results in order, and
/// counts their memory. Not thread-safe.</summary>
/// <param name="node">What the endpoints of the node share.</param>
/// <param name="memory">The memory of the node's calls.</param>
/// <param name="requests">What the client sends.</param>
/// <param name="results">Leads to the client.</param>
internal sealed class SubmitWindow(
    EndpointContext node, CallMemory memory, ClientStream<SubmitRequest> requests, IServerStreamWriter<SubmitResult> results)
    : IAsyncDisposable
{
    /// <summary>Fewer than the 1,000 transactions that every node remembers.</summary>
    private const int CountMax = 500;

    // Estimates: an ID with its task, and what a result adds to that until it is written.
    private const int EntryBytes = 300;
    private const int ResultBytes = 700;

    private static readonly TimeSpan Recheck = TimeSpan.FromMilliseconds(5);

    // Each ends when a result is written, with the ID of its transaction if that was admitted.
    private readonly Queue<Task<string?>> _entries = new();
    private Task _answered = Task.CompletedTask;

    /// <summary>While the node is short of memory, a stream has only one transaction under way.</summary>
    private bool IsFull => _entries.Count >= CountMax || memory.IsOverdrawn;

    /// <summary>Writes a result once it is decided, and after all earlier ones.</summary>
    public void Add(Task<SubmitResult> deciding)
    {
        memory.Add(EntryBytes + ResultBytes);
        Task<string?> written = WriteInTurnAsync(_answered, deciding);
        _entries.Enqueue(written);
        _answered = written;
    }

    /// <summary>Forgets the oldest transactions as far as they are settled, and waits for them while the window is full.</summary>
    public async ValueTask UntilRoomAsync()
    {
        while (_entries.TryPeek(out Task<string?>? oldest) && (oldest.IsCompleted || IsFull))
        {
            if (await oldest.ConfigureAwait(false) is { } id && node.Intake.IsPending(id))
            {
                if (!IsFull)
                    return;
                await Task.Delay(Recheck, node.Settings.Clock, requests.Ends).ConfigureAwait(false);
                continue;
            }
            _ = _entries.Dequeue();
            memory.Add(-EntryBytes);
        }
    }

    /// <summary>Answers all that was read. If that has failed, it is also why reading ended.</summary>
    public async ValueTask DisposeAsync()
    {
        try
        {
            await _answered.ConfigureAwait(false);
        }
        finally
        {
            memory.Add(-EntryBytes * _entries.Count);
        }
    }

    /// <summary>A failure ends the stream, and passes to all later results.</summary>
    private async Task<string?> WriteInTurnAsync(Task before, Task<SubmitResult> deciding)
    {
        try
        {
            await before.ConfigureAwait(false);
            SubmitResult result = await deciding.ConfigureAwait(false);
            await results.WriteAsync(result).ConfigureAwait(false);
            return result.Admitted?.Id;
        }
        catch
        {
            await requests.EndAsync().ConfigureAwait(false);
            throw;
        }
        finally
        {
            memory.Add(-ResultBytes);
        }
    }
}
