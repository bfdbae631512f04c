using System.IO.Pipelines;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Http.Features;

namespace Aurigraph.Live.Endpoints.Connections;

/// <summary>Tells a connection whenever the web server has worked on its input. The server reports a request only once its headers are
/// complete, but holds them as text from the first line on.</summary>
/// <param name="transport">Both directions of the connection, without encryption.</param>
/// <param name="connection">Is told.</param>
internal sealed class NotedInput(IDuplexPipe transport, GatedConnection connection) : PipeReader, IDuplexPipe
{
    private readonly PipeReader _input = transport.Input;

    /// <inheritdoc/>
    public PipeReader Input => this;

    /// <inheritdoc/>
    public PipeWriter Output => transport.Output;

    /// <summary>Connection middleware.</summary>
    public static ConnectionDelegate Before(ConnectionDelegate next) => connection =>
    {
        connection.Transport = new NotedInput(connection.Transport, connection.Features.GetRequiredFeature<GatedConnection>());
        return next(connection);
    };

    /// <inheritdoc/>
    public override void AdvanceTo(SequencePosition consumed) => AdvanceTo(consumed, consumed);

    /// <inheritdoc/>
    public override void AdvanceTo(SequencePosition consumed, SequencePosition examined)
    {
        connection.NoteInput();
        _input.AdvanceTo(consumed, examined);
    }

    /// <inheritdoc/>
    public override void CancelPendingRead() => _input.CancelPendingRead();

    /// <inheritdoc/>
    public override void Complete(Exception? exception = null) => _input.Complete(exception);

    /// <inheritdoc/>
    public override ValueTask<ReadResult> ReadAsync(CancellationToken cancellationToken = default) => _input.ReadAsync(cancellationToken);

    /// <inheritdoc/>
    public override bool TryRead(out ReadResult result) => _input.TryRead(out result);
}
