using Aurigraph.Node.Batches;
using Aurigraph.Node.Events;
using Aurigraph.Node.Intake;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Ordering.Batches;
using TransferOutcome = Aurigraph.Node.Ledger.TransferOutcome;

namespace Aurigraph.Node.Tests.Intake;

public sealed class OutcomeReportsTests
{
    private static readonly NodeId Self = NodeId.Business(1);

    /// <summary>A step names a batch that is final (f), executed (x), in a snapshot (s), or executed for an old incarnation (o).</summary>
    [Theory]
    [InlineData("f1 x1", "Uncovered")]
    [InlineData("x1 x2 f1 f2", "Uncovered Uncovered")]
    [InlineData("o1 f1", "")]
    [InlineData("o1 x1 f1", "Uncovered")]
    [InlineData("f1 s2 f2 f3 x3", "unknown unknown Uncovered")]
    [InlineData("f1 f2 f3 f4 f5 x1 x2", "unknown Uncovered")]
    public void Each_final_group_gets_its_own_results_once_or_hears_that_there_are_none(string steps, string heard)
    {
        var reports = new OutcomeReports(Self, waitingMax: 4);
        var reader = new Reader();

        foreach (string step in steps.Split(' '))
            reports.On(EventOf(step[0], new BatchId(Self, step[0] == 'o' ? 1 : 2, step[1] - '0'), reader));

        Assert.Equal(heard, string.Join(' ', reader.Heard));
    }

    private static NodeEvent EventOf(char kind, BatchId id, Reader reader) => kind switch
    {
        'f' => new BatchFinal(
            Self, new OriginBatch([new([0]), new([0], default, reader)], 2, 64) { Reference = new(id, 0, 2, 64) }, default),
        's' => new SnapshotRestored(Self, new LedgerState(new LogIndex(9), 0, [new OriginMark(Self, id.Incarnation, id.Sequence)])),
        _ => new Executed(Self, new LogIndex(9), default, 32, 0)
        {
            Batch = id,
            Results = new TransferResult[] { new(TransferOutcome.Applied), new(TransferOutcome.Uncovered) },
        },
    };

    private sealed class Reader : IOutcomeReader
    {
        public List<string> Heard { get; } = [];

        public void OnFinal(int first, int count) => Heard.Add("final");

        public void OnRejected(int first, int count, RejectionReason reason) => Heard.Add("rejected");

        public void OnExecuted(int first, int count, ReadOnlySpan<TransferResult> results, LogIndex index)
        {
            Assert.Equal(results.IsEmpty ? 0 : 9, index.Value);
            Heard.Add(results is [var only] ? only.Outcome.ToString() : "unknown");
        }
    }
}
