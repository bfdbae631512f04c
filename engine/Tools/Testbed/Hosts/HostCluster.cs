using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Security.Authentication;
using Aurigraph.Testbed.Hosts.Serving;
using Aurigraph.Testbed.Hosts.Wire;
using Aurigraph.Testbed.Workers;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Hosts;

/// <summary>The coordinator of live runs: it admits the workers that offer their machines as hosts. They stay for all runs of a command.
/// <para>They do not form an Akka cluster like the workers of simulations. That would remove a host that is cut off, which a run must be
/// able to outlast, and its gossip would use the cores that are measured.</para></summary>
public sealed class HostCluster : IDisposable
{
    private const int HandshakesMax = 64;

    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan GoodbyeTimeout = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan Reminder = TimeSpan.FromSeconds(30);

    /// <summary>Workers that wait try twice a second, so by then a second one with the same ID has shown itself.</summary>
    private static readonly TimeSpan Settling = TimeSpan.FromSeconds(1.5);

    /// <summary>Without a list of hosts, all have come when none has for this long.</summary>
    private static readonly TimeSpan Gathering = TimeSpan.FromSeconds(5);

    private readonly Lock _gate = new();
    private readonly SortedDictionary<string, JoinedHost> _hosts = new(StringComparer.Ordinal);
    private readonly Stopwatch _sinceJoin = new();
    private readonly IPEndPoint _listen;
    private readonly ClusterSettings _settings;
    private readonly MemberSystems _credentials;
    private readonly Socket _listener;
    private int _handshakes;
    private string? _stranger;
    private bool _hasBegun;

    // The latest worker that had the credentials and was refused. It ends the command only before the first run.
    private (string Id, string Why)? _refused;

    /// <summary>Starts to listen for workers.</summary>
    /// <exception cref="ClusterException">The address or the credentials cannot be used.</exception>
    public HostCluster(IPEndPoint listen, ClusterSettings settings)
    {
        (_listen, _settings, _credentials) = (listen, settings, new MemberSystems(settings, listen));
        MemberSystems.RequireFree(listen);
        _listener = new Socket(listen.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        _listener.Bind(listen);
        _listener.Listen();
        settings.Log($"Coordinator {settings.Build} listens {(_credentials.IsSecure ? "with" : "without")} TLS. {Invitation("ID")}");
        _ = AcceptAsync();
    }

    /// <summary>Whether a host may be smaller than its containers.</summary>
    public bool TakesSmallHosts { get; init; }

    /// <summary>The options with which a command repeats this cluster.</summary>
    public IEnumerable<string> Arguments =>
    [
        "--cluster", "--listen", $"{_listen}", .. _settings.Secret is { } secret ? ["--secret", secret] : (string[])[],
        .. _settings.Certificates is { } files
            ? ["--certificate", files.Certificate, "--private-key", files.PrivateKey, "--authority", files.Authority] : (string[])[],
    ];

    private JoinedHost[] Joined
    {
        get
        {
            lock (_gate)
                return [.. _hosts.Values.Where(h => h.Loss is null)];
        }
    }

    /// <summary>Says goodbye to the workers, which end the nodes that they still have.</summary>
    public void Dispose()
    {
        _listener.Dispose();
        // A worker hangs up when it has read the farewell. Hanging up first could discard that.
        Task[] goodbyes = [.. Joined.Select(host => host.TryAsync(new HostMessage.Farewell()))];
        Task.WaitAll(goodbyes, GoodbyeTimeout);
        lock (_gate)
        {
            foreach (JoinedHost host in _hosts.Values)
                host.Dispose();
        }
        _credentials.Dispose();
    }

    /// <summary>Waits for the workers of some hosts.</summary>
    /// <param name="ids">The hosts; null for those that join one soon after the other, and at least one.</param>
    /// <param name="cancellation">Ends the wait.</param>
    /// <exception cref="ClusterException">One did not come in time, has another build, or came twice.</exception>
    internal async Task<IReadOnlyList<JoinedHost>> AwaitAsync(IReadOnlyList<string>? ids, CancellationToken cancellation)
    {
        var waited = Stopwatch.StartNew();
        SortedSet<string> unneeded = new(StringComparer.Ordinal);
        for (TimeSpan remind = Reminder; ; await Task.Delay(Tick, cancellation).ConfigureAwait(false))
        {
            JoinedHost[] joined = Joined;
            string[] missing = [.. ids?.Except(joined.Select(h => h.Id)) ?? (joined.Length == 0 ? ["ID"] : [])];
            lock (_gate)
            {
                if (!_hasBegun && _refused is var (id, why) && ids?.Contains(id) != false)
                    throw new ClusterException($"{why} Nothing was started.");
                if (missing.Length == 0 && _sinceJoin.Elapsed > (ids is null ? Gathering : Settling))
                {
                    _hasBegun = true;
                    return ids is null ? joined : [.. ids.Select(i => Array.Find(joined, h => h.Id == i)!)];
                }
            }
            if (missing.Length == 0)
                continue;
            string lack = ids is null ? "No worker has joined" : $"No worker has joined for {Named(missing)}";
            string invitation = Invitation(missing is [var only] ? only : "ID");
            if (waited.Elapsed > _settings.Wait)
            {
                throw new ClusterException($"{lack} within {NumberFormat.Span(_settings.Wait.TotalSeconds)} (--wait). {invitation}"
                    + (unneeded.Count > 0 ? $" The scenario has no containers on {Named([.. unneeded])}." : "") + _stranger);
            }
            if (waited.Elapsed > remind)
            {
                _settings.Log($"{lack} yet. {invitation}");
                remind += Reminder;
            }
            foreach (JoinedHost other in joined.Where(h => ids?.Contains(h.Id) == false && unneeded.Add(h.Id)))
                _settings.Log($"Host {other.Id} is not needed. Still waiting for {Named(missing)}.");
        }
    }

    private static string Named(string[] hosts) => $"{(hosts.Length == 1 ? "host" : "hosts")} {string.Join(", ", hosts)}";

    private string Invitation(string id) => $"On each host, start `aurigraph-sim worker --join {_listen} --as-host {id}`"
        + (_settings.Certificates is not null ? " with its certificates." : _credentials.IsSecure ? " with the same --secret." : ".");

    private async Task AcceptAsync()
    {
        while (!_listener.SafeHandle.IsClosed)
        {
            try
            {
                _ = GreetAsync(await _listener.AcceptAsync().ConfigureAwait(false));
            }
            catch (Exception problem) when (problem is SocketException or ObjectDisposedException)
            {
                // The listener was closed, or the process has no descriptor left for now. The worker tries again.
                await Task.Delay(Tick).ConfigureAwait(false);
            }
        }
    }

    private async Task GreetAsync(Socket socket)
    {
        string from = $"{(socket.RemoteEndPoint as IPEndPoint)?.Address}";
        using var limit = new CancellationTokenSource(HostHandshake.Timeout);
        bool isAdmitted = false;
        try
        {
            isAdmitted = Interlocked.Increment(ref _handshakes) <= HandshakesMax
                && await AdmitAsync(socket, from, limit.Token).ConfigureAwait(false);
        }
        catch (Exception problem) when (problem is IOException or SocketException or AuthenticationException or OperationCanceledException)
        {
            string note = $" A connection from {from} was refused: it has other credentials, or is no worker with --as-host.";
            if (Interlocked.Exchange(ref _stranger, note) != note)
                _settings.Log(note.TrimStart());
        }
        finally
        {
            Interlocked.Decrement(ref _handshakes);
            if (!isAdmitted)
                socket.Dispose();
        }
    }

    private async Task<bool> AdmitAsync(Socket socket, string from, CancellationToken limit)
    {
        socket.NoDelay = true;
        Stream stream = await HostHandshake.AcceptAsync(socket, _credentials.Security, limit).ConfigureAwait(false);
        string build = await HostHandshake.ReadAsync(stream, limit).ConfigureAwait(false);
        string id = await HostHandshake.ReadAsync(stream, limit).ConfigureAwait(false);
        if (!HostOffer.IsId(id) || build.Any(char.IsControl))
            throw new IOException("It is no worker.");
        // A machine that has restarted leaves a connection that looks open until something is sent.
        if (Array.Find(Joined, h => h.Id == id) is { } earlier)
            await earlier.PingAsync().WaitAsync(limit).ConfigureAwait(false);
        lock (_gate)
        {
            string? refusal = build != _settings.Build
                ? $"The worker for host {id} at {from} is build {build}, and the coordinator is {_settings.Build}. "
                    + "Copy the same build to all machines."
                : _hosts.GetValueOrDefault(id) is { Loss: null } other
                ? $"Two workers are host {id}: one at {other.From} and one at {from}. Give each its own --as-host." : null;
            // It fits into the empty buffer of the socket, and must precede the first frame.
            HostHandshake.WriteAsync(stream, refusal ?? "", limit).GetAwaiter().GetResult();
            _settings.Log(refusal ?? $"Host {id} has joined from {from}.");
            if (refusal is not null)
            {
                _refused = (id, refusal);
                return false;
            }
            _hosts.GetValueOrDefault(id)?.Dispose();
            _hosts[id] = new JoinedHost(id, from, new HostLink(socket, stream), _settings.Log);
            _sinceJoin.Restart();
            return true;
        }
    }
}
