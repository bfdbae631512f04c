using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using Aurigraph.Live.Network.Agreement;
using Aurigraph.Live.Network.Recovery;
using Aurigraph.Live.Network.Shaping;
using Aurigraph.Node.Agreement;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Live.Network;

/// <summary>Accepts connections, performs the handshake and runs them. Closes connections that do not identify themselves in time, send
/// invalid data or do not belong to this cluster.</summary>
internal sealed class ConnectionListener(SocketNetwork network, SocketNetworkOptions options, IClientArrivals? clients) : IAsyncDisposable
{
    private const int Backlog = 512;
    private static readonly TimeSpan AcceptPause = TimeSpan.FromMilliseconds(50);
    private readonly UnidentifiedConnections _unknown = new(options.UnidentifiedConnectionsMax, DescriptorReserve.OfProcess);
    private readonly RefusalTally _refusals = new(network.Log);
    private readonly Socket _socket = new(options.Listen.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
    private readonly IncomingConnections _known = new(options.IdentifiedConnectionsMax);

    /// <summary>The address it listens on.</summary>
    public IPEndPoint EndPoint { get; private set; } = options.Listen;

    public IReadOnlyDictionary<RefusalKind, long> Refusals => _refusals.Counts;

    public int UnknownCount => _unknown.Count;

    public int KnownCount => _known.Count;

    /// <summary>Starts to listen.</summary>
    /// <exception cref="ListenException">The address cannot be used.</exception>
    public void Listen()
    {
        try
        {
            _socket.Bind(options.Listen);
            _socket.Listen(Backlog);
        }
        catch (SocketException failure)
        {
            _socket.Dispose();
            throw new ListenException(options.Listen, failure);
        }
        EndPoint = (IPEndPoint)_socket.LocalEndPoint!;
    }

    /// <summary>Stops listening and closes all accepted connections.</summary>
    public async ValueTask DisposeAsync()
    {
        _socket.Dispose();
        _unknown.Close();
        await _known.CloseAsync().ConfigureAwait(false);
    }

    /// <summary>Accepts connections until it is closed.</summary>
    public async Task AcceptAsync(CancellationToken stop)
    {
        while (!stop.IsCancellationRequested)
        {
            Socket socket;
            try
            {
                socket = await _socket.AcceptAsync(stop).ConfigureAwait(false);
            }
            catch (SocketException failure) when (!stop.IsCancellationRequested)
            {
                // The connection was aborted before it was accepted, or no file descriptors are left for now.
                _refusals.Add(null, RefusalKind.Silence, failure.Message);
                await Task.Delay(AcceptPause, options.Time, stop).ConfigureAwait(false);
                continue;
            }
            catch (ObjectDisposedException)
            {
                return;
            }
            _ = network.WatchAsync(_ => ReceiveAsync(socket, stop), "An incoming connection");
        }
    }

    private async Task ReceiveAsync(Socket socket, CancellationToken stop)
    {
        EndPoint? remote = null;
        // TLS reads the socket itself, on the thread pool.
        using ITransport plain = options is { Security: null, Loop: { Sockets: not null } loop }
            ? new LoopTransport(socket, loop)
            : new SocketTransport(socket);
        LinkedListNode<IDisposable> place = _unknown.Add(socket, plain);
        bool isUnknown = true;
        using var expiry = new CancellationTokenSource(options.HandshakeTimeout, options.Time);
        using CancellationTokenRegistration closing = expiry.Token.Register(static s => ((ITransport)s!).Dispose(), plain);
        try
        {
            remote = socket.RemoteEndPoint;
            socket.NoDelay = true;
            (ITransport transport, Greeting greeting) = await GreetAsync(socket, plain, expiry.Token).ConfigureAwait(false);
            transport = StallGuard.Over(socket, transport, options.ElectionTimeout, options.Time);
            isUnknown = false;
            if (!_unknown.Remove(place))
                throw new ConnectionException(RefusalKind.Evicted, "it had not identified itself when too many others arrived");
            if (!closing.Unregister())
                throw new OperationCanceledException(expiry.Token);
            (plain as LoopTransport)?.ContinueOnLoop();
            await HandOnAsync(transport, greeting, remote).ConfigureAwait(false);
        }
        catch (ConnectionException refused)
        {
            if (refused.Kind != RefusalKind.Inquiry)
                _refusals.Add(remote, refused.Kind, refused.Message);
        }
        catch (Exception ending) when (ending is SocketException or IOException or ObjectDisposedException or OperationCanceledException)
        {
            if (isUnknown && !_unknown.Remove(place))
                _refusals.Add(remote, RefusalKind.Evicted,
                    $"it had not identified itself when {options.UnidentifiedConnectionsMax} others had arrived after it");
            else if (!stop.IsCancellationRequested)
                _refusals.Add(remote, RefusalKind.Silence, expiry.IsCancellationRequested
                    ? $"it did not identify itself within {options.HandshakeTimeout.TotalSeconds:0.###} s"
                    : ending.Message);
            isUnknown = false;
        }
        finally
        {
            if (isUnknown)
                _unknown.Remove(place);
        }
    }

    /// <summary>Reads the greeting and answers it. Before the other side has proven that it knows the secret of the cluster, it learns
    /// nothing but the version.</summary>
    private async Task<(ITransport Transport, Greeting Greeting)> GreetAsync(Socket socket, ITransport transport, CancellationToken stop)
    {
        X509Certificate2? certificate = null;
        if (options.Security is { } security && (!security.IsOptional || await BeginsTlsAsync(socket, stop).ConfigureAwait(false)))
        {
            (SslStream stream, certificate) = await security
                .AsServerAsync(new NetworkStream(socket, ownsSocket: true), stop).ConfigureAwait(false);
            transport = new StreamTransport(stream);
        }
        byte[] received = await Handshake.ReceiveAsync(transport).ConfigureAwait(false);
        Greeting greeting = Handshake.ReadGreeting(received);
        byte[] challenge = Handshake.WriteChallenge();
        await Handshake.SendAsync(transport, challenge).ConfigureAwait(false);
        challenge = Handshake.ContentOf(challenge);
        byte[] shown = await Handshake.ReceiveAsync(transport).ConfigureAwait(false);
        (RefusalKind outcome, string text) = options.Secret.IsProven(shown, ProvingSide.Dialling, received, challenge)
            ? Judge(greeting, certificate)
            : (RefusalKind.Secret, "it does not prove that it knows the secret of the cluster; expected the same `live.secret`");
        certificate?.Dispose();
        byte[] answer = Handshake.Write(AnswerOf(outcome, text, VersionsFor(greeting)));
        await Handshake.SendAsync(transport, answer).ConfigureAwait(false);
        if (outcome == RefusalKind.None)
        {
            byte[] proof = options.Secret.Prove(ProvingSide.Listening, received, challenge, Handshake.ContentOf(answer));
            await Handshake.SendAsync(transport, Handshake.WriteProof(proof)).ConfigureAwait(false);
            return (transport, greeting);
        }
        await DrainAsync(transport, socket).ConfigureAwait(false);
        throw new ConnectionException(outcome, text + Handshake.ReleaseNote(greeting.Release));
    }

    private static async Task<bool> BeginsTlsAsync(Socket socket, CancellationToken stop)
    {
        byte[] first = new byte[1];
        return await socket.ReceiveAsync(first, SocketFlags.Peek, stop).ConfigureAwait(false) > 0
            && first[0] == NetworkSecurity.HandshakeRecord;
    }

    private GreetingAnswer AnswerOf(RefusalKind outcome, string text, VersionRange versions) => outcome == RefusalKind.Secret
        ? new GreetingAnswer(
            Handshake.Version, outcome, NodeId.None, 0, 1, new byte[SocketNetworkOptions.DigestSize], "", "") { Release = "" }
        : new GreetingAnswer(
            (ushort)versions.Newest, outcome, options.Self, options.Incarnation, options.Window.Bytes,
            options.ScenarioDigest, options.Cluster, text)
        {
            Application = options.Application,
            Oldest = (ushort)versions.Oldest,
            Runtime = ProgramRelease.Runtime,
        };

    /// <summary>Clients read neither log nor state, so what the network has promised does not bind them.</summary>
    private VersionRange VersionsFor(in Greeting greeting) => greeting.Kind == ConnectionKind.Client
        ? options.Versions with { Oldest = VersionRange.OfRelease.Oldest }
        : options.Versions;

    /// <summary>Stops sending and waits until the other side closes. Closing while data of the other side is unread would reset the
    /// connection, and the answer could be lost.</summary>
    private static async Task DrainAsync(ITransport transport, Socket socket)
    {
        socket.Shutdown(SocketShutdown.Send);
        byte[] ignored = new byte[256];
        while (await transport.ReceiveAsync(ignored).ConfigureAwait(false) > 0)
        {
        }
    }

    private (RefusalKind Outcome, string Text) Judge(in Greeting greeting, X509Certificate2? certificate)
    {
        if (greeting.Kind is not (ConnectionKind.Peer or ConnectionKind.Client) || greeting.Lane > (byte)TrafficClass.Bulk)
            return (RefusalKind.Garbage,
                $"it has kind {(byte)greeting.Kind} and lane {greeting.Lane}; expected a lane of a peer, or a client");
        string who = greeting.Kind == ConnectionKind.Client ? "a client" : greeting.Sender.ToString();
        if (options.Security is { } security && (certificate is not null || !security.IsOptional)
            && security.ErrorOf(certificate, greeting.Kind == ConnectionKind.Client ? NodeId.None : greeting.Sender) is { } error)
            return (RefusalKind.Certificate, $"the certificate of {who} is not accepted: {error}");
        if (greeting.Cluster != options.Cluster)
            return (RefusalKind.Cluster, $"{who} belongs to cluster '{greeting.Cluster}'; expected '{options.Cluster}'");
        bool hasOwnTerms = greeting.Digest.Span.SequenceEqual(options.ScenarioDigest.Span);
        if (!hasOwnTerms && greeting.Kind == ConnectionKind.Client && !greeting.Digest.Span.ContainsAnyExcept((byte)0))
            return (RefusalKind.Inquiry, "");
        if (VersionsFor(greeting) is var versions && versions.SharedWith(greeting.Versions) is null)
            return (RefusalKind.Version, $"{who} {versions.Against(greeting.Versions)}");
        if (!hasOwnTerms)
            return (RefusalKind.Scenario,
                $"{who} {NetworkTerms.Difference(options.ScenarioDigest, greeting.Digest, options.Application, greeting.Application)}");
        if (greeting.Receiver != options.Self && !(greeting.Kind == ConnectionKind.Client && greeting.Receiver.IsNone))
            return (RefusalKind.WrongNode, $"{who} expects {greeting.Receiver} here; this is {options.Self}");
        if (greeting.Kind == ConnectionKind.Client)
            return clients is null ? (RefusalKind.NoClients, "this node accepts no clients") : Room(who);
        if (greeting.Sender.IsNone || greeting.Sender == options.Self)
            return (RefusalKind.Garbage, $"a peer identifies itself as {who}; expected another node");
        return network.IsKnown(greeting.Sender)
            ? Room(who)
            : (RefusalKind.UnknownNode, $"the network has no {who}; expected one of its nodes");
    }

    private (RefusalKind Outcome, string Text) Room(string who) => _known.Count < options.IdentifiedConnectionsMax
        ? (RefusalKind.None, "")
        : (RefusalKind.TooMany, $"there is no room for {who}: this node already has {options.IdentifiedConnectionsMax} connections");

    private async Task HandOnAsync(ITransport transport, Greeting greeting, EndPoint? remote)
    {
        Exception? why;
        long window = Math.Min(options.Window.Bytes, greeting.Window);
        if (greeting.Kind == ConnectionKind.Client)
        {
            // A client whose answers do not fit is disconnected, so a small buffer for peers must not apply to it.
            long answers = Math.Max(options.PeerBuffer.Bytes, options.MaxClientFrame.Bytes);
            var limits = new LaneLimits(options.Chunk.Bytes, window, answers, (int)options.MaxClientFrame.Bytes);
            using var client = new ClientConnection(
                ShapedTransport.Delayed(transport, options.ClientLatency), options.Self, remote, limits, clients!, options.Bodies);
            clients!.Opened(client);
            why = await _known.RunAsync(client, null, client.RunAsync).ConfigureAwait(false);
        }
        else
        {
            var trafficClass = (TrafficClass)greeting.Lane;
            options.Agreement?.Greeted(greeting.Sender, greeting.Incarnation);
            using FramedConnection connection = network.Incoming(transport, greeting.Sender, trafficClass, window);
            network.Reached(greeting.Sender);
            why = await _known.RunAsync(connection, (greeting.Sender, trafficClass), connection.RunAsync).ConfigureAwait(false);
            // The peer may wait for credit on a lane that no longer exists here. A new connection makes it check its lanes.
            if (StallGuard.IsSilence(why))
                network.Break(greeting.Sender, TrafficClass.Control);
        }
        if (why is ConnectionException fault)
            throw fault;
    }
}
