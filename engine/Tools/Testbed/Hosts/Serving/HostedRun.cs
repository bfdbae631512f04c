using System.Collections.Concurrent;
using Aurigraph.Experiment;
using Aurigraph.Live.Network;
using Aurigraph.Live.Nodes.Orders;
using Aurigraph.Runs;
using Aurigraph.Scenarios;
using Aurigraph.Testbed.Processes;
using Aurigraph.Testbed.Sessions;
using Aurigraph.Testbed.Workers;
using Aurigraph.Units;
using Aurigraph.Worlds;

namespace Aurigraph.Testbed.Hosts.Serving;

/// <summary>The part of a live run that is on a worker. Disposing kills its nodes.</summary>
internal sealed class HostedRun : IAsyncDisposable
{
    private readonly LocalHost _host;
    private readonly HostReporter _reporter;
    private readonly Func<Exception, HostFailure> _failureOf;
    private readonly Dictionary<int, Action> _pauses = [];

    // The latest start of each node that was not killed since, and whether the node has come up.
    private readonly ConcurrentDictionary<NodeId, (int Life, bool IsUp)> _lives = [];

    /// <summary>Writes the scenario and the secret, and creates the control groups.</summary>
    /// <param name="request">The run.</param>
    /// <param name="folder">Its folder, which exists.</param>
    /// <param name="link">Leads to the coordinator.</param>
    /// <param name="failureOf">Makes a problem fit to send.</param>
    /// <exception cref="LiveRunException">The scenario is not valid by itself.</exception>
    public HostedRun(HostRequest.Prepare request, string folder, MemberLink link, Func<Exception, HostFailure> failureOf)
    {
        _failureOf = failureOf;
        Container[] containers = [.. request.Containers.Select(i => request.Experiment.Deployment.Containers[i])];
        // Their IDs become the names of folders.
        if (!containers.All(c => HostOffer.IsId(c.Id)))
            throw new LiveRunException("the ID of a container is no name.");
        string file = Path.Combine(folder, LiveSession.ScenarioName);
        if (request.Secret is { } secret)
            ClusterSecret.Create(Path.Combine(folder, LiveSession.SecretName), secret);
        if (request.Yaml is { } yaml)
        {
            File.WriteAllText(file, yaml);
            if (ScenarioReader.ReadClosedFile(file, []) is { IsValid: false, Errors: [var error, ..] })
                throw new LiveRunException($"the scenario cannot be read by itself: {error}") { IsRefusal = true };
        }
        _host = new LocalHost(
            new LiveRunOptions
            {
                Experiment = request.Experiment,
                ScenarioFile = file,
                Digest = request.Digest,
                Identity = new RunIdentity(ThisMachine.Version, ThisMachine.Environment),
                WorkFolder = folder,
                KeepsFolder = request.KeepsFolder,
                Command = request.Yaml is null ? null : ThisProgram.Command,
                JournalsMessages = request.JournalsMessages,
                Log = line => link.Send(new HostMessage.Said(line)),
            },
            containers);
        _reporter = new HostReporter(_host, new RunFolder(folder), link, TakeEnded);
    }

    /// <summary>The nodes.</summary>
    public IReadOnlyList<NodeId> Nodes => _host.Nodes;

    /// <summary>A sentence on what its driver did, which is all that is left of a run whose coordinator is killed; empty without any
    /// load.</summary>
    public string Load => _host.State.Submitted is > 0 and var submitted
        ? $" Of {Counted.Of(submitted, "transaction")} from this host, {NumberFormat.Count(_host.Acknowledged.Count)} were acknowledged."
        : "";

    /// <summary>Carries out a request, and then reports all that has happened so far.</summary>
    /// <returns>Its result; null if it has none.</returns>
    public async Task<object?> DoAsync(HostRequest request, CancellationToken cancellation)
    {
        if (Obey(request))
            return null;
        try
        {
            return await ResultOfAsync(request, cancellation).ConfigureAwait(false);
        }
        finally
        {
            _reporter.Report();
        }
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        _lives.Clear();
        await _host.KillAsync(_host.Nodes).ConfigureAwait(false);
        _reporter.Dispose();
        await _host.DisposeAsync().ConfigureAwait(false);
    }

    private bool Obey(HostRequest request)
    {
        switch (request)
        {
            case HostRequest.Order order:
                _host.Send(order.Node, NodeOrder.Read(order.Line) ?? throw new LiveRunException($"'{order.Line}' is no order."));
                return true;
            case HostRequest.Pause pause:
                _pauses[pause.Number] = _host.Pause(pause.Nodes);
                return true;
            case HostRequest.Resume resume when _pauses.Remove(resume.Number, out Action? end):
                end();
                return true;
            case HostRequest.StartLoad load:
                _host.StartLoad(load.Start);
                return true;
            default:
                return false;
        }
    }

    private async Task<object?> ResultOfAsync(HostRequest request, CancellationToken cancellation)
    {
        switch (request)
        {
            case HostRequest.StartNode start:
                _lives[start.Node] = (start.Life, false);
                bool isUp = await _host.StartAsync(start.Node, cancellation).ConfigureAwait(false);
                _lives.TryUpdate(start.Node, (start.Life, isUp), (start.Life, false));
                return isUp;
            case HostRequest.ChangeDisk change:
                return await _host.ChangeDiskAsync(change.Node, change.Disk).ConfigureAwait(false);
            case HostRequest.Limits:
                return await _host.LimitsAsync().ConfigureAwait(false);
            case HostRequest.Survey survey:
                return (await _host.SurveyAsync(survey.Nodes).ConfigureAwait(false))?.ToArray();
            case HostRequest.Count count:
                return await _host.CountAsync(count.Holder, count.UpTo, count.Acknowledged).ConfigureAwait(false);
            default:
                await (request switch
                {
                    HostRequest.Kill kill => _host.KillAsync(Forget(kill.Nodes)),
                    HostRequest.StopNodes => Stop(),
                    // Signing takes seconds, in which other requests must be begun.
                    HostRequest.ConnectDriver => Task.Run(() => _host.ConnectDriverAsync(cancellation), cancellation),
                    HostRequest.EndLoad end => _host.EndLoadAsync(end.SubmitsRest),
                    HostRequest.DisconnectDriver => _host.DisconnectDriverAsync(),
                    _ => throw new InvariantException($"{request.GetType().Name} is no request for a run."),
                }).ConfigureAwait(false);
                return null;
        }
    }

    private Task Stop()
    {
        Forget(_host.Nodes);
        return _host.StopAsync();
    }

    private IReadOnlyList<NodeId> Forget(IReadOnlyList<NodeId> nodes)
    {
        foreach (NodeId node in nodes)
            _lives.TryRemove(node, out _);
        return nodes;
    }

    private List<(NodeId, int, HostFailure)> TakeEnded() =>
    [
        .. _lives.Where(l => l.Value.IsUp && !_host.IsUp(l.Key) && _lives.TryRemove(l))
            .Select(l => (l.Key, l.Value.Life, _failureOf(_host.WhyEnded(l.Key)))),
    ];
}
