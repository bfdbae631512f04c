using System.Runtime.InteropServices;
using Aurigraph.Applications.Mixes;
using Aurigraph.Node.Transactions;

namespace Aurigraph.Node.Ledger;

/// <summary>Counts what became of executed transactions, by kind. Skipped repetitions and deployments are left out. Not
/// thread-safe.</summary>
public sealed class OutcomeTally
{
    private const string TransferName = "transfer", OtherName = "unknown";

    // A batch has few kinds, and usually one.
    private readonly List<KindCounts> _kinds = new(capacity: 1);

    /// <summary>The kinds that have occurred.</summary>
    internal IReadOnlyList<KindCounts> Kinds => _kinds;

    /// <summary>Adds the counts of another tally.</summary>
    public void Add(OutcomeTally other)
    {
        ArgumentNullException.ThrowIfNull(other);
        foreach (KindCounts counts in other._kinds)
            Add(counts);
    }

    /// <summary>Counts one transaction of a <see cref="TransactionShape.Kind"/>.</summary>
    public void Add(byte kind, TransferOutcome outcome)
    {
        int OneIf(TransferOutcome counted) => outcome == counted ? 1 : 0;
        if (outcome != TransferOutcome.NoTransfer)
            Add(new KindCounts(kind, OneIf(TransferOutcome.Applied), OneIf(TransferOutcome.Uncovered), OneIf(TransferOutcome.Invalid)));
    }

    /// <summary>The counts by the name of their kind. Every kind of the load is listed. Other plain transfers are called
    /// <c>transfer</c>, and other calls <c>unknown</c>.</summary>
    /// <param name="mix">The kinds of the load; null if it has only plain transfers.</param>
    public IReadOnlyDictionary<string, (long Applied, long Declined, long Invalid)> ByName(TransactionMix? mix)
    {
        string[] names = [.. mix?.Kinds.Select(kind => kind.Name) ?? []];
        string transfers = mix?.TransferKind is { } plain ? names[plain] : TransferName;
        SortedDictionary<string, (long Applied, long Declined, long Invalid)> named = new(StringComparer.Ordinal);
        foreach (string name in names.DefaultIfEmpty(TransferName))
            named[name] = default;
        foreach (KindCounts counts in _kinds)
        {
            string name = counts.Kind == TransactionShape.Transfer ? transfers : names.ElementAtOrDefault(counts.Kind) ?? OtherName;
            (long applied, long declined, long invalid) = named.GetValueOrDefault(name);
            named[name] = (applied + counts.Applied, declined + counts.Declined, invalid + counts.Invalid);
        }
        return named;
    }

    /// <summary>Counts a batch that the balances have applied. A batch of plain transfers takes time only for those that failed.</summary>
    internal static OutcomeTally Of(Execution execution, AccountSettings accounts)
    {
        var tally = new OutcomeTally();
        ReadOnlySpan<byte> content = execution.Content.Span;
        if (execution.Executor is not null)
        {
            int position = 0;
            foreach (Range range in new TransactionRanges(content, execution.Size))
                tally.Add(TransactionShape.Of(content[range]).Kind, execution.Outcomes[position++]);
            return tally;
        }
        tally.Add(new KindCounts(TransactionShape.Transfer, execution.Count - execution.Repeated - execution.Failed.Count, 0, 0));
        foreach (int position in execution.Failed)
            tally.Add(TransactionShape.Transfer, OutcomeFinder.WhyFailed(Transfer.Read(content[(position * execution.Size)..]), accounts));
        return tally;
    }

    internal void Add(KindCounts more)
    {
        foreach (ref KindCounts known in CollectionsMarshal.AsSpan(_kinds))
        {
            if (known.Kind != more.Kind)
                continue;
            known = new KindCounts(more.Kind, known.Applied + more.Applied, known.Declined + more.Declined, known.Invalid + more.Invalid);
            return;
        }
        _kinds.Add(more);
    }

    /// <summary>The counts of one <see cref="TransactionShape.Kind"/>.</summary>
    internal readonly record struct KindCounts(byte Kind, long Applied, long Declined, long Invalid);
}
