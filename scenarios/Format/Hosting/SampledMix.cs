using Aurigraph.Applications;
using Aurigraph.Applications.Mixes;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Hosting;

/// <summary>Describes the load of an application as a mix, for the models that do not execute it. Sizes and numbers of accounts are rounded
/// up. Conflicts become one hot account, which gets as much of the work as the longest chains of conflicts in the sample have.</summary>
internal sealed class SampledMix
{
    /// <summary>Chains are measured in batches of this many transactions. In larger batches, they are a smaller share of the
    /// work.</summary>
    private const int Window = 200;

    private readonly IReadOnlyList<double> _cpuNs;
    private readonly (long Count, long Bytes, long Reads, long Writes)[] _sums;
    private double _chainsNs;
    private long _largestBytes;

    private SampledMix(IReadOnlyList<double> cpuNs) => (_cpuNs, _sums) = (cpuNs, new (long, long, long, long)[cpuNs.Count]);

    /// <summary>Samples the generator. A kind that does not occur has the share 0.</summary>
    /// <param name="application">An application with a valid declaration.</param>
    /// <param name="accounts">The accounts of the scenario.</param>
    /// <param name="cpuNs">The CPU time of each kind, in nanoseconds.</param>
    /// <exception cref="FaultyApplicationException">The generator fails, or does not repeat itself.</exception>
    public static TransactionMix Of(IApplication application, Accounts accounts, IReadOnlyList<double> cpuNs)
    {
        SampledMix mix = new(cpuNs);
        SampledLoad load = new(application, accounts), twin = new(application, accounts);
        ConflictChain chain = new();
        while (!load.IsComplete)
            mix.AddWindow(load, twin, chain);
        RecordUse[] records = SampledRecords.Of(application, accounts);
        TransactionKind[] kinds =
            [.. application.Kinds.Select((name, kind) => mix.KindOf(name, kind, load.Count) with { Records = records[kind] })];
        return new TransactionMix(WithConflicts(kinds, mix._chainsNs / load.Count)) { LargestSize = new ByteCount(mix._largestBytes) };
    }

    /// <summary>Conflicts count also if the code takes no time.</summary>
    private static double Weight(double cpuNs) => Math.Max(1, cpuNs);

    private static bool IsWriter(TransactionKind kind) => kind.Writes > 0 || kind.Records.Named > 0;

    private static TransactionKind[] WithConflicts(TransactionKind[] kinds, double chainNsPerTransaction)
    {
        static double WritersNs(TransactionKind[] all) => all.Where(IsWriter).Sum(kind => kind.Share * Weight(kind.CpuNs));

        // Only a write can be hot. If readers make the chains longer than all writers together, the readers must count as writers.
        if (chainNsPerTransaction > WritersNs(kinds))
            kinds = [.. kinds.Select(kind => kind is { Writes: 0, Reads: > 0 } ? kind with { Writes = 1, Reads = kind.Reads - 1 } : kind)];
        double hotShare = Math.Min(1, chainNsPerTransaction / WritersNs(kinds));
        return [.. kinds.Select(kind => IsWriter(kind) ? kind with { HotShare = hotShare } : kind)];
    }

    private void AddWindow(SampledLoad load, SampledLoad twin, ConflictChain chain)
    {
        chain.Clear();
        double slowestNs = 0;
        for (int i = 0; i < Window; i++)
        {
            Transaction made = load.Next(twin);
            int size = CallLimits.SizeOf(made);
            (long count, long bytes, long reads, long writes) = _sums[made.Kind];
            _sums[made.Kind] = (count + 1, bytes + size, reads + made.Reads.Length, writes + made.Writes.Length);
            _largestBytes = Math.Max(_largestBytes, size);
            chain.Add(made, Weight(_cpuNs[made.Kind]));
            slowestNs = Math.Max(slowestNs, Weight(_cpuNs[made.Kind]));
        }
        // A chain of one transaction is no conflict.
        _chainsNs += chain.Longest > slowestNs ? chain.Longest : 0;
    }

    private TransactionKind KindOf(string name, int kind, int sampled)
    {
        (long count, long bytes, long reads, long writes) = _sums[kind];
        int Mean(long sum) => count == 0 ? 0 : (int)((sum + count - 1) / count);
        return new TransactionKind(name, (double)count / sampled, new ByteCount(Math.Max(CallLimits.HeadBytes, Mean(bytes))))
        {
            CpuNs = _cpuNs[kind],
            Reads = Math.Min(CallLimits.AccountsMax, Mean(reads)),
            Writes = Math.Min(CallLimits.AccountsMax, Mean(writes)),
        };
    }
}
