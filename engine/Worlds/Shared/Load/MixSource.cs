using Aurigraph.Applications;
using Aurigraph.Applications.Mixes;
using Aurigraph.Experiment;
using Aurigraph.Node.Transactions;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Load;

/// <summary>Lets the application of a scenario with a mix make transactions, and encodes them. Not thread-safe.</summary>
public sealed class MixSource
{
    private readonly TransactionMix _mix;
    private readonly IApplication _application;
    private readonly TransactionDraft _draft;
    private readonly int _signatureBytes;

    private MixSource(ExperimentDefinition experiment, TransactionMix mix, SeededGenerator draws)
    {
        (_mix, _application) = (mix, experiment.OwnApplication() ?? (mix.HasRecords() ? new RecordStandIns(mix) : new Payments(mix)));
        _draft = LoadDrafts.For(experiment.Workload.Accounts, draws);
        _signatureBytes = (int)experiment.Crypto.SignatureSize.Bytes;
    }

    /// <summary>The last transaction that was drawn.</summary>
    public Transaction Drawn => _draft.Made;

    /// <summary>Its bytes, with the signature. A stand-in is padded to the size of its kind.</summary>
    public int Length =>
        _signatureBytes + (_application is Payments or RecordStandIns ? (int)_mix.Kinds[_draft.Kind].Size.Bytes : CallLimits.SizeOf(Drawn));

    /// <summary>Returns null if the scenario has only plain transfers.</summary>
    public static MixSource? Of(ExperimentDefinition experiment, SeededGenerator draws) =>
        experiment.Workload.Mix is { } mix ? new MixSource(experiment, mix, draws) : null;

    /// <summary>Draws the next transaction.</summary>
    /// <param name="signer">The account that signs it, unless the application chooses another.</param>
    /// <param name="unusual">For the built-in application: the amount, and the minimum balance of the accounts that it reads.</param>
    public void Draw(long signer, (long Amount, long Minimum)? unusual = null)
    {
        _draft.Begin(signer);
        if (_application is Payments payments && unusual is not null)
            payments.Generate(_draft, unusual.Value.Amount, unusual.Value.Minimum);
        else if (_application is RecordStandIns standIns && unusual is not null)
            standIns.Generate(_draft, unusual.Value.Amount, unusual.Value.Minimum);
        else
            _application.Generate(_draft);
    }

    /// <summary>Writes the last transaction to <see cref="Length"/> bytes, with zeros for its signature.</summary>
    public void Write(Span<byte> bytes, ulong nonce)
    {
        Transaction drawn = Drawn;
        if (drawn.Kind == _mix.TransferKind)
            new Transfer(drawn.Signer, drawn.Writes[1], drawn.Number(0), nonce).Write(bytes);
        else
            Call.Write(bytes, drawn, nonce);
    }
}
