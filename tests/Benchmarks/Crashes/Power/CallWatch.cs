using System.Globalization;
using System.Runtime.InteropServices;
using System.Text;
using Microsoft.Win32.SafeHandles;

namespace Aurigraph.Benchmarks.Crashes.Power;

/// <summary>Sees each call by which a program changes files before the kernel carries it out, and can hold it or let it fail. It uses the
/// notifications of seccomp (seccomp_unotify(2)), so the program is unchanged and its native libraries are covered, too.
/// <para>From the call that a trap has caught, all calls on data folders wait. The disks then stay as they were before that call, while the
/// nodes still answer their clients.</para></summary>
/// <param name="data">The folder that has a subfolder for each node.</param>
internal sealed class CallWatch(string data)
{
    private const long Seccomp = 317, SetFilter = 1, WithListener = 8, WithoutMitigation = 4;
    private const nuint Receive = 0xC050_2100, Send = 0xC018_2101;
    private const long Continue = 1L << 32;
    private const int Readable = 1, HungUp = 0x10, PathBytesMax = 4096;

    /// <summary>By their number on x64. A call names its file by a descriptor in its first argument, or by the path in one.</summary>
    private static readonly Dictionary<int, (CallKind Kind, int? PathArgument)> Watched = new()
    {
        [1] = (CallKind.Write, null), // write
        [18] = (CallKind.Write, null), // pwrite64
        [20] = (CallKind.Write, null), // writev
        [296] = (CallKind.Write, null), // pwritev
        [328] = (CallKind.Write, null), // pwritev2
        [77] = (CallKind.Write, null), // ftruncate
        [285] = (CallKind.Write, null), // fallocate
        [74] = (CallKind.Sync, null), // fsync
        [75] = (CallKind.Sync, null), // fdatasync
        [306] = (CallKind.Sync, null), // syncfs
        [82] = (CallKind.Rename, 0), // rename
        [264] = (CallKind.Rename, 1), // renameat
        [316] = (CallKind.Rename, 1), // renameat2
        [87] = (CallKind.Delete, 0), // unlink
        [263] = (CallKind.Delete, 1), // unlinkat
    };

    private readonly Lock _gate = new();
    private readonly List<long> _held = [];
    private SafeFileHandle? _listener;
    private CallTrap? _trap;
    private volatile DiskCall? _caught;

    /// <summary>The call that the trap has caught and that waits; null if there is none.</summary>
    public DiskCall? Caught => _caught;

    /// <summary>Starts the program to watch. Call it once.</summary>
    /// <exception cref="IOException">The kernel has no such notifications.</exception>
    public T Start<T>(Func<T> start)
    {
        // A filter stays with its thread for good, and passes to all that this thread starts. So that thread does nothing else.
        var listener = new TaskCompletionSource<SafeFileHandle?>();
        new Thread(() => Serve(listener.Task.Result)) { IsBackground = true }.Start();
        return OwnThread.Run(() =>
        {
            try
            {
                _listener = Filter();
            }
            finally
            {
                listener.SetResult(_listener);
            }
            return start();
        });
    }

    /// <summary>Sets the trap for the calls from now on.</summary>
    public void Set(CallTrap? trap)
    {
        lock (_gate)
            _trap = trap;
    }

    /// <summary>Removes the trap, and lets the calls that wait go on.</summary>
    /// <param name="error">The error number with which the caught call fails instead; 0 for none.</param>
    public void Release(int error = 0)
    {
        lock (_gate)
        {
            for (int i = 0; i < _held.Count; i++)
                Answer(_held[i], i == 0 ? error : 0);
            _held.Clear();
            (_trap, _caught) = (null, null);
        }
    }

    private static SafeFileHandle Filter()
    {
        const long LoadNumber = 0x20, JumpIfEqual = 0x15, Return = 0x06, Allow = 0x7FFF_0000, Notify = 0x7FC0_0000;
        long[] steps = GC.AllocateArray<long>(Watched.Count + 3, pinned: true);
        steps[0] = LoadNumber;
        foreach ((int i, int number) in Watched.Keys.Index())
            steps[i + 1] = JumpIfEqual | ((long)(Watched.Count - i) << 16) | ((long)number << 32);
        steps[^2] = Return | (Allow << 32);
        steps[^1] = Return | (Notify << 32);
        long address = Marshal.UnsafeAddrOfPinnedArrayElement(steps, 0);
        int listener = LinuxCalls.Call(Seccomp, SetFilter, WithListener | WithoutMitigation, [steps.Length, address]);
        LinuxCalls.Require(listener, "watch system calls with seccomp");
        GC.KeepAlive(steps);
        return new SafeFileHandle(listener, ownsHandle: true);
    }

    /// <summary>The file of a call; null if the caller has ended or closed it.</summary>
    private static string? PathOf(int thread, int? pathArgument, ReadOnlySpan<long> arguments)
    {
        try
        {
            if (pathArgument is not { } index)
                return new FileInfo(string.Create(CultureInfo.InvariantCulture, $"/proc/{thread}/fd/{(int)arguments[0]}")).LinkTarget;
            using SafeFileHandle memory = LinuxCalls.OpenToRead(string.Create(CultureInfo.InvariantCulture, $"/proc/{thread}/mem"));
            byte[] text = new byte[PathBytesMax + 1];
            RandomAccess.Read(memory, text.AsSpan(0, PathBytesMax), arguments[index]);
            return Encoding.UTF8.GetString(text, 0, Array.IndexOf(text, (byte)0));
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    /// <summary>Takes notifications until no thread has the filter.</summary>
    private void Serve(SafeFileHandle? listener)
    {
        if (listener is null)
            return;
        int events = 0;
        while ((events & HungUp) == 0)
        {
            int[] request = [(int)listener.DangerousGetHandle(), Readable];
            events = LinuxCalls.Poll(request, 1, timeoutMs: -1) > 0 ? request[1] >> 16 : 0;
            long[] notice = new long[10];
            if ((events & Readable) != 0 && LinuxCalls.Control(listener, Receive, notice) == 0)
                Decide(id: notice[0], thread: (int)notice[1], number: (int)notice[2], notice.AsSpan(4));
        }
        lock (_gate)
        {
            _held.Clear();
            listener.Dispose();
        }
    }

    private void Decide(long id, int thread, int number, ReadOnlySpan<long> arguments)
    {
        (CallKind kind, int? pathArgument) = Watched[number];
        lock (_gate)
        {
            if (_trap is not null && PathOf(thread, pathArgument, arguments) is { } path && DiskCall.Of(kind, path, data) is { } call
                && (_caught is not null || _trap.Catches(call)))
            {
                _held.Add(id);
                _caught ??= call;
            }
            else
            {
                Answer(id, error: 0);
            }
        }
    }

    /// <summary>The answer fails only if the caller has been killed or interrupted. An interrupted call is made again.</summary>
    private void Answer(long id, int error) => _ = LinuxCalls.Control(_listener!, Send, [id, 0, error == 0 ? Continue : (uint)-error]);
}
