using System.IO.MemoryMappedFiles;
using System.Runtime.InteropServices;
using Aurigraph.Applications.Schedules;
using Aurigraph.Node.Calls;
using Aurigraph.Node.Ports;
using Aurigraph.Storage;

namespace Aurigraph.Live.Compute;

/// <summary>Keeps the running calls in the file <c>calls</c> of a data folder. The file is mapped into memory, so a mark costs no system
/// call, and survives a crash of the process. It only serves messages: it is never synced, and what is unreadable is left out.</summary>
internal sealed class MappedCallMarks : ICallMarks, IDisposable
{
    private const string FileName = "calls";

    /// <summary>The bytes "CAL" and the version of the format.</summary>
    private const int Format = 0x01_4C_41_43;

    /// <summary>Each lane has a cache line of its own.</summary>
    private const int SlotBytes = 64;

    /// <summary>A call that keeps ending the process waits this long, so that the endpoints are up and monitoring can read the cause.
    /// Guess: it covers a slow start and one interval of a health check.</summary>
    private static readonly TimeSpan RetryPause = TimeSpan.FromSeconds(20);

    // One view for each lane, so that the lanes share no lock. Null once the node has stopped, which does not wait for its calls.
    private readonly MemoryMappedViewAccessor?[] _views;
    private readonly Lock[] _gates;
    private int _pausesLeft;

    /// <summary>Reads the marks of the last run, and clears them.</summary>
    /// <param name="folder">The data folder, locked.</param>
    /// <param name="lanes">The most calls that run at once; at least 1.</param>
    /// <exception cref="StoreFailedException">The file cannot be read or written.</exception>
    public MappedCallMarks(string folder, int lanes)
    {
        string path = Path.Combine(folder, FileName);
        _gates = [.. Enumerable.Range(0, lanes).Select(_ => new Lock())];
        try
        {
            using var file = new FileStream(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.ReadWrite | FileShare.Delete);
            Interrupted = TakeMarks(file, lanes);
            using var map = MemoryMappedFile.CreateFromFile(
                file, null, 0, MemoryMappedFileAccess.ReadWrite, HandleInheritability.None, leaveOpen: true);
            _views = [.. Enumerable.Range(0, lanes).Select(lane => map.CreateViewAccessor(lane * SlotBytes, SlotBytes))];
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new StoreFailedException(path, $"cannot record the running calls: {failure.Message}", failure);
        }
        _pausesLeft = Interrupted.Any(call => call.HasStoppedNode) ? 1 : 0;
    }

    /// <inheritdoc/>
    public IReadOnlyList<RunningCall> Interrupted { get; }

    /// <inheritdoc/>
    public void Mark(int lane, RunningCall call)
    {
        var slot = new Slot(call.Place.Entry, call.Place.Position, call.Kind, call.HasStoppedNode ? 1 : 0, Format);
        lock (_gates[lane])
            _views[lane]?.Write(0, ref slot);
        if (call.HasStoppedNode && Interrupted.Contains(call) && Interlocked.Exchange(ref _pausesLeft, 0) > 0)
            Thread.Sleep(RetryPause);
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        for (int lane = 0; lane < _views.Length; lane++)
        {
            lock (_gates[lane])
            {
                _views[lane]?.Dispose();
                _views[lane] = null;
            }
        }
    }

    /// <summary>Writing the zeros reserves their blocks. On a full disk, the first mark in a sparse file would crash the process.</summary>
    private static RunningCall[] TakeMarks(FileStream file, int lanes)
    {
        byte[] found = new byte[lanes * SlotBytes];
        _ = file.ReadAtLeast(found, found.Length, throwOnEndOfStream: false);
        file.Position = 0;
        file.Write(new byte[found.Length]);
        file.SetLength(found.Length);
        IEnumerable<Slot> slots = found.Chunk(SlotBytes).Select(bytes => MemoryMarshal.Read<Slot>(bytes));
        return [.. slots.Where(slot => slot is { Magic: Format, Entry: > 0 }).Select(slot => slot.Call)];
    }

    [StructLayout(LayoutKind.Sequential)]
    private readonly record struct Slot(long Entry, int Position, int Kind, int HasStoppedNode, int Magic)
    {
        public RunningCall Call => new(new CallPlace(Entry, Position), Kind) { HasStoppedNode = HasStoppedNode != 0 };
    }
}
