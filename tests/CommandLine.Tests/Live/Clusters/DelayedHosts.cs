using System.Collections.Concurrent;
using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using System.Runtime.InteropServices;
using System.Text;
using Microsoft.Win32.SafeHandles;

namespace Aurigraph.CommandLine.Tests.Live.Clusters;

/// <summary>Network namespaces 1 to 4, whose only way out is a TUN device each. This process carries their packets to each other after a
/// delay, because not every kernel has netem.</summary>
[SuppressMessage("Interoperability", "SYSLIB1054", Justification = "Generated calls would need unsafe code in the tests.")]
internal sealed class DelayedHosts : IDisposable
{
    /// <summary>The namespace for the coordinator.</summary>
    public const int Coordinator = 4;

    private const int PacketMax = 16_000;

    private readonly string _name = $"aurigraph-test-{Guid.NewGuid():N}";
    private readonly BlockingCollection<(long Sent, byte[] Packet)> _underWay = new(10_000);
    private readonly List<SafeFileHandle> _wires = [];
    private readonly List<Thread> _threads = [];
    private readonly TimeSpan _delay;
    private int _made;
    private volatile bool _isOver;

    /// <summary>Why such hosts cannot be made here; null if they can.</summary>
    public static string? Obstacle
    {
        get
        {
            try
            {
                using var hosts = new DelayedHosts(TimeSpan.Zero);
                hosts.Cut(1);
                return null;
            }
            catch (IOException problem)
            {
                return $"Such hosts need Linux 5.6, root, TUN, util-linux, iproute2 and nftables: {problem.Message}";
            }
        }
    }

    /// <summary>Creates the hosts.</summary>
    /// <exception cref="IOException">A program is missing, or this user or kernel cannot do it.</exception>
    public DelayedHosts(TimeSpan delay)
    {
        _delay = delay;
        try
        {
            for (int host = 1; host <= Coordinator; host++)
                Add(host);
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            Dispose();
            throw new IOException(problem.Message, problem);
        }
        _threads.AddRange([.. _wires.Select(wire => new Thread(() => Collect(wire))), new Thread(Deliver)]);
        _threads.ForEach(thread => thread.Start());
    }

    /// <summary>The address of a host.</summary>
    public static string AddressOf(int host) => $"10.223.0.{host}";

    /// <summary>The words before a command that run it on a host, with a monotonic clock that is ahead. Unlike <c>ip netns exec</c>, they
    /// leave the control groups visible.</summary>
    public string[] Launcher(int host, int secondsAhead = 0) =>
        ["nsenter", $"--net=/run/netns/{NameOf(host)}", "unshare", "--time", $"--monotonic={secondsAhead}"];

    /// <summary>Makes the kernel of a host drop every packet from and to the others.</summary>
    public void Cut(int host) => TwoHosts.Run([.. Launcher(host), "nft", "table inet cut { "
        + "chain in { type filter hook input priority 0; iifname \"wire\" drop; }; "
        + "chain out { type filter hook postrouting priority 0; oifname \"wire\" drop; }; }"]);

    /// <summary>Ends the cut.</summary>
    public void Heal(int host) => TwoHosts.Run([.. Launcher(host), "nft", "flush ruleset"]);

    /// <summary>The processes on a host. All are those of this test.</summary>
    public string[] ProcessesOn(int host) =>
        TwoHosts.Run("ip", "netns", "pids", NameOf(host)).Split('\n', StringSplitOptions.RemoveEmptyEntries);

    public void Dispose()
    {
        _isOver = true;
        _threads.ForEach(thread => thread.Join());
        _wires.ForEach(wire => wire.Dispose());
        _underWay.Dispose();
        for (int host = 1; host <= _made; host++)
            TwoHosts.Run("ip", "netns", "delete", NameOf(host));
    }

    private string NameOf(int host) => $"{_name}-{host}";

    private void Add(int host)
    {
        TwoHosts.Run("ip", "netns", "add", NameOf(host));
        _made = host;
        using SafeFileHandle space = File.OpenHandle($"/run/netns/{NameOf(host)}");
        // A device belongs to the namespace of the thread that opens it, so a thread enters it and ends there.
        Task<SafeFileHandle> opening =
            Task.Factory.StartNew(() => OpenWire(space), CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        _wires.Add(opening.GetAwaiter().GetResult());
        TwoHosts.Run("ip", "-n", NameOf(host), "address", "add", $"{AddressOf(host)}/24", "dev", "wire");
        TwoHosts.Run("ip", "-n", NameOf(host), "link", "set", "lo", "up");
        TwoHosts.Run("ip", "-n", NameOf(host), "link", "set", "wire", "mtu", $"{PacketMax}", "up");
    }

    private static SafeFileHandle OpenWire(SafeFileHandle space)
    {
        const int NewNetwork = 0x4000_0000;
        const nuint SetInterface = 0x4004_54CA;
        const short PlainIpPackets = 0x1001;
        Check(EnterNamespace(space, NewNetwork));
        SafeFileHandle wire = File.OpenHandle("/dev/net/tun", FileMode.Open, FileAccess.ReadWrite, FileShare.ReadWrite);
        byte[] request = new byte[40];
        Encoding.ASCII.GetBytes("wire").CopyTo(request, 0);
        BitConverter.GetBytes(PlainIpPackets).CopyTo(request, 16);
        Check(Control(wire, SetInterface, request));
        return wire;
    }

    private static void Check(int result)
    {
        if (result < 0)
            throw new IOException(Marshal.GetLastPInvokeErrorMessage());
    }

    private void Collect(SafeFileHandle wire)
    {
        byte[] packet = new byte[PacketMax];
        int[] readable = [(int)wire.DangerousGetHandle(), 1];
        while (!_isOver)
        {
            // A full queue drops the packet, as that of a switch does.
            if (Poll(readable, 1, 100) > 0 && (int)Read(wire, packet, PacketMax) is >= 20 and var length && packet[0] >> 4 == 4)
                _underWay.TryAdd((Stopwatch.GetTimestamp(), packet[..length]));
        }
    }

    private void Deliver()
    {
        const int LastByteOfDestination = 19;
        while (!_isOver)
        {
            if (!_underWay.TryTake(out (long Sent, byte[] Packet) next, 100))
                continue;
            while (_delay - Stopwatch.GetElapsedTime(next.Sent) is { TotalMicroseconds: > 50 } left)
                _ = Hold((uint)left.TotalMicroseconds - 50);
            if (next.Packet[LastByteOfDestination] is >= 1 and <= Coordinator and var host)
                _ = Write(_wires[host - 1], next.Packet, (nuint)next.Packet.Length);
        }
    }

    [DllImport("libc", EntryPoint = "setns", SetLastError = true)]
    private static extern int EnterNamespace(SafeFileHandle space, int kind);

    [DllImport("libc", EntryPoint = "ioctl", SetLastError = true)]
    private static extern int Control(SafeFileHandle device, nuint request, byte[] argument);

    [DllImport("libc", EntryPoint = "poll")]
    private static extern int Poll(int[] descriptorAndEvents, nuint count, int milliseconds);

    [DllImport("libc", EntryPoint = "read")]
    private static extern nint Read(SafeFileHandle device, byte[] bytes, nuint count);

    [DllImport("libc", EntryPoint = "write")]
    private static extern nint Write(SafeFileHandle device, byte[] bytes, nuint count);

    [DllImport("libc", EntryPoint = "usleep")]
    private static extern int Hold(uint microseconds);
}
