using Aurigraph.Calibration.Clocks;

namespace Aurigraph.Calibration.Probes;

/// <summary>How many random blocks per second a disk reads for many threads at once, after dropping the file from the page cache, which
/// works only on Linux. Elapsed time, so other users of the disk matter.</summary>
internal sealed class DiskReadIopsProbe : ICostProbe
{
    private const int Block = 4_096;
    private const int Blocks = 8_192;
    private const int Threads = 32;
    private const int ReadsPerThread = 64;
    // A large stride, so that reading one block does not also read the next.
    private const int Stride = 3_067;

    private readonly DiskFile _file;

    /// <summary>Writes the file.</summary>
    /// <exception cref="IOException">The file cannot be created.</exception>
    public DiskReadIopsProbe(string folder)
    {
        _file = new DiskFile(folder, "iops");
        byte[] block = SampleTransaction.Bytes(0, Block);
        for (int i = 0; i < Blocks; i++)
            _file.Write(block, (long)i * Block);
        _file.Sync();
    }

    /// <inheritdoc/>
    public string Key => "diskReadIops";

    /// <inheritdoc/>
    public string Source =>
        $"measured: random reads of {Block} B by {Threads} threads at once; caches of a virtualisation host may have answered, " +
        "and a machine with few cores may limit the figure";

    /// <inheritdoc/>
    public double Substitute => 0.2;

    /// <inheritdoc/>
    public double Sample()
    {
        _file.DropFromCache();
        return Threads * ReadsPerThread / RepeatedTiming.ElapsedTime(ReadAll) * 1e9;
    }

    /// <inheritdoc/>
    public void Dispose() => _file.Dispose();

    private void ReadAll()
    {
        Thread[] threads = [.. Enumerable.Range(0, Threads).Select(i => new Thread(() => ReadSome(i * ReadsPerThread)))];
        foreach (Thread thread in threads)
            thread.Start();
        foreach (Thread thread in threads)
            thread.Join();
    }

    private void ReadSome(int first)
    {
        byte[] block = new byte[Block];
        for (int i = 0; i < ReadsPerThread; i++)
            _file.Read(block, (long)((first + i) * (long)Stride % Blocks) * Block);
    }
}
