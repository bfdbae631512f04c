using Aurigraph.Live.Tests.Network;
using Aurigraph.Live.Time;
using Aurigraph.Units;

namespace Aurigraph.Live.Tests.Time;

public sealed class AlarmsTests
{
    [Fact]
    public async Task An_alarm_is_never_early_and_does_not_wait_for_a_later_one()
    {
        Task distant = Alarms.AtAsync(MonotonicClock.Instance.Now + Duration.FromSeconds(3_600));
        for (int i = 0; i < 20; i++)
        {
            VirtualTime due = MonotonicClock.Instance.Now + new Duration(i * 100_000);
            await Alarms.AtAsync(due).WaitAsync(Wait.Deadline);
            Assert.True(MonotonicClock.Instance.Now >= due);
        }
        Assert.False(distant.IsCompleted);
    }
}
