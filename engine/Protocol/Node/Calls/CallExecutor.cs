using Aurigraph.Applications;
using Aurigraph.Applications.Mixes;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Transactions;

namespace Aurigraph.Node.Calls;

/// <summary>Executes batches through the application, on as many threads as their contracts are worth. One batch at a time.</summary>
/// <param name="settings">The settings of a node with accounts.</param>
/// <param name="compute">Has the threads.</param>
/// <param name="watch">Learns which calls are running; null if nothing watches.</param>
/// <param name="records">The records of the ledger; null if it has none.</param>
internal sealed class CallExecutor(NodeSettings settings, IComputePort compute, CallWatch? watch, IRecordAccess? records = null)
{
    /// <summary>The intended duration of a run of contracts, in nanoseconds. Beside it, the cost of the lock is negligible.</summary>
    private const double RunNs = 100_000;

    /// <summary>Each transaction of a run needs a lane, which takes about 8 KB.</summary>
    private const int RunLengthMax = 16;

    private readonly IApplication _application = settings.Application switch
    {
        null => new Payments(spend: compute.Spend),
        RecordStandIns standIns => new RecordStandIns(standIns.Mix, compute.Spend),
        var own => own,
    };

    // For each thread, a lane for each transaction of its run. They are created as they are needed.
    private readonly ExecutionLane?[] _lanes = new ExecutionLane?[settings.ApplyParallelism * RunLengthMax];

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
        bool mayShare = settings.ApplyParallelism > 1 && watch?.WasInterruptedIn(execution.Index) != true;
        double contractsNs = mayShare ? ContractsNs(content, ranges) : 0;
        int threads = ParallelWork.Threads(contractsNs, ranges.Length, settings.ApplyParallelism);
        if (threads > 1)
        {
            int runMax = (int)Math.Clamp(RunNs * ranges.Length / contractsNs, 1, RunLengthMax);
            compute.RunInParallel(new ParallelBatch(execution, ranges, balances, _graph, LaneAt, threads, runMax));
            return;
        }
        ExecutionLane only = LaneAt(thread: 0, place: 0);
        for (int i = 0; i < ranges.Length; i++)
            execution.Note(i, only.Run(execution.Content[ranges[i]], execution.PlaceOf(i), balances), only);
    }

    private ExecutionLane LaneAt(int thread, int place) =>
        _lanes[(thread * RunLengthMax) + place] ??= new ExecutionLane(_application, settings.Accounts!)
        {
            Schedule = settings.Schedule,
            Watch = watch,
            Records = records,
            Number = thread,
        };

    /// <summary>A stand-in states its CPU time. For the user's own application, the cost table has the time of each kind.</summary>
    private double ContractsNs(ReadOnlySpan<byte> content, Range[] ranges)
    {
        ExecutionLane reader = LaneAt(thread: 0, place: 0);
        double sum = 0;
        foreach (Range range in ranges)
        {
            if (!reader.TryRead(content[range], out Transaction call))
                continue;
            sum += settings.Application is null or RecordStandIns ? Payments.CpuNsOf(call)
                : settings.Mix?.Kinds.ElementAtOrDefault(call.Kind)?.CpuNs ?? 0;
        }
        return sum;
    }
}
