using Aurigraph.Units;

namespace Aurigraph.Ordering.Bodies;

/// <summary>Measures how much later bodies arrive than their references, as a running mean. Derives how long to wait before pulling a
/// missing body, so that a slow push is not sent twice. Pure.</summary>
/// <param name="least">The shortest wait.</param>
/// <param name="slowdown">The factor of a scale model.</param>
internal sealed class PushDelay(Duration least, double slowdown = 1)
{
    private readonly Duration _most = Duration.FromSeconds(2) * slowdown;
    private double _meanNanoseconds;

    /// <summary>How long to wait for a body after its reference arrived: four times the mean lateness, at least the shortest wait and at
    /// most 2 s.</summary>
    public Duration PullDelay => Duration.Max(least, Duration.Min(_most, new Duration((long)(_meanNanoseconds * 4))));

    /// <summary>How long to wait for the answer to the latest of several pulls. Doubles with each pull, up to 2 s: the body may be large,
    /// and every pull sends it again.</summary>
    public Duration PullTimeout(int pulls) => Duration.Min(_most, PullDelay * (1L << Math.Min(pulls, 8)));

    /// <summary>Records how long after its reference a body arrived; zero or less if it arrived first.</summary>
    public void Observe(Duration lateness) => _meanNanoseconds += (Math.Max(0, lateness.Nanoseconds) - _meanNanoseconds) / 8;
}
