using Aurigraph.Applications.Mixes;
using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Building;

/// <summary>Builds the mix from the values of <c>workload</c>.</summary>
internal static class MixBuilder
{
    /// <summary>The stated kinds; perhaps none.</summary>
    public static IReadOnlyList<ListItem<KeyValues>> ItemsOf(KeyValues workload) => workload.GetOr(MixKeys.Mix, null) ?? [];

    /// <summary>Null without kinds. Shares that were rounded, such as three of 33.3 %, are scaled to add up exactly.</summary>
    public static TransactionMix? Build(KeyValues workload)
    {
        ByteCount size = workload.Get(WorkloadKeys.TransactionSize);
        double sum = ItemsOf(workload).Sum(item => item.Value.Get(MixKeys.Share));
        TransactionKind[] kinds = [.. ItemsOf(workload).Select(item => KindOf(item.Value, size, sum > 0 ? sum : 1))];
        // A ledger with records takes only calls.
        int plain = Array.Exists(kinds, kind => kind.Records.Named > 0) ? -1 : Array.FindIndex(kinds, kind => kind.IsTransferOf(size));
        return kinds.Length == 0 ? null : new TransactionMix(kinds) { TransferKind = plain < 0 ? null : plain };
    }

    /// <summary>Whether a kind states records. The values may have errors.</summary>
    public static bool HasRecords(KeyValues workload) => workload.Readable(MixKeys.Mix).Any(item => item.Value.Has(MixKeys.Records));

    private static RecordUse RecordsOf(KeyValues? records) => records is null ? default : new RecordUse(
        records.Get(MixKeys.RecordReads), records.Get(MixKeys.RecordChanges), records.Get(MixKeys.RecordCreates),
        RecordStandIns.KeyBytes, (int)records.Get(MixKeys.RecordSize).Bytes) { Deletes = records.GetOr(MixKeys.RecordDeletes, 0) };

    /// <summary>Unless its size is stated, a transaction is large enough for the values that it writes.</summary>
    private static TransactionKind KindOf(KeyValues values, ByteCount size, double allShares)
    {
        TransactionKind kind = Stated(values, size, allShares);
        long carrying = RecordStandIns.SizeOf(kind) + ((long)kind.Records.Written * kind.Records.ValueBytes);
        return kind.Records.Named == 0 || values.Has(MixKeys.Size) ? kind : kind with { Size = new(Math.Max(size.Bytes, carrying)) };
    }

    private static TransactionKind Stated(KeyValues kind, ByteCount size, double allShares) =>
        new(kind.Get(MixKeys.Name), kind.Get(MixKeys.Share) / allShares, kind.GetOr(MixKeys.Size, size))
        {
            Records = RecordsOf(kind.GetOr(MixKeys.Records, null)),
            CpuNs = kind.GetOr(MixKeys.Cpu, null)?.Value ?? 0,
            Reads = kind.Get(MixKeys.Reads),
            Writes = kind.Get(MixKeys.Writes),
            HotAccounts = kind.Get(MixKeys.Hot).Group?.Get(MixKeys.HotAccounts) ?? 1,
            HotShare = kind.Get(MixKeys.Hot).Group?.Get(MixKeys.HotShare) ?? 0,
        };
}
