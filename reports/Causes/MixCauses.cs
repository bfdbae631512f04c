using Aurigraph.Applications.Mixes;
using Aurigraph.Measurement;
using Aurigraph.Measurement.Profiles;
using Aurigraph.Reports.Judgement;
using Aurigraph.Units;

namespace Aurigraph.Reports.Causes;

/// <summary>Names the kind of transaction that is behind some work.</summary>
internal static class MixCauses
{
    /// <summary>A kind stands out if one transaction of it needs this many times what the most frequent kind needs.</summary>
    private const double HeavyFactor = 2;

    /// <summary>A sentence with a space before it; empty if no kind stands out.</summary>
    public static string Of(Evidence run, WorkKind? work)
    {
        if (work == WorkKind.Contracts && Heaviest(run, kind => kind.CpuNs) is { } slow)
            return $" Each transaction of the kind `{slow.Name}` needs {NumberFormat.Elapsed(slow.CpuNs / 1e6)} of CPU time.";
        bool movesBytes = work is WorkKind.Bodies or WorkKind.Replication or WorkKind.Stream or WorkKind.LogWrites or WorkKind.Archive
            or WorkKind.Hashes or WorkKind.Compression;
        return movesBytes && Heaviest(run, kind => kind.Size.Bytes) is { } large
            ? $" Each transaction of the kind `{large.Name}` has {NumberFormat.Bytes(large.Size.Bytes)}." : "";
    }

    /// <summary>The kind that does most to fill a resource or, if the load is sustained, to delay others; null if none stands out. The
    /// delay grows with the square of a transaction's need: more others arrive meanwhile, and each of them waits longer.</summary>
    public static TransactionKind? Heaviest(Evidence run, Func<TransactionKind, double> need)
    {
        if (run.Experiment.Workload.Mix is not { Kinds: var kinds } || run.Result.Kinds.Count != kinds.Count)
            return null;
        double power = RunJudgement.IsCarried(run.Result) ? 2 : 1;
        (TransactionKind heaviest, KindFigures _) =
            kinds.Zip(run.Result.Kinds).MaxBy(pair => pair.Second.CommittedTps * Math.Pow(need(pair.First), power));
        return need(heaviest) > HeavyFactor * need(kinds.MaxBy(kind => kind.Share)!) ? heaviest : null;
    }
}
