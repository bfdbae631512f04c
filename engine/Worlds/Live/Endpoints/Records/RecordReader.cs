using Aurigraph.Applications.Records;
using Aurigraph.Live.Endpoints.Connections;
using Aurigraph.Live.Endpoints.Replies;
using Aurigraph.Live.Endpoints.Transactions;
using Aurigraph.Node.Records;
using Microsoft.AspNetCore.Http;

namespace Aurigraph.Live.Endpoints.Records;

/// <summary>Reads records for clients, over HTTP and gRPC. A short request can ask for a large value, whose size is known only once it has
/// been read. So a value is first read in one of a few <see cref="RecordLookups"/>. A small one is then sent at once. A large one needs a
/// place among the <see cref="ReplyValues"/>; without one, it is dropped, and read again when there is room. Thread-safe.</summary>
internal sealed class RecordReader : IDisposable
{
    /// <summary>The name of the key in a request.</summary>
    public const string Field = "key";

    private readonly EndpointContext _node;
    private readonly RecordLookups _lookups;
    private readonly ReplyValues _values;

    /// <summary>Leaves at least three eighths of the connections' memory to everything else, so that records cannot crowd it out.</summary>
    public RecordReader(EndpointContext node)
    {
        long memory = node.Gate.Memory.Limit;
        _node = node;
        _lookups = new RecordLookups(node, memory / 8);
        _values = new ReplyValues(node.Gate, memory / 2);
    }

    /// <summary>Reads a record, and counts its value until it has been sent.</summary>
    /// <param name="key">The key, as the client has sent it.</param>
    /// <param name="http">The request.</param>
    /// <param name="send">Sends the reading, and keeps nothing of it.</param>
    /// <exception cref="RequestRefusedException">The key is not valid, or the node keeps no records or cannot show them now.</exception>
    public async Task ReadAsync(string key, HttpContext http, Func<RecordReading, Task> send)
    {
        if (!RecordKeys.IsValid(key))
            throw TransactionBytes.Wrong(Field, "this is not a key", RecordKeys.Rule);
        if (!_node.View.Identity.Calls.Records.HasRecords)
            throw new RequestRefusedException(
                new Refusal(StatusCodes.Status404NotFound, "this network keeps no records", "a network whose application has records"));
        using ReplyValues.Place place = _values.NewPlace(key, GatedConnection.Of(http));
        await send(await ReadIntoAsync(place, key, http).ConfigureAwait(false)).ConfigureAwait(false);
    }

    /// <inheritdoc/>
    public void Dispose() => _values.Dispose();

    private async Task<RecordReading> ReadIntoAsync(ReplyValues.Place place, string key, HttpContext http)
    {
        using CancellationTokenSource patience = new(_node.Settings.SubmissionTimeout, _node.Settings.Clock);
        using var ends = CancellationTokenSource.CreateLinkedTokenSource(patience.Token, http.RequestAborted);
        string obstacle = LedgerQuestions.Late;
        try
        {
            while (true)
            {
                if (await _lookups.ReadAsync(key, GatedConnection.Of(http), place.TryKeep, ends.Token).ConfigureAwait(false) is { } kept)
                    return kept;
                obstacle = "the node has no memory left for a value of this size, because it is sending others";
                await place.UntilRoomAsync(ends.Token).ConfigureAwait(false);
            }
        }
        catch (OperationCanceledException) when (!http.RequestAborted.IsCancellationRequested)
        {
            throw LedgerQuestions.Unavailable(obstacle);
        }
    }
}
