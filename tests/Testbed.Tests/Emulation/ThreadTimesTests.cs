using Aurigraph.Testbed.Emulation;
using Aurigraph.Units;
using Aurigraph.Worlds.Recording;

namespace Aurigraph.Testbed.Tests.Emulation;

public sealed class ThreadTimesTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory();
    private readonly ThreadTimes _times = new();

    private NodeThread Busy => new("busy", _folder.FullName);

    private string Counters => Path.Combine(_folder.FullName, "schedstat");

    [Fact]
    public void Only_what_a_thread_used_in_the_window_counts_and_it_stays_after_the_thread_has_ended()
    {
        File.WriteAllText(Counters, "5000000000 0 0");
        _times.Add(Busy);
        _times.Count(At(8));
        _times.Begin(new RunWindow(At(10), At(20)));

        File.WriteAllText(Counters, "7000000000 0 0");
        _times.Count(At(12));
        File.Delete(Counters);
        _times.Count(At(14));

        Assert.Equal(0.1, _times.CoresOf(Busy), tolerance: 1e-9);
        Assert.Equal(0, _times.CoresOf(new NodeThread("idle", "elsewhere")));
    }

    [Fact]
    public void Work_just_before_and_after_the_window_does_not_count()
    {
        _times.Begin(new RunWindow(At(10.5), At(20.25)));
        _times.Add(Busy);

        for (double second = 8; second < 23; second += 0.25)
        {
            File.WriteAllText(Counters, second < 10.5 ? "0 0 0" : second < 20.5 ? "200000000 0 0" : "400000000 0 0");
            _times.Step(At(second));
        }

        Assert.Equal(0, _times.CoresOf(Busy));
    }

    public void Dispose() => _folder.Delete(recursive: true);

    private static VirtualTime At(double second) => VirtualTime.Zero + Duration.FromSeconds(second);
}
