using System.Globalization;
using System.Runtime.InteropServices;
using Aurigraph.Testbed.Budgets;
using Aurigraph.Testbed.Sessions;

namespace Aurigraph.Testbed.Systems;

/// <summary>Linux on x86-64 and arm64.</summary>
internal sealed partial class LinuxCalls() : UnixCalls(stopSignal: 19, continueSignal: 18)
{
    private const int ThreadProcessorTime = 3;
    private const int CloseOnExec = 0x80000;
    private const int MaskBytes = 128;
    private const string Counters = "/proc/stat";
    private const string Limits = "/proc/self/limits";

    /// <inheritdoc/>
    public override string LimitsAdvice => ControlGroups.Advice;

    /// <inheritdoc/>
    public override string LibrariesAdvice =>
        "The libraries need libgcc and glibc 2.34, as in Debian 12, Ubuntu 22.04 and RHEL 9. Use such a system, or a container of one.";

    /// <inheritdoc/>
    public override bool CanUncache => true;

    /// <inheritdoc/>
    public override long ThreadNanoseconds => ReadClock(ThreadProcessorTime, out TimeSpec time) == 0
        ? ((long)time.Seconds * 1_000_000_000) + time.Nanoseconds
        : throw new InvalidOperationException($"Cannot read the CPU time of the thread (error {Marshal.GetLastPInvokeError()}).");

    /// <inheritdoc/>
    public override int CurrentCore => Math.Max(0, GetCore());

    /// <inheritdoc/>
    public override bool CountsBytesOfThreads => File.Exists("/proc/self/io");

    /// <inheritdoc/>
    public override string[] ThreadFolders(int processId) =>
        Directory.GetDirectories(FormattableString.Invariant($"/proc/{processId}/task"));

    /// <inheritdoc/>
    public override IReadOnlyList<int> AllowedCores()
    {
        byte[] mask = new byte[MaskBytes];
        return GetAffinity(0, MaskBytes, mask) != 0 ? []
            : [.. Enumerable.Range(0, MaskBytes * 8).Where(core => (mask[core / 8] & (1 << (core % 8))) != 0)];
    }

    /// <inheritdoc/>
    public override bool BindToCore(int core)
    {
        if (core >= MaskBytes * 8)
            return false;
        byte[] mask = new byte[MaskBytes];
        mask[core / 8] = (byte)(1 << (core % 8));
        return SetAffinity(0, MaskBytes, mask) == 0;
    }

    /// <inheritdoc/>
    public override bool ReadsDirectly(string file)
    {
        // O_DIRECT is the only constant here that differs between processors.
        int direct = RuntimeInformation.ProcessArchitecture is Architecture.Arm64 ? 0x10000 : 0x4000;
        int descriptor = Open(file, direct | CloseOnExec);
        return descriptor >= 0 && Close(descriptor) == 0;
    }

    /// <inheritdoc/>
    public override IControlGroups FindControlGroups() => ControlGroups.Detect();

    /// <inheritdoc/>
    public override ProcessorTicks? ReadTicks()
    {
        if (!File.Exists(Counters))
            return null;
        string[] lines = [.. File.ReadLines(Counters).TakeWhile(line => line.StartsWith("cpu", StringComparison.Ordinal))];
        // The fields are user, nice, system, idle, iowait, irq, softirq and steal.
        long[] ticks = [.. lines[0].Split(' ', StringSplitOptions.RemoveEmptyEntries).Skip(1).Take(8)
            .Select(t => long.Parse(t, CultureInfo.InvariantCulture))];
        return new ProcessorTicks(ticks[0] + ticks[1] + ticks[2], ticks[7], ticks.Sum(), lines.Length - 1);
    }

    /// <inheritdoc/>
    public override long? ReadOpenFilesLimit() => File.Exists(Limits) ? OpenFiles(File.ReadAllText(Limits)) : null;

    /// <summary>Reads the soft limit of open files from the text of <c>/proc/self/limits</c>; null if it is not limited.</summary>
    internal static long? OpenFiles(string limits) => limits.Split('\n')
        .Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
        .Select(words => words is ["Max", "open", "files", var soft, ..]
            && long.TryParse(soft, NumberStyles.None, CultureInfo.InvariantCulture, out long files) ? files : (long?)null)
        .FirstOrDefault(files => files is not null);

    [LibraryImport("libc", EntryPoint = "clock_gettime", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int ReadClock(int clock, out TimeSpec time);

    [LibraryImport("libc", EntryPoint = "sched_getcpu")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int GetCore();

    [LibraryImport("libc", EntryPoint = "sched_getaffinity")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int GetAffinity(int thread, nint bytes, [Out] byte[] mask);

    [LibraryImport("libc", EntryPoint = "sched_setaffinity")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int SetAffinity(int thread, nint bytes, byte[] mask);

    [LibraryImport("libc", EntryPoint = "open", StringMarshalling = StringMarshalling.Utf8)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int Open(string file, int flags);

    [LibraryImport("libc", EntryPoint = "close")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int Close(int descriptor);

    [StructLayout(LayoutKind.Sequential)]
    private readonly struct TimeSpec
    {
        public readonly nint Seconds;
        public readonly nint Nanoseconds;
    }
}
