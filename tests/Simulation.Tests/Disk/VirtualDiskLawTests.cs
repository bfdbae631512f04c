using Aurigraph.Laws;
using Aurigraph.Simulation.Disk;
using Aurigraph.Simulation.Tests.Time;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;
using CsCheck;

namespace Aurigraph.Simulation.Tests.Disk;

/// <summary>Compares the disk with queueing theory.</summary>
public class VirtualDiskLawTests
{
    [Theory]
    [InlineData(0.5)]
    [InlineData(0.8)]
    public void Constant_writes_without_group_commit_wait_as_long_as_in_M_D_1(double utilisation)
    {
        var law = Law.ConstantOnDisk(utilisation, 1_000_000);
        double error = law.Error(law.Run(law.Customers));
        Assert.True(Math.Abs(error) <= 0.03, $"{law.Name} is off by {error:0.0%}.");
    }

    [Fact]
    [Trait("Category", "property")]
    public void Writes_without_group_commit_become_durable_as_in_a_single_server_queue() =>
        Gen.Select(Gen.Long[0, 300], Gen.Long[0, 200]).Array[1, 60].Sample(draws =>
        {
            long now = 0;
            long[] arrivals = [.. draws.Select(draw => now += draw.Item1)];
            long[] services = [.. draws.Select(draw => draw.Item2 + 100)];
            return KieferWolfowitz.Departures(1, arrivals, services)
                .SequenceEqual(Durable(arrivals, [.. draws.Select(draw => draw.Item2)], groupCommit: false));
        });

    [Fact]
    [Trait("Category", "property")]
    public void Group_commit_never_delays_a_write() =>
        Gen.Select(Gen.Long[0, 300], Gen.Const(0L)).Array[1, 60].Sample(draws =>
        {
            long now = 0;
            long[] arrivals = [.. draws.Select(draw => now += draw.Item1)];
            long[] bytes = new long[arrivals.Length];
            return Durable(arrivals, bytes, groupCommit: true).Zip(Durable(arrivals, bytes, groupCommit: false))
                .All(pair => pair.First <= pair.Second);
        });

    [Theory]
    [InlineData(1)]
    [InlineData(0.1)]
    public void Syncs_are_lognormal_around_their_median_at_any_speed(double speed)
    {
        const int Syncs = 20_000;
        const double Spread = 0.7;
        var kernel = new Kernel();
        var disk = new VirtualDisk(kernel, SyncsOnly with { SyncSpread = Spread }, new SeededGenerator(3));
        disk.SetSpeed(0, speed);
        List<double> deviations = [];
        for (int i = 0; i < Syncs; i++)
        {
            VirtualTime start = kernel.Now;
            disk.Write(0, 0, new Callback(() => deviations.Add(Math.Log((kernel.Now - start).Milliseconds * speed) / Spread)));
            kernel.RunUntil(start + Duration.FromSeconds(10));
        }
        // The standard normal distribution at -1, 0, 1 and 2.
        foreach ((int z, double share) in ((int, double)[])[(-1, 0.1587), (0, 0.5), (1, 0.8413), (2, 0.9772)])
            Assert.Equal(share, deviations.Count(d => d <= z) / (double)Syncs, 4 * Math.Sqrt(share * (1 - share) / Syncs));
    }

    [Fact]
    public void Only_syncs_that_vary_use_a_generator()
    {
        var kernel = new Kernel();
        var generator = new SeededGenerator(3);
        new VirtualDisk(kernel, SyncsOnly, generator).Write(0, 0, new Callback(() => { }));
        kernel.RunUntil(VirtualTime.Never);
        Assert.Equal(new SeededGenerator(3).NextUInt64(), generator.NextUInt64());
        Assert.Throws<ArgumentException>(() => new VirtualDisk(kernel, SyncsOnly with { SyncSpread = 0.5 }));
        Assert.Throws<ArgumentException>(() => new VirtualDisk(kernel, SyncsOnly with { SyncSpread = double.NaN }, generator));
    }

    private static DiskSettings SyncsOnly =>
        new() { Nodes = 1, SyncLatency = Duration.FromMilliseconds(1), Bandwidth = Bandwidth.Unlimited };

    private static long[] Durable(long[] arrivals, long[] bytes, bool groupCommit)
    {
        var kernel = new Kernel();
        var disk = new VirtualDisk(kernel, new DiskSettings
        {
            Nodes = 1,
            SyncLatency = new Duration(100),
            Bandwidth = new Bandwidth(1e9),
            GroupCommit = groupCommit,
        });
        long[] durable = new long[arrivals.Length];
        var completion = new Callback(i => durable[i] = kernel.Now.Nanoseconds);
        var arrival = new Callback(i => disk.Write(0, bytes[i], completion, i));
        for (int i = 0; i < arrivals.Length; i++)
            kernel.PostAt(new VirtualTime(arrivals[i]), arrival, i);
        kernel.RunUntil(VirtualTime.Never);
        return durable;
    }
}
