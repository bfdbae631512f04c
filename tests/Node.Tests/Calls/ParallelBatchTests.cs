using Aurigraph.Applications;
using Aurigraph.Applications.Mixes;
using Aurigraph.Node.Calls;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Tests.Harness;
using Aurigraph.Node.Transactions;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;
using TransferOutcome = Aurigraph.Node.Ledger.TransferOutcome;

namespace Aurigraph.Node.Tests.Calls;

public sealed class ParallelBatchTests
{
    private const int Size = 100;
    private const int RunMax = 8;

    private static readonly AccountSettings Accounts = new(1_000, 100);

    private readonly ConflictGraph _graph = new();

    /// <summary>Amounts are large beside the balances, so the order decides which payments are covered.</summary>
    [Fact]
    public void Runs_in_any_interleaving_give_the_result_of_the_order_of_the_log()
    {
        var draws = new SeededGenerator(1);
        for (int round = 0; round < 60; round++)
        {
            int Account() => (int)draws.NextInt64(2 << (round % 9));
            byte[][] calls = [.. Enumerable.Range(0, 200).Select(_ => Payment(Account(), Account(), draws.NextInt64(120)))];
            (AccountBook inOrder, AccountBook inRuns) = (new(Accounts), new(Accounts));
            var lane = new ExecutionLane(new Payments(), Accounts);
            TransferOutcome[] expected = Array.ConvertAll(calls, call => lane.Run(call, inOrder));
            (ParallelBatch batch, Execution execution) = Prepare(calls, inRuns, threads: 2 + (round % 3));

            Interleave(batch, draws);

            Assert.Equal(expected, execution.Outcomes);
            Assert.Equal(inOrder.Hash, inRuns.Hash);
        }
    }

    [Theory]
    [InlineData(200, false, RunMax)]
    [InlineData(7, false, 1)]
    [InlineData(200, true, 1)]
    public void A_thread_takes_a_run_unless_few_are_left_or_others_wait_for_the_first(int count, bool hasHotAccount, int expected)
    {
        byte[][] calls = [.. Enumerable.Range(0, count).Select(n => Payment(2 * n, hasHotAccount && n % 10 == 0 ? 1 : (2 * n) + 1, 1))];
        (ParallelBatch batch, Execution execution) = Prepare(calls, new AccountBook(Accounts), threads: 2);

        batch.Begin(0);
        batch.Execute(0);
        batch.Finish(0);

        Assert.Equal(expected, execution.Outcomes.Count(outcome => outcome == TransferOutcome.Applied));
    }

    private static void Interleave(ParallelBatch batch, SeededGenerator draws)
    {
        for (bool[] isBusy = new bool[batch.Lanes]; !batch.IsDone;)
        {
            Assert.True(batch.Ready > 0 || isBusy.Contains(true));
            int thread = (int)draws.NextInt64(batch.Lanes);
            if (isBusy[thread])
            {
                batch.Execute(thread);
                batch.Finish(thread);
                isBusy[thread] = false;
            }
            else if (batch.Ready > 0)
            {
                batch.Begin(thread);
                isBusy[thread] = true;
            }
        }
    }

    private static byte[] Payment(int payer, int payee, long amount)
    {
        byte[] bytes = new byte[Size], data = [.. new long[] { amount, 0, 0 }.SelectMany(BitConverter.GetBytes)];
        Call.Write(bytes, new Transaction { Signer = payer, Writes = [payer, payee], Data = data }, nonce: 1);
        return bytes;
    }

    private (ParallelBatch Batch, Execution Execution) Prepare(byte[][] calls, AccountBook balances, int threads)
    {
        byte[] content = [.. calls.SelectMany(call => call)];
        var reference = new BatchReference(new BatchId(Given.B1, 1, 1), BatchDigest.Blake3Of(content), calls.Length, content.Length);
        var execution = new Execution(new BatchBody(reference, new Payload(content.Length, content)), Size)
        {
            Outcomes = new TransferOutcome[calls.Length],
        };
        ExecutionLane[] lanes = [.. Enumerable.Range(0, threads * RunMax).Select(_ => new ExecutionLane(new Payments(), Accounts))];
        Range[] ranges = new TransactionRanges(content, Size).ToArray();
        ExecutionLane LaneAt(int thread, int place) => lanes[(thread * RunMax) + place];
        return (new ParallelBatch(execution, ranges, balances, _graph, LaneAt, threads, RunMax), execution);
    }
}
