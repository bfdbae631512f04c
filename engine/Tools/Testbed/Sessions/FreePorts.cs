using System.Net;
using System.Net.Sockets;

namespace Aurigraph.Testbed.Sessions;

/// <summary>
/// Finds free ports for the nodes of a run. Nodes bind them seconds later, so each block of ports has a guard: a port that listens until
/// this process ends. Only the process that holds the guard touches the ports of a block, even to see whether they are free. So
/// parallel runs never disturb each other. Another program may still take a port; the node then reports it.
/// </summary>
public static class FreePorts
{
    private const int First = 20_000;
    private const int Last = 32_000; // Below the range for outgoing connections.
    private const int BlockSize = 16;
    private const int FirstGuard = First - ((Last - First) / BlockSize);

    private static readonly Lock Gate = new();

    private static readonly List<Socket> Guards = [];

    private static int _block;

    /// <summary>Reserves consecutive free ports on the loopback address until this process ends. Returns the first, or null if there are
    /// not enough.</summary>
    public static int? Find(int count)
    {
        int blocks = (count + BlockSize - 1) / BlockSize;
        lock (Gate)
        {
            for (; (_block + blocks) * BlockSize <= Last - First; _block++)
            {
                int port = First + (_block * BlockSize);
                if (!TakeGuards(_block, blocks) || !Enumerable.Range(port, count).All(IsFree))
                    continue;
                _block += blocks;
                return port;
            }
            return null;
        }
    }

    private static bool TakeGuards(int block, int count)
    {
        List<Socket> taken = [];
        foreach (int guard in Enumerable.Range(FirstGuard + block, count))
        {
            if (Open(guard, listens: true) is { } socket)
            {
                taken.Add(socket);
                continue;
            }
            taken.ForEach(s => s.Dispose());
            return false;
        }
        Guards.AddRange(taken);
        return true;
    }

    /// <summary>Only binds the port. A child process that starts just now holds a copy of each socket for a moment, and a copy that listens
    /// would keep the port from its user.</summary>
    private static bool IsFree(int port)
    {
        using Socket? socket = Open(port, listens: false);
        return socket is not null;
    }

    /// <summary>Returns null if the port is taken. Several sockets can bind the same port, but only while none of them listens.</summary>
    private static Socket? Open(int port, bool listens)
    {
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        try
        {
            socket.Bind(new IPEndPoint(IPAddress.Loopback, port));
            if (listens)
                socket.Listen(1);
            return socket;
        }
        catch (SocketException)
        {
            socket.Dispose();
            return null;
        }
    }
}
