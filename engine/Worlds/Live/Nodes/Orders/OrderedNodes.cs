using Aurigraph.Units;

namespace Aurigraph.Live.Nodes.Orders;

/// <summary>The nodes of a process that a live run controls with <see cref="RunLines"/>. The lines for one node are carried out in order;
/// a node that takes long to start or stop does not hold up the others.</summary>
public sealed class OrderedNodes : IAsyncDisposable
{
    private readonly Lock _gate = new();
    private readonly NodeHostOptions _options;
    private readonly NodeHost _host;
    private readonly Action<string> _answer;
    private readonly Dictionary<NodeId, Task> _lastSteps;
    private readonly TaskCompletionSource _failure = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private bool _isClosed;

    /// <summary>Prepares the nodes. None runs yet.</summary>
    /// <param name="options">The nodes and their settings.</param>
    /// <param name="answer">Writes a line to the run. Called from any thread.</param>
    public OrderedNodes(NodeHostOptions options, Action<string> answer)
    {
        (_options, _answer) = (options, answer);
        _host = new NodeHost(options with { Broken = (node, cause) => Fail(node, RunLines.Broken, cause) });
        _lastSteps = options.Nodes.ToDictionary(n => n, _ => Task.CompletedTask);
    }

    /// <summary>Fails with the exception if a step meets a bug. The process must end then.</summary>
    public Task Failure => _failure.Task;

    /// <summary>Carries out a line of the run soon.</summary>
    /// <returns>Whether the line was understood.</returns>
    public bool Take(string line)
    {
        if (line.Split(' ', 2) is not [var name, var rest] || !NodeId.TryParse(name, out NodeId node) || StepOf(node, rest) is not { } step)
            return false;
        lock (_gate)
        {
            if (!_lastSteps.TryGetValue(node, out Task? before))
                return false;
            if (!_isClosed)
                _lastSteps[node] = AfterAsync(before, step);
            return true;
        }
    }

    /// <summary>Completes the steps in progress, and stops all nodes in an orderly way.</summary>
    public async ValueTask DisposeAsync()
    {
        lock (_gate)
            _isClosed = true;
        await Task.WhenAll(_lastSteps.Values).ConfigureAwait(false);
        await _host.DisposeAsync().ConfigureAwait(false);
    }

    private Func<Task>? StepOf(NodeId node, string text)
    {
        if (text is RunLines.Start or RunLines.Crash)
            return text == RunLines.Start ? () => StartAsync(node) : () => CrashAsync(node);
        if (NodeOrder.Read(text) is not { } order || order.Named.Except(_options.Experiment.Deployment.AllNodes).Any())
            return null;
        return () =>
        {
            _host.Obey(node, order);
            return Task.CompletedTask;
        };
    }

    private async Task AfterAsync(Task before, Func<Task> step)
    {
        await before.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        try
        {
            await step().ConfigureAwait(false);
        }
        catch (Exception bug)
        {
            _failure.TrySetException(bug);
        }
    }

    private async Task StartAsync(NodeId node)
    {
        try
        {
            await _host.StartAsync(node).ConfigureAwait(false);
            _answer($"{node} {RunLines.Up}");
            if (_options.OwnsProcess)
                _ = _host.Warm.ContinueWith(_ => _answer($"{node} {RunLines.Warm}"), TaskScheduler.Default);
        }
        catch (Exception refused) when (NodeHost.IsRefusal(refused))
        {
            Fail(node, RunLines.Refused, refused);
        }
    }

    private async Task CrashAsync(NodeId node)
    {
        await _host.CrashAsync(node).ConfigureAwait(false);
        _answer($"{node} {RunLines.Down}");
    }

    private void Fail(NodeId node, string word, Exception cause) => _answer($"{node} {word} {cause.Message.ReplaceLineEndings(" ")}");
}
