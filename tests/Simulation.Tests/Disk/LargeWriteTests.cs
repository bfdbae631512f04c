using Aurigraph.Simulation.Disk;
using Aurigraph.Simulation.Tests.Time;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Tests.Disk;

/// <summary>Repeats the measurement of a calibration on a simulated disk: four writers of large pieces, and a log beside them.</summary>
public sealed class LargeWriteTests
{
    private const int Writers = 4;

    [Theory]
    [InlineData(0)]
    [InlineData(0.1)]
    [InlineData(0.5)]
    [InlineData(0.8)]
    public void A_log_waits_for_the_measured_share_of_a_large_write_and_no_bandwidth_is_lost(double overtaking)
    {
        Kernel kernel = new();
        VirtualDisk disk = new(kernel, new DiskSettings
        {
            Nodes = 1,
            SyncLatency = new Duration(1_000),
            Bandwidth = new Bandwidth(1e9),
            SyncOvertaking = overtaking,
        });
        int pieces = 0, entries = 0;
        for (int writer = 0; writer < Writers; writer++)
            WritePiece();
        WriteEntry();

        kernel.RunUntil(VirtualTime.Zero + Duration.FromSeconds(1));

        Assert.InRange(pieces, 495, 505);
        Assert.InRange((double)pieces / Writers / entries, 0.7 * (1 - overtaking), 1.15 * (1 - overtaking));

        void WritePiece() => disk.WriteLarge(0, 2_000_000, new Callback(WritePiece), ++pieces);
        void WriteEntry() => disk.Write(0, 100, new Callback(WriteEntry), ++entries);
    }
}
