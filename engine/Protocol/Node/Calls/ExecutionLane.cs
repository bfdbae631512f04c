using Aurigraph.Applications;
using Aurigraph.Applications.Mixes;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Transactions;
using Aurigraph.Units;

namespace Aurigraph.Node.Calls;

/// <summary>Passes one transaction at a time through an application, on a copy of its accounts. So a transaction that fails changes
/// nothing. Not thread-safe.</summary>
/// <param name="application">The application. Only the built-in one gets plain transfers.</param>
/// <param name="accounts">The accounts of the ledger.</param>
public sealed class ExecutionLane(IApplication application, AccountSettings accounts)
{
    private const int AmountAt = 16;

    private readonly AccountValues _values = new();
    private readonly int[] _payerAndPayee = new int[2];
    private ReadOnlyMemory<byte> _bytes;
    private TransferOutcome _outcome;

    /// <summary>A hash of the values that the last finished transaction wrote.</summary>
    public ulong Effect { get; private set; }

    /// <summary>Reads a transaction as the application would get it. Returns false if it is none for the application.</summary>
    /// <param name="bytes">One whole transaction.</param>
    /// <param name="transaction">It is valid until the next call on this lane.</param>
    public bool TryRead(ReadOnlySpan<byte> bytes, out Transaction transaction)
    {
        if (Call.IsMarked(bytes))
            return Call.TryRead(bytes, accounts.Count, out transaction) && transaction.Kind < TransactionMix.KindsMax;
        var transfer = Transfer.Read(bytes);
        (_payerAndPayee[0], _payerAndPayee[1]) = ((int)transfer.From, (int)transfer.To);
        transaction = new Transaction { Signer = (int)transfer.From, Writes = _payerAndPayee, Data = bytes.Slice(AmountAt, sizeof(long)) };
        return application is Payments && transfer.IsWithin(accounts);
    }

    /// <summary>Executes one whole transaction in a single step.</summary>
    public TransferOutcome Run(ReadOnlyMemory<byte> bytes, IBalanceAccess balances)
    {
        Begin(bytes, balances);
        Execute();
        return Finish(balances);
    }

    /// <summary>Takes one whole transaction, and copies its accounts.</summary>
    internal void Begin(ReadOnlyMemory<byte> bytes, IBalanceAccess balances)
    {
        (_bytes, _outcome) = (bytes, TransferOutcome.Unknown);
        if (!TryRead(bytes.Span, out Transaction transaction))
        {
            bool deploys = Call.IsMarked(bytes.Span) ? ContractDeployment.IsMarked(bytes.Span) : Transfer.Read(bytes.Span).To < 0;
            _outcome = deploys ? TransferOutcome.NoTransfer : TransferOutcome.Invalid;
            return;
        }
        Span<long> values = _values.Open(transaction);
        int place = 0;
        foreach (int account in transaction.Writes)
            values[place++] = balances[account];
        foreach (int account in transaction.Reads)
            values[place++] = balances[account];
    }

    /// <summary>Runs the application, and touches nothing outside this lane.</summary>
    internal void Execute()
    {
        if (_outcome != TransferOutcome.Unknown || !TryRead(_bytes.Span, out Transaction transaction))
            return;
        _outcome = _values.Run(application, transaction) ? TransferOutcome.Applied
            : _values.Failure is null ? TransferOutcome.Uncovered : TransferOutcome.Invalid;
    }

    /// <summary>Writes the accounts back if the transaction has succeeded.</summary>
    internal TransferOutcome Finish(IBalanceAccess balances)
    {
        (_bytes, Effect) = (default, (ulong)_outcome);
        foreach (int account in _outcome == TransferOutcome.Applied ? _values.Writes : [])
        {
            long value = _values[account];
            balances[account] = value;
            Effect = StableHash.Mix(Effect, value);
        }
        return _outcome;
    }
}
