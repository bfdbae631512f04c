using Aurigraph.Applications;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;

namespace Aurigraph.Node.Calls;

/// <summary>Hands the transactions of a batch to several threads. A thread takes a <em>run</em> of ready transactions at a time, so that
/// short contracts do not queue for the lock. A transaction that another one waits for is a run by itself, because the rest of a run would
/// hold up the chain of a hot account.</summary>
internal sealed class ParallelBatch : IParallelBatch
{
    /// <summary>A run is so short that each thread can take this many more. All threads then end at about the same time.</summary>
    private const int RunsAhead = 2;

    private readonly Execution _execution;
    private readonly Range[] _ranges;
    private readonly IBalanceAccess _balances;
    private readonly ConflictGraph _graph;
    private readonly Func<int, int, ExecutionLane> _laneAt;
    private readonly int _runMax;

    // For each thread, the transactions of its run, with their lanes.
    private readonly List<(int Number, ExecutionLane Lane)>[] _runs;
    private int _added;

    /// <summary>Prepares a batch.</summary>
    /// <param name="execution">Has the transactions, and gets their outcomes.</param>
    /// <param name="ranges">Where they lie; at least one.</param>
    /// <param name="balances">The accounts.</param>
    /// <param name="graph">An empty graph. It is empty again when the batch is done.</param>
    /// <param name="laneAt">Returns the lane for a thread and a place in its run, both from 0.</param>
    /// <param name="threads">The number of threads; at least 2.</param>
    /// <param name="runMax">The most transactions in a run; at least 1.</param>
    public ParallelBatch(
        Execution execution, Range[] ranges, IBalanceAccess balances, ConflictGraph graph, Func<int, int, ExecutionLane> laneAt,
        int threads, int runMax)
    {
        (_execution, _ranges, _balances, _graph, _laneAt, _runMax) = (execution, ranges, balances, graph, laneAt, runMax);
        _runs = [.. Enumerable.Range(0, threads).Select(_ => new List<(int, ExecutionLane)>(runMax))];
        LookAhead(laneAt(0, 0));
    }

    /// <inheritdoc/>
    public int Lanes => _runs.Length;

    /// <inheritdoc/>
    /// <remarks>A thread that comes late must not see the graph of the next batch.</remarks>
    public int Ready => IsDone ? 0 : _graph.Ready;

    /// <inheritdoc/>
    public bool IsDone { get; private set; }

    /// <inheritdoc/>
    public void Begin(int lane)
    {
        List<(int Number, ExecutionLane Lane)> run = _runs[lane];
        int length = _graph.IsNextAwaited ? 1 : Math.Clamp(_graph.Ready / (RunsAhead * Lanes), 1, _runMax);
        do
        {
            (int number, ExecutionLane own) = (_graph.Take(), _laneAt(lane, run.Count));
            own.Begin(_execution.Content[_ranges[number]], _execution.PlaceOf(number), _balances);
            run.Add((number, own));
        }
        while (run.Count < length && !_graph.IsNextAwaited);
        LookAhead(run[0].Lane);
    }

    /// <inheritdoc/>
    public void Execute(int lane)
    {
        foreach ((_, ExecutionLane own) in _runs[lane])
            own.Execute();
    }

    /// <inheritdoc/>
    public void Finish(int lane)
    {
        foreach ((int number, ExecutionLane own) in _runs[lane])
        {
            _execution.Note(number, own.Finish(_balances), own);
            _graph.Finish(number);
        }
        _runs[lane].Clear();
        IsDone = _graph.Unfinished == 0;
    }

    /// <summary>Adds transactions to the graph until enough are ready, so that the other threads execute contracts meanwhile. The graph
    /// therefore becomes empty only after the last transaction.</summary>
    /// <param name="reader">A lane that no other thread is using.</param>
    private void LookAhead(ExecutionLane reader)
    {
        ReadOnlySpan<byte> content = _execution.Content.Span;
        for (; _added < _ranges.Length && _graph.Ready < RunsAhead * Lanes * _runMax; _added++)
            _graph.Add(reader.TryRead(content[_ranges[_added]], out Transaction transaction) ? transaction : default);
    }
}
