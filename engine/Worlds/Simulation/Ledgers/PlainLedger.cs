using System.Buffers.Binary;
using Aurigraph.Applications.Records;
using Aurigraph.Applications.Schedules;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Transactions;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Ledgers;

/// <summary>What transactions do to accounts, written as plainly as possible from the rules in the manual. It shares no logic with the
/// ledger of a node, whose results are compared with it. Only the hash by which both sum up their balances is the same.</summary>
/// <param name="accounts">The accounts.</param>
/// <param name="calls">Executes the calls, whose meaning only the application knows.</param>
/// <param name="constants">Those that the simulation has lowered.</param>
internal sealed class PlainLedger(AccountSettings accounts, ApplicationAudit calls, NodeConstants constants) : IStateWriter
{
    private const ulong NonceWindow = 64;

    private readonly int _contractsMax = constants.Of(NodeConstant.Contracts, 4_096);

    // Each account that has changed, with all its versions.
    private readonly Dictionary<long, List<AccountVersion>> _versions = [];

    // The executed transactions: by payer and nonce if nonces are ordered, otherwise by all four fields.
    private readonly Dictionary<Head, Executed> _executed = [];
    private readonly HashSet<string> _contracts = new(StringComparer.Ordinal);
    private long _executions;
    private ulong _balancesHash;

    /// <summary>The <see cref="BalanceHash"/> of all balances, plus the hash of all records.</summary>
    public ulong Hash => _balancesHash + Records.Totals.Hash;

    /// <summary>The records.</summary>
    public PlainRecords Records { get; } = new();

    /// <summary>For so many executions a repeated transfer is recognised, if nonces are not ordered.</summary>
    public int RememberedTransfers { get; } = constants.Of(NodeConstant.RecentTransfers, 8_192);

    /// <summary>The number of different contracts that are deployed.</summary>
    public int Contracts => _contracts.Count;

    /// <inheritdoc/>
    public void SetAccount(int account, long value) => Change(account, Initial with { Balance = value });

    /// <inheritdoc/>
    public void PutRecord(string key, ReadOnlySpan<byte> value) => Records.Put(0, key, value.ToArray());

    /// <summary>Executes a transaction at a place in the log, unless the rules skip it.</summary>
    public TransferResult Execute(CallPlace place, ReadOnlySpan<byte> transaction)
    {
        long index = place.Entry;
        var head = Head.Of(transaction);
        Head key = KeyOf(head);
        if (WhySkipped(head, key) is { } skipped)
            return Skipped(skipped, head, key);
        if (accounts.HasNonces && Exists(head.Payer))
        {
            AccountVersion payer = Latest(head.Payer);
            Change(head.Payer, payer with { Index = index, LastNonce = Math.Max(payer.LastNonce ?? 0, head.Nonce) });
        }
        bool isCall = Call.IsMarked(transaction);
        void Write(int account, long balance) => Change(account, Latest(account) with { Index = index, Balance = balance });
        TransferResult result =
            isCall ? calls.Execute(place, transaction, account => Latest(account).Balance, Write, Records) : new(Pay(index, head));
        TransferOutcome outcome = result.Outcome;
        if (outcome == TransferOutcome.NoTransfer && _contracts.Count < _contractsMax)
        {
            ReadOnlySpan<byte> code = isCall ? ContractDeployment.CodeOf(transaction) : transaction.Slice(Head.Size, head.CodeLength);
            _contracts.Add(Convert.ToHexString(code));
        }
        _executed[key] = new Executed(head, result, ++_executions, index);
        return result;
    }

    /// <summary>With ordered nonces, the entry that has executed a transaction; null if none has.</summary>
    public long? EntryOf(long payer, ulong nonce) =>
        _executed.TryGetValue(new Head(payer, 0, 0, nonce), out Executed found) ? found.Index : null;

    /// <summary>The entry that has last executed a transaction with the same key, and how many executions ago; null if none
    /// has.</summary>
    public (long Entry, long Age)? EarlierOf(ReadOnlySpan<byte> transaction) =>
        _executed.TryGetValue(KeyOf(Head.Of(transaction)), out Executed found) ? (found.Index, _executions - found.Number + 1) : null;

    /// <summary>The versions of an account from the one that it had after an entry on.</summary>
    public IEnumerable<AccountVersion> VersionsSince(long account, long index)
    {
        List<AccountVersion> versions = _versions.GetValueOrDefault(account) ?? [Initial];
        return versions.Skip(versions.FindLastIndex(version => version.Index <= index));
    }

    private AccountVersion Initial => new(0, accounts.InitialBalance, null);

    private Head KeyOf(Head head) => accounts.HasNonces ? head with { Payee = 0, Amount = 0 } : head;

    private bool Exists(long account) => account >= 0 && account < accounts.Count;

    private AccountVersion Latest(long account) => _versions.GetValueOrDefault(account)?[^1] ?? Initial;

    private TransferOutcome? WhySkipped(Head head, Head key)
    {
        bool isKnown = _executed.TryGetValue(key, out Executed earlier);
        if (!accounts.HasNonces)
            return isKnown && earlier.Number > _executions - RememberedTransfers ? TransferOutcome.Repeated : null;
        if (!Exists(head.Payer))
            return null;
        if (Latest(head.Payer).LastNonce is { } highest && head.Nonce < highest && highest - head.Nonce >= NonceWindow)
            return TransferOutcome.NonceTooOld;
        return isKnown ? TransferOutcome.NonceUsed : null;
    }

    /// <summary>A copy learns the result of the first. The exception is an invalid plain transfer, which no endpoint takes.</summary>
    private TransferResult Skipped(TransferOutcome why, Head head, Head key)
    {
        if (!_executed.TryGetValue(key, out Executed first))
            return new TransferResult(why);
        if (first.Head != head)
            return new TransferResult(why, EarlierTransfer.Other);
        EarlierTransfer earlier = first.Result.Outcome switch
        {
            TransferOutcome.Applied => EarlierTransfer.Applied,
            TransferOutcome.Uncovered => EarlierTransfer.Uncovered,
            TransferOutcome.NoTransfer => EarlierTransfer.NoTransfer,
            _ => head.Payee < 0 ? EarlierTransfer.Invalid : EarlierTransfer.Unknown,
        };
        return new TransferResult(why, earlier) { Code = first.Result.Code };
    }

    private TransferOutcome Pay(long index, Head head)
    {
        if (head.Payee < 0)
            return TransferOutcome.NoTransfer;
        if (!Exists(head.Payer) || !Exists(head.Payee) || head.Amount < 0)
            return TransferOutcome.Invalid;
        if (Latest(head.Payer).Balance < head.Amount)
            return TransferOutcome.Uncovered;
        Change(head.Payer, Latest(head.Payer) with { Index = index, Balance = Latest(head.Payer).Balance - head.Amount });
        Change(head.Payee, Latest(head.Payee) with { Index = index, Balance = Latest(head.Payee).Balance + head.Amount });
        return TransferOutcome.Applied;
    }

    /// <summary>An account has one version for each entry that changes it, because no reader sees a part of an entry.</summary>
    private void Change(long account, AccountVersion next)
    {
        _balancesHash += BalanceHash.Of(accounts, account, next.Balance) - BalanceHash.Of(accounts, account, Latest(account).Balance);
        if (!_versions.TryGetValue(account, out List<AccountVersion>? versions))
            _versions.Add(account, versions = [Initial]);
        if (versions[^1].Index == next.Index)
            versions[^1] = next;
        else
            versions.Add(next);
    }

    /// <summary>An executed transaction, with its place among all of them and the index of its entry.</summary>
    private readonly record struct Executed(Head Head, TransferResult Result, long Number, long Index);

    /// <summary>The first bytes of a transaction. A deployment has a negative payee, whose low three bytes are its code's length.</summary>
    private readonly record struct Head(long Payer, long Payee, long Amount, ulong Nonce)
    {
        public const int Size = 32;

        public int CodeLength => (int)(Payee & 0xFF_FFFF);

        public static Head Of(ReadOnlySpan<byte> bytes) => new(
            BinaryPrimitives.ReadInt64LittleEndian(bytes), BinaryPrimitives.ReadInt64LittleEndian(bytes[8..]),
            BinaryPrimitives.ReadInt64LittleEndian(bytes[16..]), BinaryPrimitives.ReadUInt64LittleEndian(bytes[24..]));
    }
}

/// <summary>An account as an entry has left it.</summary>
/// <param name="Index">The entry; 0 for the initial version.</param>
/// <param name="Balance">Its balance.</param>
/// <param name="LastNonce">The highest nonce that it has used; null if it has used none, or nonces are not ordered.</param>
internal readonly record struct AccountVersion(long Index, long Balance, ulong? LastNonce);
