using System.Net;
using System.Net.Sockets;
using Aurigraph.Live.Network.Agreement;
using Aurigraph.Live.Network.Recovery;
using Aurigraph.Node.Agreement;
using Aurigraph.Node.Ports;

namespace Aurigraph.Live.Network;

/// <summary>Opens outgoing connections.</summary>
internal static class Dialer
{
    /// <summary>Connects, sends the greeting, and waits for an answer from a node that knows the secret of the cluster.</summary>
    /// <param name="address">Address of the other side.</param>
    /// <param name="greeting">Says who this is, and which node is expected.</param>
    /// <param name="secret">The secret of the cluster.</param>
    /// <param name="security">Certificates for TLS; null for an unencrypted connection.</param>
    /// <param name="timeout">Time limit for the whole attempt.</param>
    /// <param name="electionTimeout">The shortest election timeout. How long the connection may stall follows from it.</param>
    /// <param name="redial">When to send another first packet while none is answered.</param>
    /// <param name="time">Clock for the timeout.</param>
    /// <param name="stop">Cancels the attempt.</param>
    /// <exception cref="ConnectionException">The connection could not be made.</exception>
    public static async Task<(ITransport Transport, GreetingAnswer Answer)> ConnectAsync(
        EndPoint address, Greeting greeting, ClusterSecret secret, NetworkSecurity? security, TimeSpan timeout, TimeSpan electionTimeout,
        Redial redial, TimeProvider time, CancellationToken stop)
    {
        try
        {
            return await OpenAsync(address, greeting, secret, security, timeout, electionTimeout, redial, time, stop).ConfigureAwait(false);
        }
        catch (ConnectionException refused) when (security is { IsOptional: true }
            && (refused.Kind == RefusalKind.Tls || refused.InnerException is IOException))
        {
            // A node without certificates closes a connection that begins with TLS.
            return await OpenAsync(address, greeting, secret, null, timeout, electionTimeout, redial, time, stop).ConfigureAwait(false);
        }
    }

    private static async Task<(ITransport Transport, GreetingAnswer Answer)> OpenAsync(
        EndPoint address, Greeting greeting, ClusterSecret secret, NetworkSecurity? security, TimeSpan timeout, TimeSpan electionTimeout,
        Redial redial, TimeProvider time, CancellationToken stop)
    {
        Socket? socket = null;
        using var expiry = new CancellationTokenSource(timeout, time);
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(expiry.Token, stop);
        bool isMade = false;
        try
        {
            socket = await Connector.ConnectAsync(address, redial, ending.Token).ConfigureAwait(false);
            using CancellationTokenRegistration closing = ending.Token.Register(static s => ((Socket)s!).Dispose(), socket);
            if (greeting.Kind == ConnectionKind.Peer)
                LanePriority.Set(socket, (TrafficClass)greeting.Lane);
            ITransport transport = security is null
                ? new SocketTransport(socket)
                : new StreamTransport(await security
                    .AsClientAsync(new NetworkStream(socket, ownsSocket: true), greeting.Receiver, ending.Token).ConfigureAwait(false));
            GreetingAnswer answer = await GreetAsync(transport, address, greeting, secret).ConfigureAwait(false);
            transport = StallGuard.Over(socket, transport, electionTimeout, time);
            isMade = closing.Unregister();
            if (isMade)
                return (transport, answer);
            throw new OperationCanceledException(ending.Token);
        }
        catch (Exception failure) when (failure is OperationCanceledException or SocketException or IOException or ObjectDisposedException)
        {
            stop.ThrowIfCancellationRequested();
            string who = Name(address, greeting);
            throw expiry.IsCancellationRequested
                ? new ConnectionException(
                    RefusalKind.Silence,
                    $"{who} did not answer within {timeout.TotalSeconds:0.###} s; expected a node that listens there",
                    failure)
                : new ConnectionException(RefusalKind.None, $"{who} cannot be reached: {failure.Message}", failure);
        }
        finally
        {
            if (!isMade)
                socket?.Dispose();
        }
    }

    private static async Task<GreetingAnswer> GreetAsync(ITransport transport, EndPoint address, Greeting greeting, ClusterSecret secret)
    {
        byte[] sent = Handshake.Write(greeting);
        await Handshake.SendAsync(transport, sent).ConfigureAwait(false);
        sent = Handshake.ContentOf(sent);
        byte[] challenge = await Handshake.ReceiveAsync(transport).ConfigureAwait(false);
        byte[] proof = secret.Prove(ProvingSide.Dialling, sent, challenge);
        await Handshake.SendAsync(transport, Handshake.WriteProof(proof)).ConfigureAwait(false);
        byte[] received = await Handshake.ReceiveAsync(transport).ConfigureAwait(false);
        GreetingAnswer answer = Handshake.ReadAnswer(received);
        if (answer.Outcome != RefusalKind.None)
        {
            throw new ConnectionException(answer.Outcome, TextOf(address, greeting, answer) + Handshake.ReleaseNote(answer.Release))
            {
                Terms = answer.Digest,
            };
        }
        proof = await Handshake.ReceiveAsync(transport).ConfigureAwait(false);
        return secret.IsProven(proof, ProvingSide.Listening, sent, challenge, received)
            ? answer
            : throw new ConnectionException(RefusalKind.Secret, $"{Name(address, greeting)} does not know the secret of this cluster: "
                + "correct the address, or give both sides the same `live.secret`");
    }

    private static string Name(EndPoint address, in Greeting greeting) =>
        greeting.Receiver.IsNone ? TextOf(address) : $"{greeting.Receiver} at {TextOf(address)}";

    private static string TextOf(EndPoint address) => address is DnsEndPoint named ? $"{named.Host}:{named.Port}" : address.ToString()!;

    /// <summary>Describes a refusal: what differs, and what to do.</summary>
    private static string TextOf(EndPoint address, in Greeting greeting, in GreetingAnswer answer)
    {
        string who = Name(address, greeting);
        return answer.Outcome switch
        {
            RefusalKind.Secret => $"{who} has another secret of the cluster, or this side has none: give both the same `live.secret`",
            RefusalKind.UnknownNode => $"{who} does not know {greeting.Sender}: restart it with a file that has this node, "
                + "or stop this node if it was removed from the network",
            RefusalKind.Version => $"{who} {greeting.Versions.Against(answer.Versions)}",
            RefusalKind.Cluster =>
                $"{who} belongs to another cluster ('{greeting.Cluster}' here, '{answer.Cluster}' there): "
                + "correct the address or the name of the cluster",
            RefusalKind.Scenario =>
                $"{who} {NetworkTerms.Difference(greeting.Digest, answer.Digest, greeting.Application, answer.Application)}",
            RefusalKind.WrongNode => $"{who} is {answer.Node}: correct the address of {greeting.Receiver}",
            RefusalKind.Certificate => $"{who} does not accept this side's certificate: {answer.Text}",
            RefusalKind.TooMany => $"{who} has no room for more connections: close some, or raise its limit",
            RefusalKind.NoClients => $"{who} accepts no clients: connect to a node that does",
            _ => $"{who} refuses the connection ({answer.Outcome}): {answer.Text}",
        };
    }
}
