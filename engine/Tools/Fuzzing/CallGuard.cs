using System.Runtime;
using Aurigraph.Applications;
using Aurigraph.Units;

namespace Aurigraph.Fuzzing;

/// <summary>Keeps a user's application from taking a whole campaign down. It ends the first call of a seed that would hold up or stop every
/// real node, and names it. All later calls of that seed are declined, so the seed must end too.
/// <para>A simulation makes one call at a time. The guard cannot survive a stack overflow, which always ends a .NET process.</para>
/// </summary>
internal sealed class CallGuard : IDisposable
{
    /// <summary>A call is stuck if it is still running after this many looks. Counting looks instead of seconds blames no call for a
    /// pause of the whole process.</summary>
    private const int LooksMax = 50;

    private const long AllocatedBytesMax = 1_000_000_000;

    private static readonly Duration Interval = Duration.FromMilliseconds(100);

    private readonly CancellationTokenSource _abort = new();
    private readonly Lock _looking = new();
    private readonly Action _endSeed;
    private readonly Timer _timer;
    private volatile CopiedCall? _running;
    private volatile string? _whyAborted;

    // The call at the last look, the looks that have found it again, and the size of the heap at the first of them.
    private (CopiedCall? Call, int Looks, long HeapBytes) _seen;

    /// <summary>Begins to watch.</summary>
    /// <param name="endSeed">Called once there is a <see cref="Finding"/>, on the thread of the simulation.</param>
    public CallGuard(Action endSeed)
    {
        _endSeed = endSeed;
        _timer = new Timer(_ => Look(), null, Interval.ToTimeSpan(), Interval.ToTimeSpan());
    }

    /// <summary>Names the call that was ended; null if none was.</summary>
    public Finding? Finding { get; private set; }

    private static string TooMuchMemory => $"allocates more than {new ByteCount(AllocatedBytesMax)}";

    /// <summary>The same application, and its earlier versions, under this guard.</summary>
    public IApplication Around(IApplication code) => new Guarded(code, this);

    /// <inheritdoc/>
    public void Dispose()
    {
        _timer.Dispose();
        lock (_looking)
            _abort.Dispose();
    }

    /// <summary>Runs code of the application for a call. Returns null if the seed must end, now or since an earlier call.</summary>
    private bool? Run(IApplication code, in Transaction transaction, Func<CopiedCall, bool> work, Func<string, string, string> describe)
    {
        if (Finding is not null)
            return null;
        var call = new CopiedCall(transaction);
        (bool answer, string? harm) = (false, null);
        long allocated = GC.GetAllocatedBytesForCurrentThread();
        // Looks stop a call that goes on allocating, but they may miss one that ends soon.
        bool HasAllocatedTooMuch() => GC.GetAllocatedBytesForCurrentThread() - allocated > AllocatedBytesMax;
        _running = call;
        try
        {
            ControlledExecution.Run(() => answer = work(call), _abort.Token);
            harm = HasAllocatedTooMuch() ? TooMuchMemory : null;
        }
        catch (OperationCanceledException) when (_abort.IsCancellationRequested)
        {
            harm = _whyAborted;
        }
        catch (Exception thrown) when (MachineFailures.Include(thrown))
        {
            harm = $"throws {thrown.GetType().Name}";
        }
        catch (Exception) when (HasAllocatedTooMuch())
        {
            harm = TooMuchMemory;
        }
        finally
        {
            _running = null;
        }
        // A call may return just as it is aborted, and the next call must not get the blame.
        if ((harm ?? _whyAborted) is not { } cause)
            return answer;
        Finding = new Finding($"application: {describe($"{CallWords.Kind(code, transaction)} {CallWords.Content(transaction)}", cause)}. "
            + "Bound each loop and allocation that depends on a client's data");
        _endSeed();
        return null;
    }

    private void Look()
    {
        // Looks that were held up must not count as several.
        if (!_looking.TryEnter())
            return;
        try
        {
            CopiedCall? call = _running;
            long heap = GC.GetTotalMemory(forceFullCollection: false);
            _seen = call is not null && call == _seen.Call ? (call, _seen.Looks + 1, _seen.HeapBytes) : (call, 0, heap);
            _whyAborted ??= heap - _seen.HeapBytes > AllocatedBytesMax ? TooMuchMemory
                : _seen.Looks >= LooksMax ? $"runs for more than {Interval * LooksMax}" : null;
            if (_whyAborted is not null && call is not null)
                _abort.Cancel();
        }
        finally
        {
            _looking.Exit();
        }
    }

    private sealed class Guarded(IApplication code, CallGuard guard) : IApplication
    {
        public string Name => code.Name;

        public int Version => code.Version;

        public IApplication? Previous => code.Previous is { } previous ? guard.Around(previous) : null;

        public IReadOnlyList<string> Kinds => code.Kinds;

        public bool KeepsTotal => code.KeepsTotal;

        public int RecordBytesMax => code.RecordBytesMax;

        public int KeysMax => code.KeysMax;

        public int RecordBytesMaxOf(int kind) => code.RecordBytesMaxOf(kind);

        public void SetUp(InitialState state) => code.SetUp(state);

        public void Generate(TransactionDraft draft) => code.Generate(draft);

        public bool Execute(Transaction transaction, AccountValues values) => guard.Run(code, transaction,
            call => code.Execute(call.Transaction, values), (call, harm) => $"{call} {harm}, so it would stop every node") ?? false;

        public bool InvariantHolds(Transaction transaction, AccountValues before, AccountValues after) => guard.Run(code, transaction,
            call => code.InvariantHolds(call.Transaction, before, after), (call, harm) => $"the invariant {harm} after {call}") ?? true;
    }
}
