using Aurigraph.Node.Intake;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Clients;

/// <summary>One copy of a transfer of the <see cref="RecipeClient"/>.</summary>
/// <param name="Stream">The stream on which it was sent.</param>
/// <param name="Nonce">Its nonce.</param>
/// <param name="Bytes">The whole transaction.</param>
internal sealed record SentTransfer(RecipeStream Stream, ulong Nonce, byte[] Bytes);

/// <summary>Tells the streams of transfers that reach a node together what becomes of them.</summary>
internal sealed class SentGroup(SentTransfer[] transfers) : IOutcomeReader
{
    /// <summary>Some of them have entered a batch.</summary>
    public void OnBatched(int first, int count)
    {
        foreach (SentTransfer sent in transfers.AsSpan(first, count))
            sent.Stream.OnBatched(sent.Nonce);
    }

    /// <inheritdoc/>
    public void OnFinal(int first, int count)
    {
        foreach (SentTransfer sent in transfers.AsSpan(first, count))
            sent.Stream.OnFinal(sent.Nonce);
    }

    /// <inheritdoc/>
    public void OnRejected(int first, int count, RejectionReason reason)
    {
        foreach (SentTransfer sent in transfers.AsSpan(first, count))
            sent.Stream.End();
    }

    /// <inheritdoc/>
    public void OnExecuted(int first, int count, ReadOnlySpan<TransferResult> results, LogIndex index)
    {
        for (int i = 0; i < count; i++)
            transfers[first + i].Stream.OnResult(transfers[first + i].Nonce, results.IsEmpty ? default : results[i]);
    }
}
