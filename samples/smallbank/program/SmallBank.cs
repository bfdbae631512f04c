using Aurigraph.Applications;

namespace Bank;

/// <summary>The benchmark SmallBank of Alomari, Cahill, Fekete and Röhm, "The Cost of Serializability on Platforms That Use Snapshot
/// Isolation", ICDE 2008. Each customer has a savings and a checking account, and five kinds of transactions are equally frequent.
/// <para>Here, customers have numbers instead of names: customer N owns the accounts 2N and 2N + 1. The scenario's
/// <c>workload.accounts.skew</c> decides which customers are popular. The benchmark has no permissions, so anyone may sign any
/// transaction.</para>
/// <para>H-Store, BenchBase and Blockbench add a sixth kind, SendPayment, so their figures cannot be compared with this
/// sample's.</para></summary>
public sealed class SmallBank : IApplication
{
    private const int Balance = 0, DepositChecking = 1, TransactSaving = 2, Amalgamate = 3, WriteCheck = 4;
    private const int AmountMax = 10_000;
    private const long OverdraftPenalty = 1;

    public string Name => "smallbank";

    public int Version => 1;

    public IReadOnlyList<string> Kinds { get; } = ["balance", "deposit-checking", "transact-saving", "amalgamate", "write-check"];

    public void Generate(TransactionDraft draft)
    {
        int customers = draft.AccountCount / 2;
        if (customers < 2)
            throw new InvalidOperationException("SmallBank needs at least 4 accounts, for two customers.");
        int customer = draft.Signer / 2 % customers;
        long amount = 1 + draft.NextNumber(AmountMax);
        draft.Kind = draft.NextNumber(Kinds.Count);
        switch (draft.Kind)
        {
            case Balance:
                draft.Reads(SavingsOf(customer), CheckingOf(customer));
                break;
            case DepositChecking:
                draft.Writes(CheckingOf(customer));
                draft.Add(amount);
                break;
            case TransactSaving:
                draft.Writes(SavingsOf(customer));
                draft.Add(draft.NextNumber(2) == 0 ? amount : -amount);
                break;
            case Amalgamate:
                int other = draft.NextAccount() / 2 % customers;
                draft.Writes(SavingsOf(customer), CheckingOf(customer), CheckingOf(other == customer ? (other + 1) % customers : other));
                break;
            case WriteCheck:
                draft.Writes(CheckingOf(customer));
                draft.Reads(SavingsOf(customer));
                draft.Add(amount);
                break;
        }
    }

    // A client can name any accounts, so each case checks that they fit its kind.
    public bool Execute(Transaction transaction, AccountValues values) => transaction switch
    {
        // A transaction cannot return a balance to its client, so Balance only makes each node read both accounts.
        { Kind: Balance, Writes: [], Reads: [int savings, int checking] } when ArePair(savings, checking) => true,
        { Kind: DepositChecking, Writes: [int checking] } when IsChecking(checking) => Deposit(values, checking, transaction.Number(0)),
        { Kind: TransactSaving, Writes: [int savings] } when !IsChecking(savings) => Save(values, savings, transaction.Number(0)),
        { Kind: Amalgamate, Writes: [int savings, int checking, int target] } when ArePair(savings, checking) && IsChecking(target) =>
            MoveAll(values, savings, checking, target),
        { Kind: WriteCheck, Writes: [int checking], Reads: [int savings] } when ArePair(savings, checking) =>
            PayCheck(values, savings, checking, transaction.Number(0)),
        _ => throw new ArgumentException("The accounts do not fit the kind of the transaction.", nameof(transaction)),
    };

    /// <summary>Money enters and leaves the bank only in the stated amounts, and savings are never overdrawn.</summary>
    public bool InvariantHolds(Transaction transaction, AccountValues before, AccountValues after)
    {
        Int128 gain = after.Total - before.Total;
        return transaction.Kind switch
        {
            DepositChecking => gain == transaction.Number(0),
            TransactSaving => gain == transaction.Number(0) && after[transaction.Writes[0]] >= 0,
            WriteCheck => -gain - transaction.Number(0) == (before.Total < transaction.Number(0) ? OverdraftPenalty : 0),
            _ => gain == 0,
        };
    }

    private static bool Deposit(AccountValues values, int checking, long amount)
    {
        values[checking] = checked(values[checking] + amount);
        return amount >= 0;
    }

    private static bool Save(AccountValues values, int savings, long amount)
    {
        values[savings] = checked(values[savings] + amount);
        return values[savings] >= 0;
    }

    private static bool MoveAll(AccountValues values, int savings, int checking, int target)
    {
        long funds = checked(values[savings] + values[checking]);
        (values[savings], values[checking]) = (0, 0);
        values[target] = checked(values[target] + funds);
        return true;
    }

    private static bool PayCheck(AccountValues values, int savings, int checking, long amount)
    {
        bool isCovered = checked(values[savings] + values[checking]) >= amount;
        values[checking] = checked(values[checking] - amount - (isCovered ? 0 : OverdraftPenalty));
        return amount >= 0;
    }

    private static int SavingsOf(int customer) => 2 * customer;

    private static int CheckingOf(int customer) => (2 * customer) + 1;

    private static bool IsChecking(int account) => account % 2 == 1;

    private static bool ArePair(int savings, int checking) => IsChecking(checking) && checking == savings + 1;
}
