using Aurigraph.Live.Endpoints;
using Aurigraph.Live.Endpoints.Connections;
using Aurigraph.Live.Endpoints.Replies;
using Aurigraph.Live.Endpoints.Transactions;
using Aurigraph.Live.Network;
using Google.Protobuf;
using Grpc.Core;
using Microsoft.AspNetCore.Http;

namespace Aurigraph.Live.Grpc;

/// <summary>Reads the requests of a stream until the client ends it, falls silent or goes away, or the node stops.</summary>
/// <typeparam name="T">The type of the requests.</typeparam>
internal sealed class ClientStream<T> : IDisposable
    where T : class
{
    private readonly EndpointContext _node;
    private readonly IAsyncStreamReader<T> _requests;
    private readonly StreamMemory _memory;
    private readonly GatedConnection _connection;
    private readonly CancellationTokenSource _silence;
    private readonly CancellationTokenSource _ends;
    private StreamAge? _age;
    private bool _hasRead;

    public ClientStream(EndpointContext node, IAsyncStreamReader<T> requests, StreamMemory memory, ServerCallContext call)
    {
        (_node, _requests, _memory, _connection) = (node, requests, memory, GatedConnection.Of(call.GetHttpContext()));
        _silence = new CancellationTokenSource(Timeout.InfiniteTimeSpan, node.Settings.Clock);
        _ends = CancellationTokenSource.CreateLinkedTokenSource(_silence.Token, call.CancellationToken, node.Closing);
        // The client of any other stream must ask this node what became of its transactions, so it has to stay.
        _age = requests is IAsyncStreamReader<V11.Batch> ? StreamAge.Begin(node, call.GetHttpContext()) : null;
    }

    /// <summary>Cancelled when reading ends early. Results must not be written with it: the library would reset the stream, and the client
    /// would lose them.</summary>
    public CancellationToken Ends => _ends.Token;

    /// <summary>Ends reading.</summary>
    public Task EndAsync() => _ends.CancelAsync();

    /// <summary>Returns the next request; null after the last. A silent stream must end: it takes the place of a call.</summary>
    /// <exception cref="RequestRefusedException">The client is silent, its message cannot be read or does not fit into memory, or the
    /// stream is old.</exception>
    public async ValueTask<T?> ReadAsync()
    {
        if (_hasRead)
            _age?.Check();
        _hasRead = true;
        TimeSpan patience = _node.Settings.KeepAliveTimeout;
        _silence.CancelAfter(patience);
        try
        {
            Ends.ThrowIfCancellationRequested();
            if (!await _memory.TryAdmitNextAsync(Ends).ConfigureAwait(false))
                throw NoMemory();
            bool hasNext = await _requests.MoveNext(Ends).ConfigureAwait(false);
            if (hasNext)
                _memory.BeginWork();
            _silence.CancelAfter(Timeout.InfiniteTimeSpan);
            _connection.NoteActivity();
            // The load driver sends nothing again and stays with its node, so its stream may last for ever.
            if (hasNext && _requests.Current is V11.Batch { Due.IsEmpty: false })
                _age = null;
            return hasNext ? _requests.Current : null;
        }
        catch (OperationCanceledException) when (_silence.IsCancellationRequested)
        {
            _node.Refusals.Add(RefusalKind.Silence);
            throw new RequestRefusedException(new Refusal(StatusCodes.Status408RequestTimeout,
                $"the stream has been silent for {patience.TotalSeconds:0.###} s", "open a new stream when there is more to send"));
        }
        catch (RpcException e) when (e.StatusCode == StatusCode.ResourceExhausted)
        {
            throw new RequestRefusedException(new Refusal(StatusCodes.Status413PayloadTooLarge,
                "the message is too large", $"at most {_node.Settings.BodyBytesMax} bytes in each"));
        }
        catch (Exception e) when (e is InvalidProtocolBufferException or RpcException { StatusCode: StatusCode.Internal })
        {
            _node.Refusals.Add(RefusalKind.Garbage);
            throw TransactionBytes.Wrong(null, "the message cannot be read", $"a whole {typeof(T).Name} of transactions.proto");
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _ends.Dispose();
        _silence.Dispose();
    }

    private RequestRefusedException NoMemory()
    {
        _node.Refusals.Add(RefusalKind.TooMany);
        return new RequestRefusedException(new Refusal(StatusCodes.Status429TooManyRequests,
            "the node has no memory for this message, and has taken neither it nor later ones",
            "send them on a new stream later or to another node, keep fewer streams busy, or give the node more `memory`",
            Reason: "overloaded"));
    }
}
