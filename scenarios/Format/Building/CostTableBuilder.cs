using Aurigraph.Experiment;
using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Scenarios.Uncertainty;
using Aurigraph.Scenarios.Yaml;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Building;

/// <summary>Completes a cost table from its base and scales it to the target machine.</summary>
internal static class CostTableBuilder
{
    private const int MaxBases = 4;
    private const string DefaultBase = "reference";

    /// <summary>Takes missing keys of a table from its base.</summary>
    public static void Complete(KeyValues table, KeyValues root, ReadContext context)
    {
        KeyValues? crypto = root.GetOr(ScenarioKeys.Crypto, null);
        Complete(table, crypto?.GetOr(NodeKeys.Scheme, SignatureScheme.None) ?? SignatureScheme.None, context);
        KeyValues? workload = root.GetOr(ScenarioKeys.Workload, null);
        ClientCostBuilder.Complete(table, workload, () => Base(table, DefaultBase, SignatureScheme.None, context, 0), context);
    }

    /// <summary>Takes missing keys of a table from its base. If the table has a single cost for signature checks, it applies to the given
    /// scheme.</summary>
    public static void Complete(KeyValues table, SignatureScheme scheme, ReadContext context) => Complete(table, scheme, context, 0);

    /// <summary>CPU time of one signature check, in nanoseconds; null if the table does not state it.</summary>
    public static double? VerifyCost(KeyValues table, SignatureScheme scheme) =>
        scheme == SignatureScheme.None ? 0 : StatedVerifyCost(table, scheme)?.Value;

    /// <summary>Builds the cost table of the target machine: CPU costs are divided by its speeds.</summary>
    /// <param name="table">The complete table.</param>
    /// <param name="machine">The target machine.</param>
    /// <param name="scheme">Signature scheme.</param>
    /// <param name="accountSize">Size of an account in the state, in bytes.</param>
    public static CostTable Build(KeyValues table, KeyValues machine, SignatureScheme scheme, double accountSize)
    {
        double Ns(Key<Stated<double>> key) => table.Get(key).Value;
        var costs = new CostTable
        {
            Name = table.Get(CostKeys.Name),
            Date = table.GetOr(CostKeys.Date, null),
            Release = table.Has(CostKeys.Software) ? null : table.GetOr(CostKeys.Version, null),
            Machine = table.GetOr(CostKeys.MeasuredOn, null),
            MachineSpeed = table.TryGet(CostKeys.MachineSpeed, out double measured) ? measured : null,
            Software = table.GetOr(CostKeys.Software, null),
            FailedCheck = table.GetOr(CostKeys.FailedCheck, null),
            MessageConstantNs = Ns(CostKeys.MessageConstant),
            MessagePerByteNs = Ns(CostKeys.MessagePerByte),
            CompressPerByteNs = Ns(CostKeys.CompressPerByte),
            DecompressPerByteNs = Ns(CostKeys.DecompressPerByte),
            VerifySignatureNs = VerifyCost(table, scheme)!.Value,
            VerifyGroupSpeedup = table.GetOr(CostKeys.VerifyGroupSpeedup, 1),
            HashConstantNs = Ns(CostKeys.HashConstant),
            HashPerByteNs = Ns(CostKeys.HashPerByte),
            BatchPerTransactionNs = Ns(CostKeys.BatchPerTransaction),
            RequestPerTransactionNs = Ns(CostKeys.RequestPerTransaction),
            SerialPerTransactionNs = Ns(CostKeys.SerialPerTransaction),
            SerialPerCopyNs = Ns(CostKeys.SerialPerCopy),
            ApplyPerTransactionNs = Ns(CostKeys.ApplyPerTransaction),
            ContextSwitchNs = Ns(CostKeys.ContextSwitch),
            DiskSyncLatency = table.Get(CostKeys.DiskSyncLatency).Value,
            DiskBandwidth = table.Get(CostKeys.DiskBandwidth).Value,
            DiskReadBandwidth = table.GetOr(CostKeys.DiskReadBandwidth, null)?.Value,
            DiskReadIops = table.Get(CostKeys.DiskReadIops).Value.PerSecond,
            DiskQueueDepth = table.Get(CostKeys.DiskQueueDepth),
            DiskReadLatency = table.Get(CostKeys.DiskReadLatency).Value,
            StoreReadCpuNs = Ns(CostKeys.StoreReadCpu),
            StoreMissCpuNs = Ns(CostKeys.StoreMissCpu),
            StoreReadsPerTransaction = table.Get(CostKeys.StoreReadsPerTransaction),
            StoreReadAhead = table.Get(CostKeys.StoreReadAhead),
            StateBytesPerTransaction = table.GetOr(CostKeys.StateBytesPerTransaction, null)?.Value
                ?? new ByteCount((long)Math.Ceiling(Math.Max(1, table.Get(CostKeys.StoreReadsPerTransaction) * accountSize))),
            StoreMergePerByteNs = Ns(CostKeys.StoreMergePerByte),
            RecordMergeShare = Ns(CostKeys.StoreMergePerByte) is > 0 and double ofAccounts
                ? table.GetOr(CostKeys.StoreMergePerRecordByte, null)?.Value / ofAccounts : null,
            StoreCompressionRatio = table.Get(CostKeys.StoreCompressionRatio),
            Quantum = table.Get(CostKeys.Quantum),
            Node = OfNode(table),
        };
        CostTable ofTarget = costs.OnCoresOfSpeed(machine.Get(NodeKeys.CoreSpeed), machine.Get(NodeKeys.CryptoSpeed));
        return WithStatements(ofTarget, table, machine.Get(NodeKeys.Uncertainty), scheme);
    }

    private static NodeCosts OfNode(KeyValues table)
    {
        NodeCosts costs = NodeCosts.None;
        foreach ((NodeCostKey cost, Key key) in NodeCostKey.All.Zip(CostKeys.OfNode).Where(k => table.Has(k.Second)))
        {
            costs = costs.With(cost.Cost, table.Value(key) switch
            {
                Stated<double> time => time.Value,
                Stated<ByteCount> size => size.Value.Bytes,
                var number => (double)number!,
            });
        }
        return costs;
    }

    /// <summary>Adds the uncertainty and the source of each cost.</summary>
    private static CostTable WithStatements(CostTable costs, KeyValues table, double added, SignatureScheme scheme)
    {
        SortedDictionary<string, double> uncertainties = new(StringComparer.Ordinal);
        SortedDictionary<string, string> sources = new(StringComparer.Ordinal);
        foreach (Key key in CostTable.InputNames.Select(n => CostKeys.Group.Find(n)!).Where(table.Has))
        {
            string name = key.Name;
            (double? uncertainty, string? source) = Statement(table, key, scheme);
            double total = Math.Min((uncertainty ?? 0) + added, CostTable.UncertaintyMax);
            if (total > 0 && !costs.IsNothing(name))
                uncertainties[name] = total;
            if (source is not null)
                sources[name] = source;
        }
        return costs with { Uncertainties = uncertainties, Sources = sources };
    }

    private static (double? Uncertainty, string? Source) Statement(KeyValues table, Key key, SignatureScheme scheme)
    {
        object? value = key == CostKeys.VerifySignature ? StatedVerifyCost(table, scheme) : table.Value(key);
        return value switch
        {
            IStated stated => (stated.Uncertainty, stated.Source),
            _ => (null, null),
        };
    }

    private static Stated<double>? StatedVerifyCost(KeyValues table, SignatureScheme scheme)
    {
        if (!table.TryGet(CostKeys.VerifySignature, out Either<Stated<double>>? cost))
            return null;
        return cost.Group is null ? cost.Scalar : cost.Group.GetOr(SchemeKey(scheme), null);
    }

    private static Key<Stated<double>> SchemeKey(SignatureScheme scheme) =>
        CostKeys.BySchemeKeys[CostKeys.Schemes.Select(s => s.Scheme).ToList().IndexOf(scheme)];

    private static void Complete(KeyValues table, SignatureScheme scheme, ReadContext context, int depth)
    {
        bool named = table.TryGet(CostKeys.Base, out string? written);
        if (named || CostKeys.Required.Any(k => !table.Has(k)))
        {
            ReadContext apart = context with { Inputs = new InputList() };
            if (Base(table, named ? written! : DefaultBase, scheme, apart, depth) is { } found)
                Merge(table, found, scheme, apart.Inputs, context.Inputs);
        }
        table.Remove(CostKeys.Base);
    }

    private static KeyValues? Base(KeyValues table, string name, SignatureScheme scheme, ReadContext context, int depth)
    {
        string path = table.PathOf(CostKeys.Base);
        SourceNode at = table.At(CostKeys.Base);
        if (depth >= MaxBases)
        {
            context.Errors.Add(at, path, $"cost tables are based on each other more than {MaxBases} levels deep, or in a cycle");
            return null;
        }
        // Errors in a base table are reported at their place in the base.
        ScalarNode reference = at as ScalarNode ?? new ScalarNode(at.File, at.Line, at.Column, name, true);
        if (context.Parts.Load("costs", reference, path, context.Errors, out _) is not { } node)
            return null;
        if (!context.TryRead(CostKeys.Group, node, table.Path, out object? read))
            return null;
        var found = (KeyValues)read!;
        Complete(found, scheme, context, depth + 1);
        return found;
    }

    private static void Merge(KeyValues table, KeyValues from, SignatureScheme scheme, InputList ofBase, InputList inputs)
    {
        // A table that sets its own disk bandwidth means it for reads as well.
        bool hasOwnDisk = table.Has(CostKeys.DiskBandwidth)
            && !(table.Value(CostKeys.DiskBandwidth) is IStated disk && from.Has(CostKeys.DiskBandwidth)
            && disk.Repeats(from.Value(CostKeys.DiskBandwidth)));
        foreach (Key key in CostKeys.Costs.Concat(CostKeys.Origins)
            .Where(k => from.Has(k) && !(k == CostKeys.DiskReadBandwidth && hasOwnDisk)))
        {
            bool repeats = table.Has(key) && table.Value(key) is IStated own && own.Repeats(from.Value(key))
                && !inputs.Has(table.PathOf(key));
            if (table.Has(key) && !repeats)
                continue;
            table.Set(key, from.Value(key), repeats ? table.At(key) : null);
            if (ofBase.Inputs.Count > 0)
                inputs.TakeOver(ofBase, table.PathOf(key));
        }
        MergeVerifyCosts(table, from, scheme, ofBase, inputs);
        MergeApplication(table, from, ofBase, inputs);
    }

    /// <summary>A table that names an application takes nothing from the times of its base, which may be another application's.</summary>
    private static void MergeApplication(KeyValues table, KeyValues from, InputList ofBase, InputList inputs)
    {
        if (!from.TryGet(CostKeys.Application, out KeyValues? other))
            return;
        if (!table.TryGet(CostKeys.Application, out KeyValues? own))
            table.Set(CostKeys.Application, own = new KeyValues(other.Group, other.Node, other.Path), null);
        if (own.Has(ApplicationCostKeys.Name))
            return;
        foreach (Key key in other.Group.Keys.Where(k => other.Has(k) && !own.Has(k)))
        {
            own.Set(key, other.Value(key), null);
            inputs.TakeOver(ofBase, own.PathOf(key));
        }
    }

    private static void MergeVerifyCosts(KeyValues table, KeyValues from, SignatureScheme scheme, InputList ofBase, InputList inputs)
    {
        if (!table.TryGet(CostKeys.VerifySignature, out Either<Stated<double>>? own)
            || !from.TryGet(CostKeys.VerifySignature, out Either<Stated<double>>? other))
            return;
        if (own.Group is null)
        {
            if (StatedVerifyCost(from, scheme) is { } stated && own.Scalar!.Repeats(stated))
                table.Set(CostKeys.VerifySignature, new Either<Stated<double>>(stated, null), table.At(CostKeys.VerifySignature));
            return;
        }
        foreach (Key<Stated<double>> key in CostKeys.BySchemeKeys.Where(k => other.Group?.Has(k) ?? false))
        {
            string path = KeyValues.Join(table.PathOf(CostKeys.VerifySignature), key.Name);
            if (own.Group.Has(key) && (inputs.Has(path) || !own.Group.Get(key).Repeats(other.Group!.Get(key))))
                continue;
            own.Group.Set(key, other.Group!.Value(key), null);
            inputs.TakeOver(ofBase, path);
        }
    }
}
