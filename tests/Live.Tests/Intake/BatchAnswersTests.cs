using Aurigraph.Live.Grpc;
using Aurigraph.Node.Intake;
using Aurigraph.Node.Ledger;
using Aurigraph.Units;
using Aurigraph.V11;
using Aurigraph.Worlds.Intake;
using Grpc.Core;

namespace Aurigraph.Live.Tests.Intake;

public sealed class BatchAnswersTests
{
    [Fact]
    public async Task A_client_that_does_not_read_holds_up_its_own_batches_but_not_the_node_and_loses_no_result()
    {
        using BatchAnswers answers = new(CallMemory.Unlimited());
        StalledClient client = new();
        Task writing = answers.WriteAllAsync(client);
        for (ulong batch = 0; batch < 1_000; batch++)
        {
            IOutcomeReader part = answers.Expect(batch, 0, 1);
            part.OnFinal(0, 1);
            part.OnExecuted(0, 1, results: default, LogIndex.Zero);
        }

        Task mayReadOn = answers.UntilTakenAsync(CancellationToken.None).AsTask();
        Assert.False(mayReadOn.IsCompleted);
        client.Reads.SetResult();
        answers.EndInput();
        await Task.WhenAll(mayReadOn, writing).WaitAsync(TimeSpan.FromMinutes(2));

        Assert.Equal((2_000, true), (client.Results, answers.IsComplete));
    }

    [Fact]
    public async Task Outcomes_that_alternate_and_are_not_read_count_in_the_memory_of_calls_and_slow_other_streams()
    {
        const int Count = 100_000;
        CallMemory memory = new(limit: 100_000, transactions: 1_000);
        using BatchAnswers stalled = new(memory), other = new(memory);
        other.Expect(0, 0, 1);
        Assert.True(other.UntilTakenAsync(CancellationToken.None).AsTask().IsCompleted);

        TransferResult[] results = [.. Enumerable.Range(0, Count).Select(i => new TransferResult((TransferOutcome)(1 + (i % 2))))];
        stalled.Expect(0, 0, Count).OnExecuted(0, Count, results, new LogIndex(1));

        Assert.False(memory.TryOpenStream(1));
        Assert.Equal(1_000, memory.DisplacedTransactions);
        Assert.False(other.UntilTakenAsync(CancellationToken.None).AsTask().IsCompleted);
        StalledClient client = new();
        client.Reads.SetResult();
        stalled.EndInput();
        await stalled.WriteAllAsync(client);
        Assert.Equal((Count, 0), (client.Results, memory.DisplacedTransactions));
    }

    [Fact]
    public void A_call_that_ends_gives_back_the_memory_of_its_results_also_of_later_ones()
    {
        CallMemory memory = new(limit: 1_000, transactions: 1_000);
        BatchAnswers answers = new(memory);
        IOutcomeReader part = answers.Expect(0, 0, 2_000);
        for (int i = 0; i < 2_000; i++)
        {
            part.OnFinal(i, 1);
            if (i == 1_000)
                answers.Dispose();
        }

        Assert.Equal(0, memory.DisplacedTransactions);
    }

    private sealed class StalledClient : IServerStreamWriter<BatchResults>
    {
        public TaskCompletionSource Reads { get; } = new();

        public int Results { get; private set; }

        public WriteOptions? WriteOptions { get; set; }

        public Task WriteAsync(BatchResults message)
        {
            Results += message.Results.Count;
            return Reads.Task;
        }
    }
}
