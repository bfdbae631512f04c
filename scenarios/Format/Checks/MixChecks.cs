using Aurigraph.Applications.Mixes;
using Aurigraph.Applications.Records;
using Aurigraph.Experiment;
using Aurigraph.Scenarios.Building;
using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Units;
using static System.FormattableString;

namespace Aurigraph.Scenarios.Checks;

/// <summary>Checks that the kinds of a mix fit each other and the network.</summary>
internal static class MixChecks
{
    /// <summary>Allows for shares that are rounded to a tenth of a percent.</summary>
    private const double ShareErrorMax = 0.0025;

    /// <summary>Adds an error for each problem.</summary>
    /// <param name="root">The values of a scenario without other errors.</param>
    /// <param name="experiment">The experiment that was built from them.</param>
    /// <param name="context">Receives the errors.</param>
    public static void Run(KeyValues root, ExperimentDefinition experiment, ReadContext context)
    {
        KeyValues workload = root.Get(ScenarioKeys.Workload);
        IReadOnlyList<ListItem<KeyValues>> items = MixBuilder.ItemsOf(workload);
        if (experiment.OwnApplication() is not null || experiment.Workload.Mix is not { } mix)
            return;
        foreach (string error in OfWhole(experiment, items.Sum(item => item.Value.Get(MixKeys.Share))))
            context.Errors.Add(workload.At(MixKeys.Mix), workload.PathOf(MixKeys.Mix), error);
        foreach ((int index, ListItem<KeyValues> item) in items.Index())
        {
            IEnumerable<string> ofRecords = item.Value.Has(MixKeys.Records) ? OfRecords(experiment, mix.Kinds[index]) : [];
            foreach ((Key key, string error) in OfKind(experiment, mix, index).Concat(ofRecords.Select(e => ((Key)MixKeys.Records, e))))
                context.Errors.Add(item.Value.IsWritten(key) ? item.Value.At(key) : item.Node, item.Value.PathOf(key), error);
        }
    }

    /// <summary>Names a limit that is too small for a transaction of a size, with the remedy; null if there is none.</summary>
    public static string? TooLarge(ExperimentDefinition experiment, ByteCount size)
    {
        ByteCount signed = size + experiment.Crypto.SignatureSize;
        (string Key, ByteCount? Limit)[] limits =
        [
            ("batching.maxBytes", experiment.Batching.MaxBytes), ("batching.window", experiment.Batching.Window),
            ("mempool.maxBytes", experiment.Mempool.MaxBytes),
        ];
        string has = $"a transaction of this kind has {signed.Bytes} bytes with its signature";
        if (Array.Find(limits, limit => limit.Limit < signed) is ({ } key, { } small))
            return $"{has}, but `{key}` is {small}; raise that limit, or make the transaction smaller";
        ClientProtocol protocol = experiment.Workload.Protocol;
        return protocol == ClientProtocol.Driver || ClientTraffic.Fitting(protocol, signed.Bytes) > 0 ? null
            : $"{has}, and does not fit into a request of `{protocol.Name()}`; make it smaller, or use `workload.client.protocol: driver`";
    }

    private static IEnumerable<string> OfWhole(ExperimentDefinition experiment, double shares)
    {
        if (Math.Abs(shares - 1) > ShareErrorMax)
            yield return Invariant($"the shares add up to {100 * shares:0.##} %; change them so that they add up to 100 %");
        if (experiment.RecordLimits().HasRecords && experiment.Storage.Engine == StateEngine.Memory)
            yield return "records need a database; remove `storage.engine: memory`";
    }

    private static IEnumerable<string> OfRecords(ExperimentDefinition experiment, TransactionKind kind)
    {
        if (kind.Records.Named is 0 or > RecordLimits.KeysCeiling)
        {
            yield return Invariant($"`{kind.Name}` names {kind.Records.Named} records; let its `reads`, `changes`, `creates` and ")
                + $"`deletes` add up to a number from 1 to {RecordLimits.KeysCeiling}";
        }
        if (new RecordLimits(kind.Records.ValueBytes, (int)kind.Records.Named).CallBytesMax > RecordLimits.BatchBytesMax)
        {
            yield return Invariant($"`{kind.Name}` names {kind.Records.Named} records of {new ByteCount(kind.Records.ValueBytes)}, but a ")
                + $"batch holds at most {new ByteCount(RecordLimits.BatchBytesMax)} of records; use fewer or smaller records";
        }
        bool deletesExisting = kind.Records.Deletes > 0 && experiment.Workload.Mix!.Mean(other => other.Records.Creates) == 0;
        if ((kind.Records.Reads + kind.Records.Changes > 0 || deletesExisting) && experiment.Workload.Accounts.Records == 0)
            yield return $"`{kind.Name}` uses existing records, but there are none; raise `workload.records.existing`";
    }

    private static IEnumerable<(Key Key, string Error)> OfKind(ExperimentDefinition experiment, TransactionMix mix, int index)
    {
        const string Fewer = "lower the number, or raise `workload.accounts.count`";
        (TransactionKind kind, long accounts) = (mix.Kinds[index], experiment.Workload.Accounts.Count);
        int named = kind.Reads + kind.Writes;
        int least = mix.HasRecords() ? RecordStandIns.SizeOf(kind) : CallLimits.SizeOf(named, Payments.DataBytes);
        if (mix.Kinds.Take(index).Any(earlier => earlier.Name == kind.Name))
            yield return (MixKeys.Name, $"an earlier kind is also named `{kind.Name}`; give each kind its own name");
        if (named > accounts)
        {
            yield return (kind.Reads > 0 ? MixKeys.Reads : MixKeys.Writes,
                $"`{kind.Name}` reads {Counted.Of(kind.Reads, "account")} and changes {kind.Writes}, but there are {accounts}; {Fewer}");
        }
        if (kind.HotAccounts > accounts)
            yield return (MixKeys.Hot, $"{kind.HotAccounts} accounts are hot, but there are only {accounts}; {Fewer}");
        if (kind is { Writes: 0, HotShare: > 0 })
            yield return (MixKeys.Hot, "a hot account is one of the `writes`, and this kind has none; raise `writes`, or remove `hot`");
        if (index != mix.TransferKind && (kind.Size.Bytes < least || kind.Size.Bytes > CallLimits.BytesMax))
        {
            string records = kind.Records.Named > 0 ? $" and {Counted.Of((int)kind.Records.Named, "record")}" : "";
            yield return (MixKeys.Size, $"a transaction with {Counted.Of(named, "account")}{records} has from {least}B to "
                + $"{new ByteCount(CallLimits.BytesMax)}, but this one has {kind.Size}; set `size` within that range");
        }
        if (TooLarge(experiment, kind.Size) is { } error)
            yield return (MixKeys.Size, error);
    }
}
