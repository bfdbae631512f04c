using System.ComponentModel;
using System.Net;
using System.Runtime.InteropServices;
using System.Text;
using Aurigraph.Live.Time;
using Aurigraph.Units;
using Microsoft.Win32.SafeHandles;

namespace Aurigraph.Benchmarks.Network;

/// <summary>A wire with a latency, for kernels without netem. It is a TUN device that returns each packet later, with its two addresses
/// swapped. So a connection to <see cref="Far"/> reaches a listener on <see cref="Near"/>, in packets of Ethernet's size. It works until
/// the process ends.</summary>
internal sealed partial class MirrorWire
{
    private const nuint SetInterface = 0x4004_54CA;
    private const short TunWithoutHeader = 0x1001;
    private const int RequestBytes = 40, FlagsAt = 16, PacketBytesMax = 1_500, SourceAt = 12, DestinationAt = 16;

    /// <summary>Creates a wire. Each needs a number of its own, from 0 to 255.</summary>
    public MirrorWire(PrivateNetwork network, int number, Duration latency)
    {
        (Near, Far, Latency) = (IPAddress.Parse($"10.222.{number}.1"), IPAddress.Parse($"10.222.{number}.2"), latency);
        SafeFileHandle device = File.OpenHandle("/dev/net/tun", FileMode.Open, FileAccess.ReadWrite, FileShare.ReadWrite);
        byte[] request = new byte[RequestBytes];
        Encoding.ASCII.GetBytes($"wire{number}", request);
        BitConverter.TryWriteBytes(request.AsSpan(FlagsAt), TunWithoutHeader);
        Check(Control(device, SetInterface, request));
        network.Run("ip", $"address add {Near}/24 dev wire{number}");
        network.Run("ip", $"link set wire{number} txqueuelen 10000 up");
        new Thread(() => Mirror(device)) { IsBackground = true }.Start();
    }

    /// <summary>The address to listen on.</summary>
    public IPAddress Near { get; }

    /// <summary>The address to connect to.</summary>
    public IPAddress Far { get; }

    /// <summary>The one-way latency.</summary>
    public Duration Latency { get; }

    private static int Check(nint result) => result >= 0 ? (int)result : throw new Win32Exception(Marshal.GetLastPInvokeError());

    private void Mirror(SafeFileHandle device)
    {
        while (true)
        {
            byte[] packet = new byte[PacketBytesMax];
            int length = Check(Read(device, packet, packet.Length));
            if (packet[0] >> 4 != 4)
                continue;
            // Checksums are sums, so the swap leaves them right.
            for (int i = 0; i < DestinationAt - SourceAt; i++)
                (packet[SourceAt + i], packet[DestinationAt + i]) = (packet[DestinationAt + i], packet[SourceAt + i]);
            ReturnLater(device, packet, length);
        }
    }

    // Alarms fire on one thread in the order of their times, so packets keep their order. A failed write ends the process.
    private void ReturnLater(SafeFileHandle device, byte[] packet, int length) =>
        Alarms.AtAsync(MonotonicClock.Instance.Now + Latency).GetAwaiter().UnsafeOnCompleted(() => Check(Write(device, packet, length)));

    [LibraryImport("libc", EntryPoint = "ioctl", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int Control(SafeFileHandle device, nuint request, [In, Out] byte[] argument);

    [LibraryImport("libc", EntryPoint = "read", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial nint Read(SafeFileHandle device, [Out] byte[] buffer, nint size);

    [LibraryImport("libc", EntryPoint = "write", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial nint Write(SafeFileHandle device, [In] byte[] buffer, nint size);
}
