using Aurigraph.Applications;

namespace Aurigraph.Calibration.Contracts;

/// <summary>A transaction with the values that its accounts and records had before it, so that it can be executed again and
/// again.</summary>
internal sealed class RecordedCall
{
    private readonly CopiedCall _call;
    private readonly long[] _accounts;
    private readonly byte[]?[] _records;

    /// <summary>Executes a transaction on a ledger, and keeps what it found there.</summary>
    public RecordedCall(IApplication application, CopiedCall call, SampleLedger ledger, AccountValues values)
    {
        (_call, _accounts, _records) = (call, ledger.AccountsOf(call), ledger.RecordsOf(call));
        TookEffect = ledger.Run(application, call, values);
        Failure = values.Failure;
    }

    /// <summary>Whether it was applied.</summary>
    public bool TookEffect { get; }

    /// <summary>Why it was invalid; null if it was not.</summary>
    public Exception? Failure { get; }

    /// <summary>Executes it again.</summary>
    public void Run(IApplication application, AccountValues values)
    {
        Transaction call = _call.Transaction;
        _accounts.CopyTo(values.Open(call));
        _records.CopyTo(values.Records);
        values.Run(application, call);
    }
}
