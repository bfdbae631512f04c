using Aurigraph.Calibration.Clocks;
using Aurigraph.Experiment;
using Aurigraph.Live.Transactions;
using Aurigraph.Node.Transactions;
using Aurigraph.Units;

namespace Aurigraph.Calibration.Probes;

/// <summary>How many times as fast an Ed25519 signature is checked in a full group as by itself, with the code that nodes use.</summary>
internal sealed class VerifyGroupSpeedupProbe : ICostProbe
{
    /// <summary>The key in cost tables.</summary>
    public const string Name = "verifyGroupSpeedup";

    private const int SinglesAtOnce = 4;

    private readonly AccountKeys _keys = new(SignatureScheme.Ed25519, seed: 1);
    private readonly ReadOnlyMemory<byte>[] _transactions = new ReadOnlyMemory<byte>[SignatureGroups.SizeMax];
    private readonly bool[] _areValid = new bool[SignatureGroups.SizeMax];
    private readonly TransferVerifier _verifier;

    /// <summary>Signs a group of transfers.</summary>
    public VerifyGroupSpeedupProbe()
    {
        _verifier = new TransferVerifier(_keys);
        for (int payer = 0; payer < _transactions.Length; payer++)
        {
            byte[] transaction = new byte[SampleTransaction.SignedSize];
            new Transfer(payer, payer + 1, 1, 1).Write(transaction);
            _keys.Sign(payer, transaction);
            _transactions[payer] = transaction;
        }
    }

    /// <inheritdoc/>
    public string Key => Name;

    /// <inheritdoc/>
    public string Source => $"measured: verification of {SampleTransaction.Size} B in groups of {SignatureGroups.SizeMax}, and one by one";

    /// <inheritdoc/>
    public double Substitute => 0;

    /// <inheritdoc/>
    public double Sample()
    {
        if (!TransferVerifier.GainsFromGroups(SignatureScheme.Ed25519))
            return 1;
        double single = RepeatedTiming.ProcessorTime(CheckSingles) / SinglesAtOnce;
        double inGroup = RepeatedTiming.ProcessorTime(() => _verifier.VerifyTogether(_transactions, _areValid)) / _transactions.Length;
        return _areValid.Contains(false)
            ? throw new InvalidOperationException("A valid ed25519 signature was rejected. Its check does not work on this machine.")
            : Math.Max(1, single / inGroup);
    }

    /// <inheritdoc/>
    public void Dispose() => _keys.Dispose();

    private void CheckSingles()
    {
        for (int i = 0; i < SinglesAtOnce; i++)
            _areValid[i] = _keys.Verify(i, _transactions[i].Span);
    }
}
