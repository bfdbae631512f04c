using Aurigraph.Applications;
using Aurigraph.Applications.Mixes;
using Aurigraph.Applications.Records;
using Aurigraph.Applications.Schedules;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Records;
using Aurigraph.Node.Transactions;
using Aurigraph.Units;

namespace Aurigraph.Node.Calls;

/// <summary>Passes one transaction at a time through an application, on a copy of its accounts and records. So a transaction that fails
/// changes nothing. Not thread-safe.</summary>
/// <param name="application">The application. Only the built-in one gets plain transfers.</param>
/// <param name="accounts">The accounts of the ledger.</param>
public sealed class ExecutionLane(IApplication application, AccountSettings accounts)
{
    private const int AmountAt = 16;

    private readonly AccountValues _values = new();
    private readonly int[] _payerAndPayee = new int[2];
    private readonly RecordLimits _limits = RecordLimits.OfAllVersions(application);
    private ReadOnlyMemory<byte> _bytes;
    private CallPlace _place;
    private TransferOutcome _outcome;

    // The version that ran last, with its number of kinds. An application may build the list of its kinds anew whenever it is asked.
    private (IApplication? Code, int Kinds) _last;

    /// <summary>The earlier versions and the skipped calls of the application.</summary>
    public ExecutionSchedule Schedule { get; init; } = ExecutionSchedule.Empty;

    /// <summary>Learns which call is running; null if nothing watches.</summary>
    public CallWatch? Watch { get; init; }

    /// <summary>The records of the ledger; null if it has none. They must include the keys that <see cref="KeysOf"/> lists.</summary>
    public IRecordAccess? Records { get; init => (field, _values.ReadNow) = (value, value is null ? null : value.ReadNow); }

    /// <summary>The thread that uses this lane, numbered from 0.</summary>
    internal int Number { get; init; }

    private ScheduledApplication Versions => field ??= new ScheduledApplication(application, Schedule);

    /// <summary>A hash of the values that the last finished transaction wrote.</summary>
    public ulong Effect { get; private set; }

    /// <summary>The result code that the application gave that transaction; 0 if it gave none, or the transaction was invalid.</summary>
    public ushort ResultCode { get; private set; }

    /// <summary>The keys whose records a transaction needs before it can be executed.</summary>
    public string[] KeysOf(ReadOnlySpan<byte> bytes) => RecordLookup.KeysOf(bytes, accounts.Count, _limits);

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

    /// <summary>Executes one whole transaction in a single step, as if it came after all entries of the schedule.</summary>
    public TransferOutcome Run(ReadOnlyMemory<byte> bytes, IBalanceAccess balances) => Run(bytes, new(long.MaxValue, 0), balances);

    /// <summary>Executes one whole transaction in a single step, by the rules for its place in the log.</summary>
    public TransferOutcome Run(ReadOnlyMemory<byte> bytes, CallPlace at, IBalanceAccess balances)
    {
        Begin(bytes, at, balances);
        Execute();
        return Finish(balances);
    }

    /// <summary>Takes one whole transaction, and copies its accounts and records.</summary>
    internal void Begin(ReadOnlyMemory<byte> bytes, CallPlace at, IBalanceAccess balances)
    {
        (_bytes, _place, _outcome) = (bytes, at, TransferOutcome.Unknown);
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
        // Keys beyond the limits were not looked up. They make the transaction invalid before the application sees it.
        if (transaction.KeyCount == 0 || _limits.ProblemOf(transaction) is not null)
            return;
        for (int key = 0; key < transaction.KeyCount; key++)
            _values.Records[key] = Records!.Get(_values.Keys[key]);
    }

    /// <summary>Runs the application, and touches nothing outside this lane.</summary>
    internal void Execute()
    {
        if (_outcome != TransferOutcome.Unknown || !TryRead(_bytes.Span, out Transaction transaction))
            return;
        _outcome = application is Payments ? OutcomeOf(application, transaction)
            : ExecuteOwn(transaction with { LogIndex = _place.Entry });
        _values.ThrowIfReadFailed();
    }

    /// <summary>Writes the accounts and records back if the transaction has succeeded.</summary>
    internal TransferOutcome Finish(IBalanceAccess balances)
    {
        ResultCode = _outcome is TransferOutcome.Applied or TransferOutcome.Uncovered ? (ushort)_values.ResultCode : default;
        (_bytes, Effect) = (default, (ulong)_outcome + ((ulong)ResultCode << 8));
        if (_outcome != TransferOutcome.Applied)
            return _outcome;
        foreach (int account in _values.Writes)
        {
            long value = _values[account];
            balances[account] = value;
            Effect = StableHash.Mix(Effect, value);
        }
        if (_values.Keys.IsEmpty)
            return _outcome;
        foreach ((string key, byte[]? value) in _values.ChangedRecords)
        {
            var totals = RecordTotals.Of(key, value);
            Records!.Put(key, value, totals);
            Effect = StableHash.Mix(Effect, totals.Hash);
        }
        return _outcome;
    }

    /// <summary>Runs the user's code, from which the ledger must protect itself.</summary>
    private TransferOutcome ExecuteOwn(in Transaction transaction)
    {
        IApplication code = Versions.At(_place.Entry);
        if (_last.Code != code)
            _last = (code, code.Kinds.Count);
        // Nodes admit the kinds of the newest version, also into entries that an earlier version executes.
        if (Versions.Skips(_place) || transaction.Kind >= _last.Kinds)
            return TransferOutcome.Invalid;
        Int128? total = code.KeepsTotal ? _values.Total : null;
        TransferOutcome outcome = WatchedOutcomeOf(code, transaction);
        // A wrong total would stop every node at its next checkpoint.
        if (outcome == TransferOutcome.Applied && total is { } kept && kept != _values.Total)
            outcome = TransferOutcome.Invalid;
        if (outcome == TransferOutcome.Invalid)
            Watch?.Failures.Add(new RunningCall(_place, transaction.Kind), _values.Failure);
        return outcome;
    }

    private TransferOutcome WatchedOutcomeOf(IApplication code, in Transaction transaction)
    {
        Watch?.Begin(Number, new RunningCall(_place, transaction.Kind));
        try
        {
            TransferOutcome outcome = OutcomeOf(code, transaction);
            Watch?.End(Number);
            return outcome;
        }
        catch
        {
            Watch?.Fail(Number);
            throw;
        }
    }

    private TransferOutcome OutcomeOf(IApplication code, in Transaction transaction) =>
        _values.Run(code, transaction) ? TransferOutcome.Applied
        : _values.Failure is null ? TransferOutcome.Uncovered : TransferOutcome.Invalid;
}
