using Aurigraph.Calibration.Machines;

namespace Aurigraph.Calibration.Tests.Machines;

public sealed class CalibratedSpeedTests
{
    [Fact]
    public void A_machine_whose_speed_changed_under_load_gets_a_warning()
    {
        CalibratedSpeed speed = CalibratedSpeed.Of([(0.4, 2), (0.6, 2), (0.6, 1.8)])!;

        Assert.Equal(0.6, speed.Median);
        Assert.Contains("changed by 50 %", speed.Warning, StringComparison.Ordinal);
    }

    [Fact]
    public void What_our_own_load_takes_from_a_sibling_thread_is_no_change_of_the_machine() =>
        Assert.Equal(new CalibratedSpeed(0.5, 1), CalibratedSpeed.Of([(0.9, 0.1), (0.9, 0.2), (0.9, 0.3), (0.5, 2), (0.5, 1.9)]));

    [Fact]
    public void One_odd_run_among_many_causes_no_warning() =>
        Assert.Null(CalibratedSpeed.Of([.. Enumerable.Repeat<(double?, double)>((0.5, 2), 21), (0.1, 2)])!.Warning);
}
