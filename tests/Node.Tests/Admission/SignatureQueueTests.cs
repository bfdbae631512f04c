using Aurigraph.Node.Admission;
using Aurigraph.Units;

namespace Aurigraph.Node.Tests.Admission;

public sealed class SignatureQueueTests
{
    private readonly SignatureQueue<int> _queue = new(threads: 3);

    [Fact]
    public void An_idle_node_checks_a_single_signature_at_once() => Assert.Equal(["1 on 1"], Add(1));

    [Fact]
    public void Small_submissions_wait_for_the_busy_thread_and_then_form_one_group()
    {
        Add(1);
        Assert.Empty(Add(10, 20, 30));
        _queue.Finish(1);
        Assert.Equal(["10+20+30 on 1"], Add());
    }

    [Fact]
    public void A_large_group_wakes_a_further_thread()
    {
        Add(1);
        Assert.Empty(Add(SignatureGroups.LargeMin - 1));
        Assert.Equal(["255+1 on 1"], Add(1));
    }

    [Fact]
    public void Idle_threads_share_what_is_waiting() => Assert.Equal(["150+150 on 1", "150+150 on 1"], Add(150, 150, 150, 150));

    [Fact]
    public void A_large_submission_gets_several_threads() => Assert.Equal(["1000 on 3"], Add(1_000));

    [Fact]
    public void A_backlog_fills_each_group_up_to_its_bound() =>
        Assert.Equal(Enumerable.Repeat("300+300+300 on 1", 3), Add([.. Enumerable.Repeat(300, 100)]));

    [Fact]
    public void Every_submission_is_taken_once_and_in_order_by_no_more_threads_than_there_are()
    {
        Random random = new(1);
        List<int> taken = [], busy = [];
        int added = 0;
        while (added < 5_000 || busy.Count > 0)
        {
            if (added < 5_000 && (busy.Count == 0 || random.Next(3) > 0))
            {
                _queue.Add(added++, (int)Math.Pow(3_000, random.NextDouble()));
            }
            else
            {
                int finished = busy[random.Next(busy.Count)];
                busy.Remove(finished);
                _queue.Finish(finished);
            }
            while (_queue.Take() is var (submissions, threads))
            {
                taken.AddRange(submissions);
                busy.Add(threads);
            }
            Assert.InRange(busy.Sum(), taken.Count < added ? 1 : 0, 3);
        }
        Assert.Equal(Enumerable.Range(0, added), taken);
    }

    /// <summary>Adds submissions of these sizes, and describes the checks that begin.</summary>
    private List<string> Add(params int[] sizes)
    {
        Array.ForEach(sizes, size => _queue.Add(size, size));
        List<string> checks = [];
        while (_queue.Take() is var (submissions, threads))
            checks.Add($"{string.Join('+', submissions)} on {threads}");
        return checks;
    }
}
