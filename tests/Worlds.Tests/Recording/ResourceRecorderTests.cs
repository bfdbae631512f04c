using Aurigraph.Checkers;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Units;
using Aurigraph.Worlds.Journal;
using Aurigraph.Worlds.Recording;

namespace Aurigraph.Worlds.Tests.Recording;

public sealed class ResourceRecorderTests
{
    private const int Length = 20_000;

    [Theory]
    [InlineData(1)]
    [InlineData(200)]
    public void A_long_run_has_a_bounded_number_of_rows_that_cover_all_of_it(int containers)
    {
        ResourceRecorder recorder = New(containers);
        for (int second = 1; second <= Length; second++)
            recorder.Add(At(second), (_, row) => row with { Cpu = second <= Length / 2 ? 1 : 0, MemoryRefusals = 1 });

        IReadOnlyList<ResourceRow> rows = recorder.Series()[^1].Rows;
        Assert.InRange(rows.Count * containers, 10_000, 30_000);
        Assert.Equal(Length, rows.Sum(r => r.Seconds), 6);
        Assert.Equal(Length, rows.Sum(r => r.MemoryRefusals));
        Assert.Equal(Length / 2, rows.Sum(r => r.Cpu * r.Seconds), 3);
        Assert.Equal(rows.Skip(1).Select(r => r.Second), rows.SkipLast(1).Select(r => r.Second + r.Seconds));
    }

    [Fact]
    public void A_rest_of_less_than_a_second_joins_the_row_before_it()
    {
        ResourceRecorder recorder = New(1);
        recorder.Add(At(1), (_, row) => row with { Cpu = 0.5 });
        recorder.Add(At(1.25), (_, row) => row with { Cpu = 1 });

        ResourceRow row = Assert.Single(recorder.Series()[0].Rows);
        Assert.Equal((1.25, 0.6), (row.Seconds, Math.Round(row.Cpu, 9)));
    }

    private static ResourceRecorder New(int containers)
    {
        var window = new RunWindow(VirtualTime.Zero, At(Length));
        var recorder = new Recorder(new ReplayClock(), window, VotingConfiguration.Of(1, QuorumRule.Majority),
            new SafetySettings(Checks: false, HasSeparateBodies: true), Duration.FromMilliseconds(40));
        return new ResourceRecorder(recorder, [.. Enumerable.Range(1, containers).Select(Validator)]);
    }

    private static VirtualTime At(double seconds) => VirtualTime.Zero + Duration.FromSeconds(seconds);

    private static Container Validator(int number) => new()
    {
        Id = $"validator-container-{number}",
        Role = NodeRole.Validator,
        Nodes = [NodeId.Validator(number)],
        Cores = 1,
        Memory = new ByteCount(1_000_000),
        Processes = 1,
        RuntimeBase = default,
        Threads = 1,
        ThreadStack = default,
        StateCache = default,
        WriteBuffer = default,
        WriteBuffers = 1,
    };
}
