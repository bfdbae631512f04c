using Aurigraph.Applications.Mixes;
using Aurigraph.Measurement;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ledger;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Recording;

/// <summary>Counts what became of executed transactions. All nodes get the same outcomes, so an entry counts when the first node has
/// executed it.</summary>
internal sealed class OutcomeRecorder
{
    private readonly OutcomeTally _tally = new();
    private LogIndex _counted;

    public void On(Executed executed)
    {
        if (executed.Index <= _counted || executed.Outcomes is not { } outcomes)
            return;
        _counted = executed.Index;
        _tally.Add(outcomes);
    }

    /// <summary>The counts so far; empty if nothing was executed.</summary>
    public IReadOnlyList<KindOutcomes> Figures(TransactionMix? mix) => _counted == LogIndex.Zero ? [] : FiguresOf(_tally, mix);

    /// <summary>The counts of any tally.</summary>
    public static IReadOnlyList<KindOutcomes> FiguresOf(OutcomeTally tally, TransactionMix? mix) =>
        [.. tally.ByName(mix).Select(kind => new KindOutcomes(kind.Key, kind.Value.Applied, kind.Value.Declined, kind.Value.Invalid))];
}
