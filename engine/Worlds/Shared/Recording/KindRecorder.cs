using System.Runtime.InteropServices;
using Aurigraph.Applications.Mixes;
using Aurigraph.Measurement;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Transactions;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Recording;

/// <summary>Measures throughput and finality for each kind of a mix. Transactions of other kinds are left out.</summary>
/// <param name="window">The measurement window.</param>
/// <param name="mix">The kinds.</param>
public sealed class KindRecorder(RunWindow window, TransactionMix mix)
{
    private readonly LatencyHistogram[] _finality = [.. mix.Kinds.Select(_ => new LatencyHistogram())];
    private readonly long[] _finalInWindow = new long[mix.Kinds.Count];

    // The due times of a group by kind. A histogram takes many at once much faster than one by one.
    private readonly List<long>[] _due = [.. mix.Kinds.Select(_ => new List<long>())];

    /// <summary>Transactions became final.</summary>
    public void OnFinal(IEnumerable<TransactionGroup> groups, VirtualTime now)
    {
        foreach (TransactionGroup group in groups)
        {
            SortByKind(group);
            for (int kind = 0; kind < _due.Length; kind++)
            {
                if (_due[kind].Count == 0)
                    continue;
                _finalInWindow[kind] += window.Contains(now) ? _due[kind].Count : 0;
                _finality[kind].Record(DueTimes.Within(CollectionsMarshal.AsSpan(_due[kind]), window), now);
                _due[kind].Clear();
            }
        }
    }

    /// <summary>The figures of all kinds.</summary>
    /// <param name="unfinished">The transactions of the window that are neither final nor rejected, the longest wait first.</param>
    /// <param name="end">The end of the run.</param>
    public IReadOnlyList<KindFigures> Figures(IReadOnlyList<Waiting> unfinished, VirtualTime end) =>
    [
        .. mix.Kinds.Select((kind, i) => new KindFigures(
            kind.Name, kind.Share, _finalInWindow[i] / Math.Max(1e-9, window.Until(end).Length.Seconds),
            new CensoredLatencies(_finality[i], [.. ShareOf(unfinished, kind.Share)]).ToDistribution())),
    ];

    /// <summary>The kind of a transaction is not recorded before it is in a batch. But all kinds wait in the same queues, so each gets its
    /// share. Rounding up leaves no kind looking complete while any transaction is unfinished.</summary>
    private static IEnumerable<Waiting> ShareOf(IReadOnlyList<Waiting> unfinished, double share)
    {
        (long all, long given) = (0, 0);
        foreach (Waiting waiting in unfinished)
        {
            all += waiting.Count;
            long more = (long)Math.Ceiling(all * share) - given;
            given += more;
            if (more > 0)
                yield return waiting with { Count = more };
        }
    }

    private void SortByKind(TransactionGroup group)
    {
        ReadOnlySpan<TransactionShape> shapes = group.Shapes.Span;
        ReadOnlySpan<long> due = group.Scheduled;
        int transfers = mix.TransferKind ?? int.MaxValue;
        for (int i = 0; i < due.Length; i++)
        {
            int kind = shapes.IsEmpty || shapes[i].Kind == TransactionShape.Transfer ? transfers : shapes[i].Kind;
            if (kind < _due.Length)
                _due[kind].Add(due[i]);
        }
    }
}
