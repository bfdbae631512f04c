using System.Net;
using System.Net.Sockets;

namespace Aurigraph.Live.Network.Recovery;

/// <summary>Opens a TCP connection. The kernel repeats an unanswered attempt only after a second, so further attempts start meanwhile, and
/// the first answer counts. The first attempt always stays open, so a long path connects too.</summary>
internal static class Connector
{
    /// <summary>The first attempt, and those of about the last election timeout.</summary>
    private const int OpenAttemptsMax = 5;

    /// <summary>Connects to the first address of a host that accepts.</summary>
    /// <exception cref="SocketException">The name is unknown, or all addresses refuse or have no route.</exception>
    /// <exception cref="OperationCanceledException">It was stopped.</exception>
    public static async Task<Socket> ConnectAsync(EndPoint address, Redial redial, CancellationToken stop)
    {
        IPEndPoint[] places = address is DnsEndPoint named
            ? [.. (await Dns.GetHostAddressesAsync(named.Host, stop).ConfigureAwait(false)).Select(a => new IPEndPoint(a, named.Port))]
            : [(IPEndPoint)address];
        SocketError error = SocketError.HostNotFound;
        foreach (IPEndPoint place in places.Where(p => p.AddressFamily == AddressFamily.InterNetwork || Socket.OSSupportsIPv6))
        {
            Attempt answered = await FirstAnsweredAsync(place, redial, stop).ConfigureAwait(false);
            error = await answered.Outcome.ConfigureAwait(false);
            if (error == SocketError.Success)
                return answered.Socket;
            answered.Socket.Dispose();
        }
        throw new SocketException((int)error);
    }

    private static async Task<Attempt> FirstAnsweredAsync(IPEndPoint place, Redial redial, CancellationToken stop)
    {
        List<Attempt> open = [];
        try
        {
            while (true)
            {
                open.Add(Attempt.Start(place));
                if (!open[^1].IsAnswered)
                    await redial.AwaitAnswerAsync(Task.WhenAny(open.Select(a => a.Outcome)), stop).ConfigureAwait(false);
                stop.ThrowIfCancellationRequested();
                if (open.Find(a => a.IsAnswered) is { } answered)
                {
                    open.Remove(answered);
                    return answered;
                }
                if (open.Count == OpenAttemptsMax)
                {
                    open[1].Socket.Dispose();
                    open.RemoveAt(1);
                }
            }
        }
        finally
        {
            open.ForEach(a => a.Socket.Dispose());
        }
    }

    /// <summary>One socket that connects. A failure is a value, because most attempts in a partition fail.</summary>
    private sealed record Attempt(Socket Socket, Task<SocketError> Outcome)
    {
        /// <summary>Asks the kernel too: a busy process learns of the answer late, and must not add attempts meanwhile.</summary>
        public bool IsAnswered => Outcome.IsCompleted || Socket.Poll(0, SelectMode.SelectWrite);

        public static Attempt Start(IPEndPoint place)
        {
            var socket = new Socket(place.AddressFamily, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
            var outcome = new TaskCompletionSource<SocketError>(TaskCreationOptions.RunContinuationsAsynchronously);
            var request = new SocketAsyncEventArgs { RemoteEndPoint = place };
            request.Completed += (_, _) => End();
            if (!socket.ConnectAsync(request))
                End();
            return new Attempt(socket, outcome.Task);

            void End()
            {
                outcome.SetResult(request.SocketError);
                request.Dispose();
            }
        }
    }
}
