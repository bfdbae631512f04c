using System.Diagnostics;
using Aurigraph.Calibration.Clocks;
using Aurigraph.Experiment;

namespace Aurigraph.Calibration.Probes;

/// <summary>Writes as the nodes of a host do during their checkpoints: several threads append large pieces and sync each, while a log syncs
/// small appends. With one writer, the disk would idle while the kernel copies.</summary>
/// <remarks>Each sample writes new files and then deletes the previous ones. A virtual disk can overwrite its blocks half again as fast,
/// and a file system that discards freed blocks holds up other writes meanwhile.</remarks>
internal sealed class LargeWrites(string folder) : IDisposable
{
    /// <summary>The number of threads that write pieces.</summary>
    public const int Writers = 4;

    private const int Pieces = 8;
    private const int EntryBytes = 4_096;

    private readonly DiskFile[] _files = [.. Enumerable.Range(0, Writers).Select(writer => new DiskFile(folder, $"pieces-{writer}"))];
    private readonly DiskFile _log = new(folder, "beside");
    private readonly byte[] _piece = SampleTransaction.Bytes(0, WholeCheckpoint.PieceBytes);
    private int _samples;
    private long _logEnd;

    /// <summary>In the latest sample, the share of the pieces in progress that a sync of the log did not wait for, from 0 to 1.</summary>
    public double Overtaking { get; private set; }

    /// <summary>Takes a sample, and returns the bytes per second of all writers together.</summary>
    /// <exception cref="IOException">A write or a sync failed.</exception>
    public double Sample()
    {
        double aloneNs = RepeatedTiming.ElapsedTime(AppendEntry);
        long start = Stopwatch.GetTimestamp();
        Task<long[]> ends = Task.WhenAll(Enumerable.Range(0, Writers).Select(StartWriter));
        List<double> syncsNs = [];
        do
            syncsNs.Add(RepeatedTiming.ElapsedTime(AppendEntry));
        while (!ends.IsCompleted);
        TimeSpan elapsed = Stopwatch.GetElapsedTime(start, ends.GetAwaiter().GetResult().Max());
        _samples++;

        // An entry is more likely to arrive during a long sync, so each sync counts by its length.
        double besideNs = syncsNs.Sum(time => time * time) / syncsNs.Sum();
        double pieceNs = elapsed.TotalNanoseconds / Pieces;
        Overtaking = Math.Clamp(1 - ((besideNs - aloneNs) / pieceNs), 0, 1);
        return (double)Writers * Pieces * _piece.Length / elapsed.TotalSeconds;
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        foreach (DiskFile file in _files)
            file.Dispose();
        _log.Dispose();
    }

    private Task<long> StartWriter(int writer) =>
        Task.Factory.StartNew(() => ReplaceFile(writer), CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);

    /// <summary>Returns the timestamp of its end.</summary>
    private long ReplaceFile(int writer)
    {
        using (_files[writer])
        {
            DiskFile file = _files[writer] = new DiskFile(folder, $"pieces-{writer}-{_samples}");
            for (long piece = 0; piece < Pieces; piece++)
            {
                file.Write(_piece, piece * _piece.Length);
                file.Sync();
                file.DropFromCache();
            }
        }
        return Stopwatch.GetTimestamp();
    }

    private void AppendEntry()
    {
        _log.Write(_piece.AsSpan(0, EntryBytes), _logEnd);
        _logEnd += EntryBytes;
        _log.Sync();
    }
}
