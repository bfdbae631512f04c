using Aurigraph.Calibration.Machines;

namespace Aurigraph.Calibration.Tests.Calibrating;

public sealed class SiblingEffectTests
{
    [Theory]
    [InlineData(2, 2, 0.6, "verifySignature.ed25519", 60)]
    [InlineData(64, 4, 0.6, "verifySignature.ed25519", 100)]
    [InlineData(64, 4, 0.6, "wakeUp", 100)]
    [InlineData(64, 4, 0.6, "diskSyncLatency", 60)]
    [InlineData(64, 4, 0.9, "wakeUp", 60)]
    public void CPU_times_get_the_loss_to_siblings_that_their_fit_lacks(int threads, double busy, double yield, string key, double stated)
    {
        var fitted = new MeasuredCost(key, 60, 0.1, null, "measured", 1);

        Assert.Equal(stated, new SiblingEffect(yield, busy / threads).AddTo(fitted).Value, 6);
    }
}
