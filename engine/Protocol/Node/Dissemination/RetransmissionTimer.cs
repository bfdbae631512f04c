using Aurigraph.Units;

namespace Aurigraph.Node.Dissemination;

/// <summary>Decides how long a business node waits for any batch to become final before it assumes that a message was lost. As in TCP (RFC
/// 6298), this is the usual time to finality plus four times its deviation, at least 200 ms. It doubles after each timeout, up to a limit.
/// Pure.</summary>
/// <param name="most">The wait up to which timeouts double it.</param>
/// <param name="usualMax">The longest wait that slow batches can cause. Without it, one outage would delay the end of the next.</param>
/// <param name="slowdown">The factor of a scale model.</param>
internal sealed class RetransmissionTimer(Duration most, Duration usualMax, double slowdown = 1)
{
    private readonly Duration _least = Duration.FromMilliseconds(200) * slowdown;

    private double _mean;
    private double _deviation;
    private bool _isMeasured;

    /// <summary>How many timeouts there were since a batch last became final.</summary>
    public int Attempts { get; private set; }

    /// <summary>How long to wait now.</summary>
    public Duration Timeout
    {
        get
        {
            var measured = Duration.Min(usualMax, new Duration((long)(_mean + (4 * _deviation))));
            var usual = Duration.Max(_least, _isMeasured ? measured : most);
            return Duration.Min(Duration.Max(most, usual), usual * (1L << Math.Min(Attempts, 16)));
        }
    }

    /// <summary>Records a timeout.</summary>
    public void RecordTimeout() => Attempts++;

    /// <summary>Records that a batch became final.</summary>
    /// <param name="took">The time since it was sent. Ignored after a timeout, because it is then unknown which attempt succeeded.</param>
    public void RecordFinal(Duration took)
    {
        if (Attempts == 0)
            Observe(took.Nanoseconds);
        Attempts = 0;
    }

    private void Observe(double nanoseconds)
    {
        if (!_isMeasured)
        {
            (_mean, _deviation, _isMeasured) = (nanoseconds, nanoseconds / 2, true);
            return;
        }
        _deviation += (Math.Abs(nanoseconds - _mean) - _deviation) / 4;
        _mean += (nanoseconds - _mean) / 8;
    }
}
