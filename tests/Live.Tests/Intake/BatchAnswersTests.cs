using Aurigraph.Live.Grpc;
using Aurigraph.Live.Intake;
using Aurigraph.V11;
using Grpc.Core;

namespace Aurigraph.Live.Tests.Intake;

public sealed class BatchAnswersTests
{
    [Fact]
    public async Task A_client_that_does_not_read_holds_up_its_own_batches_but_not_the_node_and_loses_no_result()
    {
        (BatchAnswers answers, StalledClient client) = (new(), new());
        Task writing = answers.WriteAllAsync(client);
        for (ulong batch = 0; batch < 1_000; batch++)
        {
            IOutcomeReader part = answers.Expect(batch, 0, 1);
            part.OnFinal(0, 1);
            part.OnExecuted(0, 1, results: default);
        }

        Task mayReadOn = answers.UntilTakenAsync(CancellationToken.None).AsTask();
        Assert.False(mayReadOn.IsCompleted);
        client.Reads.SetResult();
        answers.EndInput();
        await Task.WhenAll(mayReadOn, writing).WaitAsync(TimeSpan.FromMinutes(2));

        Assert.Equal((2_000, true), (client.Results, answers.IsComplete));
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
