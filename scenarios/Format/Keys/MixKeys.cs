using Aurigraph.Applications.Mixes;
using Aurigraph.Applications.Records;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Keys;

/// <summary>Keys of <c>workload.mix</c>.</summary>
internal static class MixKeys
{
    public static readonly Key<string> Name = new("name", TextShape.Name, "Names the kind in results and thresholds.")
    { IsRequired = true };

    public static readonly Key<double> Share = new("share", Quantities.Probability,
        "Its share of the transactions. The shares add up to 100 %.") { IsRequired = true };

    public static readonly Key<ByteCount> Size = new("size", Quantities.Size.Between(new ByteCount(1), new ByteCount(CallLimits.BytesMax)),
        "Its size without the signature.") { DefaultNote = "`workload.transactionSize`, or enough to carry the values that it writes" };

    public static readonly Key<Stated<double>> Cpu = new("cpu", CostKeys.CpuCost,
        "CPU time of its contract on each node that executes it, in addition to the ledger's own cost. Like every cost, it is divided " +
        "by `machine.coreSpeed`.") { DefaultNote = "`0us`" };

    public static readonly Key<int> Reads = new("reads", Quantities.Integer.Between(0, CallLimits.AccountsMax),
        "Number of accounts that it only reads.") { Default = "0" };

    public static readonly Key<int> Writes = new("writes", Quantities.Integer.Between(0, CallLimits.AccountsMax),
        "Number of accounts that it changes.") { Default = "2" };

    public static readonly Key<int> HotAccounts = new("accounts", Quantities.Count.Between(1, 2_000_000_000),
        "Number of hot accounts. They are the first accounts, so all kinds share them.") { IsRequired = true };

    public static readonly Key<double> HotShare = new("share", Quantities.Probability,
        "Share of this kind that changes a hot account, as one of its `writes`.") { IsRequired = true };

    public static readonly Key<Either<string>> Hot = new("hot",
        new EitherShape<string>(
            new ChoiceShape<string>(("none", "none")), new GroupShape("the hot accounts", HotAccounts, HotShare) { Flow = true }),
        "Accounts that many transactions change. Such transactions cannot run in parallel.") { Default = "none" };

    public static readonly Key<int> RecordReads = RecordCount("reads", "Number of existing records that it only reads.");

    public static readonly Key<int> RecordChanges = RecordCount("changes", "Number of existing records that it reads and replaces.");

    public static readonly Key<int> RecordCreates = RecordCount("creates", "Number of records that it adds, which makes the state grow.");

    public static readonly Key<int> RecordDeletes = new("deletes", Quantities.Integer.Between(0, RecordLimits.KeysCeiling),
        "Number of old records that it deletes. The state grows only by what the load creates beyond that.") { DefaultNote = "`0`" };

    public static readonly Key<ByteCount> RecordSize = new("size",
        Quantities.Size.Between(new ByteCount(1), new ByteCount(RecordLimits.ValueBytesCeiling)),
        "Size of the value of each of these records.") { IsRequired = true };

    public static readonly Key<KeyValues> Records = new("records",
        new GroupShape("a kind's use of records", RecordReads, RecordChanges, RecordCreates, RecordDeletes, RecordSize) { Flow = true },
        "The records that it uses, in addition to its accounts.") { DefaultNote = "none" };

    public static readonly Key<IReadOnlyList<ListItem<KeyValues>>> Mix = new("mix",
        new ListShape<KeyValues>(
            new GroupShape("a kind of transaction", Name, Share, Size, Cpu, Reads, Writes, Hot, Records) { Flow = true },
            0, TransactionMix.KindsMax),
        "The kinds of transactions in the load. Without any, all are plain transfers.") { DefaultNote = "none" };

    private static Key<int> RecordCount(string name, string description) =>
        new(name, Quantities.Integer.Between(0, RecordLimits.KeysCeiling), description) { Default = "0" };
}
