using Aurigraph.Experiment;

namespace Aurigraph.Live.Network;

/// <summary>Moves large writes to the thread pool (see <see cref="LargeSends"/>). The sender continues there, so a connection with much to
/// send costs only one wake-up.</summary>
/// <param name="inner">The real connection.</param>
internal sealed class HandingOverTransport(ITransport inner) : ITransport
{
    /// <inheritdoc/>
    public ValueTask<int> ReceiveAsync(Memory<byte> buffer) => inner.ReceiveAsync(buffer);

    /// <inheritdoc/>
    public ValueTask SendAsync(List<ArraySegment<byte>> pieces) =>
        Thread.CurrentThread.IsThreadPoolThread || !AreLarge(pieces) ? inner.SendAsync(pieces) : SendFromPoolAsync(pieces);

    /// <inheritdoc/>
    public void Dispose() => inner.Dispose();

    private static bool AreLarge(List<ArraySegment<byte>> pieces)
    {
        long bytes = 0;
        foreach (ArraySegment<byte> piece in pieces)
            bytes += piece.Count;
        return bytes >= LargeSends.BytesMin;
    }

    private async ValueTask SendFromPoolAsync(List<ArraySegment<byte>> pieces)
    {
        await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        await inner.SendAsync(pieces).ConfigureAwait(false);
    }
}
