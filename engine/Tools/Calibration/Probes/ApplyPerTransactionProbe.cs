using Aurigraph.Calibration.Clocks;
using Aurigraph.Node.Ledger;

namespace Aurigraph.Calibration.Probes;

/// <summary>The CPU time of applying one transaction, with the ledger of live validators: read the transfer from the batch, change both
/// balances in memory, update the hash over all balances and mark the changed pages.</summary>
internal sealed class ApplyPerTransactionProbe : ICostProbe
{
    private const int Batch = 2_000;
    private const int Batches = 25;

    private readonly AccountBook _accounts = SampleAccounts.Book();
    private readonly byte[] _transactions = SampleAccounts.Transfers(Batch * Batches, seed: 1);
    private int _next;

    /// <inheritdoc/>
    public string Key => "applyPerTransaction";

    /// <inheritdoc/>
    public string Source =>
        $"measured: transfers of {SampleTransaction.SignedSize} B between {SampleAccounts.Count / 1_000_000}M accounts in memory, " +
        $"balances hashed, in batches of {Batch}; accounts are not read from the state store";

    /// <summary>Not covered: cache misses after a checkpoint, or because a batch arrived long before it is applied.</summary>
    public double Substitute => 0.1;

    /// <summary>How many transfers of the last batch had an effect, for tests.</summary>
    internal int LastEffective { get; private set; }

    /// <inheritdoc/>
    public double Sample() => RepeatedTiming.ProcessorTime(Apply) / Batch;

    /// <inheritdoc/>
    public void Dispose()
    {
        // Nothing but memory to release.
    }

    private void Apply()
    {
        const int Bytes = Batch * SampleTransaction.SignedSize;
        LastEffective = _accounts.Apply(_transactions.AsSpan(_next * Bytes, Bytes), SampleTransaction.SignedSize);
        _next = (_next + 1) % Batches;
    }
}
