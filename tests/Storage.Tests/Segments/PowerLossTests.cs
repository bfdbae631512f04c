using System.Text;
using Aurigraph.Experiment.Faults;
using Aurigraph.Simulation.Files;
using Aurigraph.Simulation.Time;
using Aurigraph.Storage.Records;
using Aurigraph.Storage.Segments;
using Aurigraph.Units;

namespace Aurigraph.Storage.Tests.Segments;

/// <summary>A log alone on simulated files, which is fast enough for thousands of crashes.</summary>
public sealed class PowerLossTests
{
    private const int Lives = 12;

    private readonly Kernel _kernel = new();
    private MemoryDisk _disk = new();

    [Fact]
    public void A_log_keeps_what_it_has_committed_or_read_through_kills_failed_calls_and_power_cuts()
    {
        for (ulong seed = 1; seed <= 300; seed++)
            Live(new SeededGenerator(seed));
    }

    [Fact]
    public void A_log_that_begins_anew_reuses_no_file_of_the_lost_one()
    {
        SimulatedProcess process = Start(new SeededGenerator(1));
        using (SegmentLog log = Open(process, new RecordCollector()))
        {
            for (int i = 0; i < 12; i++)
                log.Append(RecordKind.Incarnation, new byte[900]);
            log.Commit();
            log.RemoveBefore(log.LastSegment);
        }
        Assert.NotEmpty(process.At("/log").Children(name => name.EndsWith(".spare", StringComparison.Ordinal)));
        Array.ForEach(process.At("/log").Children(name => name.EndsWith(".segment", StringComparison.Ordinal)), path => path.Delete());

        var seen = new RecordCollector();
        Open(process, seen).Dispose();

        Assert.Empty(seen.Payloads);
        Assert.Equal([Segment.NameOf(1)], process.At("/log").Names());
    }

    private static SegmentLog Open(SimulatedProcess process, RecordCollector seen) =>
        SegmentLog.Open(process.At("/log"), new SegmentLogSettings { SegmentBytes = 6_000 }, new StorageCounters(), seen, []);

    private SimulatedProcess Start(SeededGenerator draws) => new(_kernel, _disk, times: null!, draws, () => Duration.Zero);

    /// <summary>Records are numbered from 1. Each start must find a run of numbers from the first that is needed to the last
    /// durable.</summary>
    private void Live(SeededGenerator draws)
    {
        _disk = new MemoryDisk();
        // A node syncs the folders that it finds before it opens its log.
        Durable.CreateFolder(Start(draws).At("/log"));
        (int needed, int durable) = (1, 0);
        for (int life = 1; life <= Lives; life++)
        {
            SimulatedProcess process = Start(draws);
            bool isLast = life == Lives;
            try
            {
                if (!isLast && draws.NextInt64(2) == 0)
                    process.Faults.Interrupt(() => Run(process, isLast));
                else
                    process.Faults.Expose(() => Run(process, isLast));
            }
            catch (Exception failure) when (_disk.Errors.Count > 0 && failure is IOException or StoreFailedException)
            {
                // The process stops at the first error, as a node does.
            }
            _disk.Errors.Clear();
            if (draws.NextInt64(2) == 0)
                _disk.CutPower(draws);
        }

        void Run(SimulatedProcess process, bool isLast)
        {
            FailSometimes(isLast ? 0 : 0.1);
            var seen = new RecordCollector();
            using SegmentLog log = Open(process, seen);
            int[] numbers = [.. seen.Payloads.Select(int.Parse).Where(number => number >= needed)];
            Assert.Equal(Enumerable.Range(needed, Math.Max(numbers.Length, durable - needed + 1)), numbers);
            durable = needed + numbers.Length - 1;
            for (int commit = 0; commit < 6 && !isLast; commit++)
            {
                FailSometimes(0.15);
                int count = 1 + (int)draws.NextInt64(3);
                long segment = 0;
                for (int i = 1; i <= count; i++)
                    segment = log.Append(RecordKind.Incarnation,
                        Encoding.UTF8.GetBytes($"{durable + i}".PadRight((int)draws.NextInt64(3_000))));
                log.Commit();
                durable += count;
                if (draws.NextInt64(3) > 0)
                    continue;
                needed = durable;
                log.RemoveBefore(segment);
            }
        }

        void FailSometimes(double chance)
        {
            if (draws.NextDouble() < chance)
                _disk.Errors.Add((DiskRequests)draws.NextInt64(3));
        }
    }
}
