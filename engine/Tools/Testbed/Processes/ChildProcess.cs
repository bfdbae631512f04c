using System.Diagnostics;
using Aurigraph.Live.Nodes;
using Aurigraph.Live.Nodes.Orders;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Processes;

/// <summary>Runs nodes in a process of their own on this machine, and controls them with <see cref="RunLines"/>. A fault that hits all
/// running nodes hits the process: SIGKILL or SIGSTOP. The process ends when its standard input ends, so none is left behind.</summary>
internal sealed class ChildProcess(ChildProcessOptions options) : INodeProcess
{
    /// <summary>Exit code of a process with invalid settings.</summary>
    private const int RefusedExitCode = 2;

    /// <summary>Exit code of a process that was killed (128 + SIGKILL).</summary>
    private const int KilledExitCode = 137;

    private static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(30);

    private readonly Lock _gate = new();
    private readonly ProcessLog _log = new(options.LogFile);

    // The latest start of each node in the current process, until the node is killed.
    private readonly Dictionary<NodeId, Life> _lives = [];
    private readonly Dictionary<NodeId, Queue<Life>> _starting = options.Nodes.ToDictionary(n => n, _ => new Queue<Life>());
    private readonly Dictionary<NodeId, TaskCompletionSource> _crashing = [];

    // Lines for a frozen process. In its pipe they could block the run, which alone can let the process continue.
    private readonly Queue<(NodeId Node, string Line)> _heldBack = new();
    private Process? _process;
    private Task _ended = Task.CompletedTask;
    private TaskCompletionSource _warm = new();
    private Task _dying = Task.CompletedTask;
    private bool _isFrozen;

    /// <inheritdoc/>
    public IReadOnlyList<NodeId> Nodes => options.Nodes;

    /// <summary>Completes when the current process has warmed up or ended.</summary>
    public Task Warm => Task.WhenAny(_warm.Task, _ended);

    private IEnumerable<Life> Living => _lives.Values.Where(l => l.Failure is null);

    /// <inheritdoc/>
    public bool IsUp(NodeId node)
    {
        lock (_gate)
            return !_ended.IsCompleted && _lives.TryGetValue(node, out Life? life) && life.Failure is null;
    }

    /// <inheritdoc/>
    public async Task<bool> StartAsync(NodeId node, CancellationToken cancellation)
    {
        var life = new Life();
        Task ended;
        await _dying.ConfigureAwait(false);
        lock (_gate)
        {
            if (_ended.IsCompleted)
                Launch();
            _lives[node] = life;
            _starting[node].Enqueue(life);
            Write(node, RunLines.Start);
            FreezeIfAllPaused();
            ended = _ended;
        }
        await Task.WhenAny(life.Answered.Task, ended, Task.Delay(options.StartTimeout, cancellation)).ConfigureAwait(false);
        if (life.IsKilled)
            return false;
        if (life.Answered.Task.IsCompleted)
        {
            return await life.Answered.Task.ConfigureAwait(false)
                ? true
                : throw new LiveRunException($"{node} did not start: {life.Failure}") { IsRefusal = true };
        }
        cancellation.ThrowIfCancellationRequested();
        throw ended.IsCompleted
            ? Ended($"{node} did not start", isStart: true)
            : Naming($"{node} was not up after {options.StartTimeout.TotalSeconds:0} s. This machine may be too busy");
    }

    /// <inheritdoc/>
    public void Send(NodeId node, NodeOrder order)
    {
        lock (_gate)
            Write(node, order.ToString());
    }

    /// <inheritdoc/>
    public Action Pause(IReadOnlyList<NodeId> nodes)
    {
        (NodeId Node, Life Life)[] paused;
        lock (_gate)
            paused = [.. nodes.Where(IsUp).Select(n => (n, _lives[n]))];
        Count(1);
        return () => Count(-1);

        void Count(int change)
        {
            lock (_gate)
            {
                foreach ((NodeId node, Life life) in paused.Where(p => _lives.GetValueOrDefault(p.Node) == p.Life))
                    Write(node, new PauseOrder((life.Pauses += change) > 0).ToString());
                FreezeIfAllPaused();
            }
        }
    }

    /// <inheritdoc/>
    public Task KillAsync(IReadOnlyList<NodeId> nodes)
    {
        lock (_gate)
        {
            foreach (NodeId node in nodes)
            {
                if (_lives.Remove(node, out Life? life))
                    life.IsKilled = true;
            }
            if (!Living.Any() || _ended.IsCompleted)
            {
                _process?.Kill(); // SIGKILL: the process cannot write anything more.
                return _dying = _ended;
            }
            Task[] downs = [.. nodes.Select(Crash)];
            FreezeIfAllPaused();
            return Task.WhenAny(Task.WhenAll(downs), _ended);
        }
    }

    /// <inheritdoc/>
    public async Task StopAsync()
    {
        if (_ended.IsCompleted || _process is not { } process)
            return;
        lock (_gate)
        {
            ProcessSignal.Continue(process);
            _lives.Clear();
            process.StandardInput.BaseStream.Close();
        }
        if (await Task.WhenAny(_ended, Task.Delay(StopTimeout)).ConfigureAwait(false) == _ended)
            return;
        await KillAsync(Nodes).ConfigureAwait(false);
        throw Naming($"{options.Name} did not end within {StopTimeout.TotalSeconds:0} s and was killed");
    }

    /// <inheritdoc/>
    public LiveRunException WhyEnded(NodeId node)
    {
        lock (_gate)
        {
            return _lives.GetValueOrDefault(node)?.Failure is { } failure
                ? Naming($"{node} stopped: {failure}")
                : Ended($"{node} ended", isStart: false);
        }
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await KillAsync(Nodes).ConfigureAwait(false);
        _process?.Dispose();
        _process = null;
    }

    private void Launch()
    {
        _process?.Dispose();
        var start = new ProcessStartInfo(options.Command.Executable, options.Command.Arguments)
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            UseShellExecute = false,
        };
        NodeEnvironment.AddTo(start.Environment, options.Container);
        if (options.Processors is { } processors)
            start.Environment["DOTNET_PROCESSOR_COUNT"] = FormattableString.Invariant($"{processors}");
        if (options.KeepsCompiler)
            start.Environment["DOTNET_TC_BackgroundWorkerTimeoutMs"] = FormattableString.Invariant($"{int.MaxValue:X}");
        _log.Begin();
        Process process = Process.Start(start)
            ?? throw new LiveRunException($"{options.Command.Executable} could not be started for {options.Name}.");
        (_process, _isFrozen) = (process, false);
        _warm = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _lives.Clear();
        _crashing.Clear();
        _heldBack.Clear();
        foreach (Queue<Life> starting in _starting.Values)
            starting.Clear();
        _ended = Task.WhenAll(
            ReadAsync(process.StandardOutput, OnAnswer), ReadAsync(process.StandardError, _log.Add), process.WaitForExitAsync());
        options.Launched(process);
    }

    private Task Crash(NodeId node)
    {
        if (!_crashing.TryGetValue(node, out TaskCompletionSource? down))
        {
            _crashing[node] = down = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            Write(node, RunLines.Crash);
        }
        return down.Task;
    }

    /// <summary>Every paused node also has the order to hold up its loop. So the process may continue for another node at any
    /// time.</summary>
    private void FreezeIfAllPaused()
    {
        bool freezes = Living.Any() && _crashing.Count == 0 && Living.All(l => l.Pauses > 0);
        if (freezes == _isFrozen || _process is null || _ended.IsCompleted)
            return;
        _isFrozen = freezes;
        if (freezes)
        {
            ProcessSignal.Freeze(_process);
            return;
        }
        ProcessSignal.Continue(_process);
        while (_heldBack.TryDequeue(out (NodeId Node, string Line) held))
            Write(held.Node, held.Line);
    }

    private void Write(NodeId node, string line)
    {
        if (_ended.IsCompleted || _process is not { StandardInput: { BaseStream.CanWrite: true } input })
            return;
        if (_isFrozen)
        {
            _heldBack.Enqueue((node, line));
            return;
        }
        try
        {
            input.WriteLine($"{node} {line}");
        }
        catch (IOException)
        {
            // The process has just died. Its nodes get the orders that still apply after their next start.
        }
    }

    private void OnAnswer(string line)
    {
        string[] words = line.Split(' ', 3);
        if (words.Length < 2 || !NodeId.TryParse(words[0], out NodeId node) || !_starting.TryGetValue(node, out Queue<Life>? starting))
        {
            _log.Add(line);
            return;
        }
        lock (_gate)
        {
            if (words[1] is RunLines.Up or RunLines.Refused && starting.TryDequeue(out Life? answered))
            {
                answered.Failure ??= words.ElementAtOrDefault(2);
                answered.Answered.SetResult(words[1] == RunLines.Up);
            }
            else if (words is [_, RunLines.Broken, var why] && _lives.TryGetValue(node, out Life? broken))
            {
                broken.Failure = why;
            }
            else if (words[1] == RunLines.Warm)
            {
                _warm.TrySetResult();
            }
            else if (words[1] == RunLines.Down && _crashing.Remove(node, out TaskCompletionSource? down))
            {
                down.SetResult();
                FreezeIfAllPaused();
            }
        }
    }

    /// <summary>Explains the end of the process.</summary>
    private LiveRunException Ended(string what, bool isStart)
    {
        int code = _process!.ExitCode;
        if (code == KilledExitCode && options.WasKilledForMemory())
        {
            return new LiveRunException($"{what}: the system killed {options.Name} at the memory limit of its container, "
                + $"{options.MemoryLimit}. Give it more `memory`, or set `deployment.onMemoryLimit: reject`.")
            {
                IsRefusal = isStart,
                IsOutOfMemory = true,
            };
        }
        string cause = code == KilledExitCode
            ? "something killed its process; the system does that when this machine runs out of memory"
            : $"its process ended with exit code {code}{(_log.LastLine is { } last ? $": {last.TrimEnd('.')}" : "")}";
        return Naming($"{what}: {cause}", isRefusal: isStart && code is RefusedExitCode or KilledExitCode);
    }

    private LiveRunException Naming(string message, bool isRefusal = false) =>
        new($"{message.TrimEnd('.')}. Its output is in {options.LogFile}.") { Evidence = [options.LogFile], IsRefusal = isRefusal };

    private static async Task ReadAsync(StreamReader from, Action<string> take)
    {
        while (await from.ReadLineAsync().ConfigureAwait(false) is { } line)
            take(line);
    }

    /// <summary>One start of a node.</summary>
    private sealed class Life
    {
        /// <summary>Completes with whether the node has started.</summary>
        public TaskCompletionSource<bool> Answered { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        /// <summary>Why the node did not start, or cannot continue; null while it can.</summary>
        public string? Failure { get; set; }

        public bool IsKilled { get; set; }

        public int Pauses { get; set; }
    }
}
