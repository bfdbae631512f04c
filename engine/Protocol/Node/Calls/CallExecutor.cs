using Aurigraph.Applications;
using Aurigraph.Applications.Mixes;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Transactions;
using Aurigraph.Units;

namespace Aurigraph.Node.Calls;

/// <summary>Executes batches through the application, on as many threads as their contracts are worth. One batch at a time.</summary>
/// <param name="settings">The settings of a node with accounts.</param>
/// <param name="compute">Has the threads.</param>
/// <param name="watch">Learns which calls are running; null if nothing watches.</param>
/// <param name="records">The records of the ledger; null if it has none.</param>
internal sealed class CallExecutor(NodeSettings settings, IComputePort compute, CallWatch? watch, IRecordAccess? records = null)
{
    private readonly IApplication _application = settings.Application switch
    {
        null => new Payments(spend: compute.Spend),
        RecordStandIns standIns => new RecordStandIns(standIns.Mix, compute.Spend),
        var own => own,
    };

    [KeptAtRest]
    private readonly List<ExecutionLane> _lanes = [];

    private readonly ConflictGraph _graph = new();

    /// <summary>Executes the transactions that are not left out, and gives the execution their outcomes.</summary>
    public void Run(Execution execution, IBalanceAccess balances)
    {
        ReadOnlySpan<byte> content = execution.Content.Span;
        Range[] ranges = new TransactionRanges(content, execution.Size).ToArray();
        execution.Outcomes = new TransferOutcome[ranges.Length];
        execution.Effects = settings.Application is null ? [] : new ulong[ranges.Length];
        execution.ResultCodes = settings.Application is null ? [] : new ushort[ranges.Length];
        // If the process ends in the same entry again, only one call can be the cause.
        int threads = settings.ApplyParallelism == 1 || watch?.WasInterruptedIn(execution.Index) == true ? 1
            : ParallelWork.Threads(ContractsNs(content, ranges), ranges.Length, settings.ApplyParallelism);
        ExecutionLane[] lanes = [.. Enumerable.Range(0, threads).Select(LaneAt)];
        if (lanes is [var only])
        {
            for (int i = 0; i < ranges.Length; i++)
                execution.Note(i, only.Run(execution.Content[ranges[i]], execution.PlaceOf(i), balances), only);
            return;
        }
        foreach (Range range in ranges)
            _graph.Add(lanes[0].TryRead(content[range], out Transaction transaction) ? transaction : default);
        compute.RunInParallel(new ParallelBatch(execution, ranges, balances, _graph, lanes));
    }

    private ExecutionLane LaneAt(int number)
    {
        if (number == _lanes.Count)
        {
            _lanes.Add(new ExecutionLane(_application, settings.Accounts!)
            {
                Schedule = settings.Schedule,
                Watch = watch,
                Records = records,
                Number = number,
            });
        }
        return _lanes[number];
    }

    /// <summary>A stand-in states its CPU time. For the user's own application, the cost table has the time of each kind.</summary>
    private double ContractsNs(ReadOnlySpan<byte> content, Range[] ranges)
    {
        double sum = 0;
        foreach (Range range in ranges)
        {
            if (!LaneAt(0).TryRead(content[range], out Transaction call))
                continue;
            sum += settings.Application is null or RecordStandIns ? Payments.CpuNsOf(call)
                : settings.Mix?.Kinds.ElementAtOrDefault(call.Kind)?.CpuNs ?? 0;
        }
        return sum;
    }

    private sealed class ParallelBatch(
        Execution execution, Range[] ranges, IBalanceAccess balances, ConflictGraph graph, ExecutionLane[] lanes) : IParallelBatch
    {
        // For each lane, the number of its transaction.
        private readonly int[] _running = new int[lanes.Length];

        public int Lanes => lanes.Length;

        // A thread that comes late must not see the graph of the next batch.
        public int Ready => IsDone ? 0 : graph.Ready;

        public bool IsDone { get; private set; }

        public void Begin(int lane)
        {
            _running[lane] = graph.Take();
            lanes[lane].Begin(execution.Content[ranges[_running[lane]]], execution.PlaceOf(_running[lane]), balances);
        }

        public void Execute(int lane) => lanes[lane].Execute();

        public void Finish(int lane)
        {
            execution.Note(_running[lane], lanes[lane].Finish(balances), lanes[lane]);
            graph.Finish(_running[lane]);
            IsDone = graph.Unfinished == 0;
        }
    }
}
