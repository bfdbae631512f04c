using Aurigraph.Calibration.Machines;

namespace Aurigraph.Calibration.Tests.Machines;

public sealed class SpeedDriftTests
{
    [Fact]
    public void A_slow_spell_is_a_warning_with_its_size()
    {
        var drift = new SpeedDrift([.. Enumerable.Repeat(60_000.0, 15), .. Enumerable.Repeat(90_000.0, 7)]);

        Assert.Contains("took 60 to 90 us", drift.Note, StringComparison.Ordinal);
        Assert.Contains("changed by 50 %", drift.Warning, StringComparison.Ordinal);
    }

    [Fact]
    public void One_slow_sample_of_a_steady_machine_is_no_warning() =>
        Assert.Null(new SpeedDrift([.. Enumerable.Range(0, 21).Select(i => 60_000.0 + (100 * i)), 200_000]).Warning);

    [Fact]
    public void A_single_network_shows_no_drift() => Assert.Null(new SpeedDrift([SpeedDrift.Time()]).Warning);
}
