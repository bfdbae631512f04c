using Aurigraph.Applications;
using Aurigraph.Live.Compute;
using Aurigraph.Node.Calls;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Live.Tests.Compute;

public sealed class ParallelRunTests
{
    private static readonly TimeSpan Patience = Stuck.After;

    [Fact]
    public async Task Real_threads_give_the_result_of_the_order_of_the_log()
    {
        using var compute = new ThreadedCompute(4, failure => Assert.Fail(failure.ToString()));
        var draws = new SeededGenerator(1);
        for (int round = 0; round < 100; round++)
        {
            int[] accounts = [.. Enumerable.Range(0, 300).Select(_ => (int)draws.NextInt64(1 + (round % 8)))];
            var batch = new Appends(accounts, () => Thread.SpinWait(50));

            await Task.Run(() => compute.RunInParallel(batch)).WaitAsync(Patience);

            Assert.Equal(accounts.Index().OrderBy(a => a.Item).Select(a => a.Index), batch.Logs.SelectMany(log => log));
        }
    }

    [Fact]
    public void Transactions_without_conflicts_run_at_the_same_time()
    {
        using var compute = new ThreadedCompute(4, failure => Assert.Fail(failure.ToString()));
        using var meeting = new Barrier(4);

        compute.RunInParallel(new Appends([0, 1, 2, 3], () => meeting.SignalAndWait(Patience)));

        Assert.Equal(1, meeting.CurrentPhaseNumber);
    }

    [Theory]
    [InlineData(new[] { 0, 0, 0, 0 }, 0)]
    [InlineData(new[] { 0, 1, 2, 3, 4, 5 }, 3)]
    public void Other_threads_are_called_only_for_ready_work_and_need_not_come(int[] accounts, int expected)
    {
        var batch = new Appends(accounts, () => { });
        List<Action> called = [];

        new ParallelRun(batch, batch.Lanes, called.Add).Run();

        Assert.Equal((true, expected), (batch.IsDone, called.Count));
    }

    /// <summary>Each transaction appends its number to the log of one account, without a lock.</summary>
    private sealed class Appends : IParallelBatch
    {
        private readonly ConflictGraph _graph = new();
        private readonly int[] _accounts, _running = new int[4];
        private readonly Action _contract;

        public Appends(int[] accounts, Action contract)
        {
            (_accounts, _contract) = (accounts, contract);
            for (int i = 0; i < accounts.Length; i++)
                _graph.Add(new Transaction { Writes = accounts.AsSpan(i, 1) });
        }

        public List<int>[] Logs { get; } = [.. Enumerable.Range(0, 8).Select(_ => new List<int>())];

        public int Lanes => _running.Length;

        public int Ready => _graph.Ready;

        public bool IsDone => _graph.Unfinished == 0;

        public void Begin(int lane) => _running[lane] = _graph.Take();

        public void Execute(int lane)
        {
            _contract();
            Logs[_accounts[_running[lane]]].Add(_running[lane]);
        }

        public void Finish(int lane) => _graph.Finish(_running[lane]);
    }
}
