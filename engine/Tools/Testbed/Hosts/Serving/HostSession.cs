using System.Collections.Concurrent;
using System.Diagnostics.CodeAnalysis;
using System.Net;
using System.Threading.Channels;
using Aurigraph.Live.Network;
using Aurigraph.Live.Nodes;
using Aurigraph.Live.Time;
using Aurigraph.Runs;
using Aurigraph.Runs.Jobs;
using Aurigraph.Runs.Progress;
using Aurigraph.Testbed.Hosts.Links;
using Aurigraph.Testbed.Workers;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Hosts.Serving;

/// <summary>The work of a host for one coordinator. However it ends, no node is left running.</summary>
/// <param name="offer">The host.</param>
/// <param name="kinds">The types of the jobs that it may do.</param>
/// <param name="ports">Finds ports.</param>
/// <param name="own">The address that leads to the coordinator.</param>
/// <param name="link">Leads to the coordinator.</param>
/// <param name="log">Receives lines for the worker's user.</param>
[SuppressMessage("Design", "CA1001", Justification = "ServeAsync closes all that the session has opened.")]
internal sealed class HostSession(
    HostOffer offer, IReadOnlyList<Type> kinds, HostPorts ports, IPAddress own, MemberLink link, Action<string> log)
{
    private const int RequestsMax = 1 << 14;

    private readonly Channel<(HostRequest Request, long Call)> _requests = Channel.CreateBounded<(HostRequest, long)>(RequestsMax);

    // Files that failures have named, so that they outlive the run.
    private readonly ConcurrentBag<string> _evidence = [];
    private HostPlace? _place;
    private ProbeServer? _probes;
    private HostedRun? _run;
    private bool _keepsFolder;

    /// <summary>Number of live runs that it has prepared.</summary>
    public int Runs { get; private set; }

    /// <summary>Serves the coordinator until the link ends.</summary>
    public async Task ServeAsync()
    {
        using var over = new CancellationTokenSource();
        List<Task> begun = [];
        link.Listen(Take);
        _ = link.Ended.ContinueWith(_ => _requests.Writer.TryComplete(), TaskScheduler.Default);
        await foreach ((HostRequest request, long call) in _requests.Reader.ReadAllAsync(CancellationToken.None).ConfigureAwait(false))
        {
            begun.RemoveAll(t => t.IsCompleted);
            begun.Add(AnswerAsync(call, request, over.Token));
        }
        await over.CancelAsync().ConfigureAwait(false);
        await CloseAsync().ConfigureAwait(false);
        await Task.WhenAll(begun).ConfigureAwait(false);
    }

    private void Take(ArrivedText arrival)
    {
        (HostMessage message, long call) = arrival.Open();
        if (message is HostMessage.Ping)
            link.Send(new HostMessage.Pong(arrival.At), call);
        else if (!_requests.Writer.TryWrite(((HostRequest)message, call)))
            throw new InvalidOperationException($"more than {RequestsMax} requests wait");
    }

    private async Task AnswerAsync(long call, HostRequest request, CancellationToken cancellation)
    {
        HostMessage.Reply reply;
        try
        {
            object? result = await DoAsync(request, cancellation).ConfigureAwait(false);
            reply = new HostMessage.Reply(result is null ? null : JobJson.Write(result), null);
        }
        catch (Exception problem)
        {
            reply = new HostMessage.Reply(null, FailureOf(problem));
        }
        if (call != 0 || reply.Failure is not null)
            link.Send(reply, call);
    }

    private async Task<object?> DoAsync(HostRequest request, CancellationToken cancellation)
    {
        if (request is not HostRequest.Probe)
            Interlocked.Exchange(ref _probes, null)?.Dispose();
        switch (request)
        {
            case HostRequest.Describe:
                return new HostMachine(offer.Id, ThisMachine.Environment)
                {
                    Memory = ThisMachine.Memory,
                    Hardware = ThisMachine.Hardware,
                    ClockOrigin = MonotonicClock.Instance.Origin,
                };
            case HostRequest.Open open:
                return Open(open);
            case HostRequest.AwaitProbes wait:
                _probes = new ProbeServer(new IPEndPoint(IPAddress.Parse(Place.Address), wait.Port), wait.Token);
                return null;
            case HostRequest.Probe probe:
                return await Task.Run(() => LinkProbe.Measure(probe), cancellation).ConfigureAwait(false);
            case HostRequest.Measure measure:
                return await Task.Run(() => Measure(measure, cancellation), cancellation).ConfigureAwait(false);
            case HostRequest.Prepare prepare when _run is null:
                (_run, _keepsFolder) = (new HostedRun(prepare, Place.Folder, link, FailureOf), prepare.KeepsFolder);
                IReadOnlyList<NodeId> nodes = _run.Nodes;
                await ServiceRefusal.ThrowIfAnyAsync(prepare.Experiment, prepare.RequiredServices, nodes, cancellation)
                    .ConfigureAwait(false);
                Runs++;
                log($"Running {Counted.Of(nodes.Count, "node")} of {prepare.Experiment.Name} on {Place.Address}, in {Place.Folder}.");
                return null;
            case HostRequest.Close close:
                _keepsFolder |= close.KeepsFolder;
                await CloseAsync().ConfigureAwait(false);
                return null;
            default:
                return await (_run ?? throw new InvariantException("No run is prepared.")).DoAsync(request, cancellation)
                    .ConfigureAwait(false);
        }
    }

    private HostPlace Place => _place ?? throw new InvariantException("No run is open.");

    private HostPlace Open(HostRequest.Open request)
    {
        if (_place is not null)
            throw new InvariantException("A run is open already.");
        (IPAddress address, int first) = ports.Take(own, request.Address, request.Ports, request.Stated);
        string folder = Path.GetFullPath(Path.Combine(offer.Folder, $"live-{offer.Id}-{Guid.NewGuid().ToString("N")[..8]}"));
        Directory.CreateDirectory(folder);
        return _place = new HostPlace($"{address}", first, folder);
    }

    private object Measure(HostRequest.Measure request, CancellationToken cancellation)
    {
        Type kind = kinds.FirstOrDefault(k => k.Name == request.Kind && k.IsAssignableTo(typeof(IHostJob<object>)))
            ?? throw new LiveRunException($"this worker does not know the job {request.Kind}.") { IsRefusal = true };
        return ((IHostJob<object>)JobJson.Read(request.Job, kind)).Run(Place.Folder, new Lines(link), cancellation);
    }

    private async Task CloseAsync()
    {
        (HostedRun? run, HostPlace? place, bool keeps) = (_run, _place, _keepsFolder);
        (_run, _place, _keepsFolder) = (null, null, false);
        Interlocked.Exchange(ref _probes, null)?.Dispose();
        if (run is not null)
        {
            await run.DisposeAsync().ConfigureAwait(false);
            log($"All nodes have ended{(keeps ? $"; their files stay in {place!.Folder}" : "")}.{run.Load}");
        }
        if (place is not null && !keeps)
            new RunFolder(place.Folder).ClearExcept([.. _evidence]);
        _evidence.Clear();
    }

    private HostFailure FailureOf(Exception problem)
    {
        if (problem is not LiveRunException failure)
        {
            bool isRefusal = problem is IOException or UnauthorizedAccessException or ConnectionException || NodeHost.IsRefusal(problem);
            return new HostFailure(isRefusal ? problem.Message : $"{problem}", isRefusal, false);
        }
        foreach (string path in failure.Evidence)
            _evidence.Add(path);
        return new HostFailure(failure.Message, failure.IsRefusal, failure.IsOutOfMemory);
    }

    /// <summary>Tells the coordinator's user what a calibration does, without its progress.</summary>
    private sealed class Lines(MemberLink link) : IProgressDisplay, IProgressTask
    {
        public IProgressTask Begin(string name) => this;

        public void Say(string line) => link.Send(new HostMessage.Said(line));

        public void Note(string line) => Say(line);

        public void Show(double? share, string text, IReadOnlyList<ProgressFact>? facts = null)
        {
        }

        public void Dispose()
        {
        }
    }
}
