using Aurigraph.Applications;
using Aurigraph.Applications.Schedules;
using Aurigraph.Node.Calls;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Transactions;
using Aurigraph.Storage.Folders;
using Aurigraph.Worlds.Intake;

namespace Aurigraph.Live.Export;

/// <summary>Finds the outcome of transfers by the rules of the ledger. A slim node executes nothing, so the balances and records come
/// from the database, and memory holds only what one round needs. Pure.</summary>
/// <param name="settings">The accounts.</param>
/// <param name="remembered">The transfers that the ledger remembers at the cursor, oldest first.</param>
/// <param name="lane">Executes the transactions.</param>
internal sealed class TransferReplay(AccountSettings settings, IReadOnlyList<Transfer> remembered, ExecutionLane lane)
{
    /// <summary>The outcome of a transfer that the ledger skipped because it remembered an equal one.</summary>
    public const string Repeated = "repeated";

    private readonly RecentTransfers _recent = new(remembered);
    private int _remembered = remembered.Count;

    /// <summary>The accounts that a round may read or change.</summary>
    public long[] AccountsOf(ExportRound round) => round.To.BalancesHash is null ? [] :
    [
        .. round.Batches.SelectMany(b => Enumerable.Range(0, b.Outcomes.Length).Select(b.TransactionAt))
            .SelectMany(NamedBy).Where(Exists).Distinct(),
    ];

    /// <summary>The keys of the records that a round may read or change.</summary>
    public string[] KeysOf(ExportRound round) => round.To.BalancesHash is null ? [] :
    [
        .. round.Batches.SelectMany(b => Enumerable.Range(0, b.Outcomes.Length).Select(b.TransactionAt))
            .SelectMany(transaction => lane.KeysOf(transaction.Span)).Distinct(StringComparer.Ordinal),
    ];

    /// <summary>Fills in the outcomes of a round's batches.</summary>
    /// <param name="round">The round after the last one.</param>
    /// <param name="accounts">Those of <see cref="AccountsOf"/> that have a row. They are changed, and others are added.</param>
    /// <param name="records">The records that the lane works on, loaded for the keys from <see cref="KeysOf"/>.</param>
    /// <returns>The round with its complete cursor.</returns>
    public ExportRound Apply(ExportRound round, Dictionary<long, ExportedAccount> accounts, RoundRecords records)
    {
        if (round.To.BalancesHash is not { } hash)
        {
            foreach (ExportedBatch batch in round.Batches)
                Array.Fill(batch.Outcomes, "unknown");
            return round;
        }
        var rows = new Rows(settings, accounts, hash);
        foreach (ExportedBatch batch in round.Batches)
        {
            // Batches of ledger version 1 execute repeated transfers again: see LedgerBook.Prepare.
            bool remembers = batch.Reference.Id.Incarnation >= NodeIdentity.IncarnationFloor || !_recent.IsEmpty;
            for (int i = 0; i < batch.Outcomes.Length; i++)
            {
                Transfer transfer = batch.TransferAt(i);
                batch.Outcomes[i] = (settings.HasNonces ? UseNonce(transfer, accounts) : remembers ? Remember(transfer) : null)
                    ?? Execute(batch, i, rows);
            }
            _recent.Commit();
        }
        ExportCursor to = round.To with { BalancesHash = rows.Hash + records.HashChange, Remembered = _remembered };
        return round with { To = to, Records = records.Changed };
    }

    private string Execute(ExportedBatch batch, int position, Rows rows)
    {
        TransferOutcome outcome = lane.Run(batch.TransactionAt(position), new CallPlace(batch.Index, position), rows);
        batch.ResultCodes[position] = lane.ResultCode;
        return OutcomeWords.Of(outcome)!;
    }

    private bool Exists(long account) => (ulong)account < (ulong)settings.Count;

    private ExportedAccount Get(long account, Dictionary<long, ExportedAccount> accounts) =>
        accounts.GetValueOrDefault(account, new ExportedAccount(settings.InitialBalance, default));

    private string? Remember(in Transfer transfer)
    {
        if (!_recent.TryAdd(transfer))
            return Repeated;
        _remembered = Math.Min(_remembered + 1, RecentTransfers.Capacity);
        return null;
    }

    private string? UseNonce(in Transfer transfer, Dictionary<long, ExportedAccount> accounts)
    {
        if (!Exists(transfer.From))
            return null;
        ExportedAccount payer = Get(transfer.From, accounts);
        NonceStatus status = payer.Nonces.StatusOf(transfer.Nonce);
        if (status != NonceStatus.New)
            return status == NonceStatus.Used ? "nonce-used" : "nonce-too-old";
        accounts[transfer.From] = payer with { Nonces = payer.Nonces.With(transfer.Nonce) };
        return null;
    }

    /// <summary>Even an invalid transaction uses a nonce of its signer.</summary>
    private long[] NamedBy(ReadOnlyMemory<byte> bytes) => lane.TryRead(bytes.Span, out Transaction transaction)
        ? [transaction.Signer, .. transaction.Writes, .. transaction.Reads] : [Transfer.Read(bytes.Span).From];

    private sealed class Rows(AccountSettings settings, Dictionary<long, ExportedAccount> accounts, ulong hash) : IBalanceAccess
    {
        public ulong Hash { get; private set; } = hash;

        public long this[int account]
        {
            get => accounts.TryGetValue(account, out ExportedAccount row) ? row.Balance : settings.InitialBalance;
            set
            {
                Hash += BalanceHash.Of(settings, account, value) - BalanceHash.Of(settings, account, this[account]);
                accounts[account] = accounts.GetValueOrDefault(account) with { Balance = value };
            }
        }
    }
}
