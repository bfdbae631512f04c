using MathNet.Numerics.LinearRegression;

namespace Aurigraph.Capacity.Curves;

/// <summary>Throughput of a replicated group by its size. The leader spends a fixed time on each write plus a time per follower: rate = 1 /
/// (t0 + t1 (n - 1)). This is the law "leader CPU" without batching.</summary>
/// <param name="Own">t0 in seconds, positive.</param>
/// <param name="PerFollower">t1 in seconds.</param>
public sealed record ServerCosts(double Own, double PerFollower)
{
    /// <summary>Fits the law to several measurements, by least squares of the time per write t0 + t1 (n - 1).</summary>
    /// <param name="measured">Servers and writes per second. At least two different sizes; rates positive.</param>
    public static ServerCosts LeastSquares(IReadOnlyList<(double Servers, double Rate)> measured)
    {
        (double own, double perFollower) =
            SimpleRegression.Fit([.. measured.Select(m => m.Servers - 1)], [.. measured.Select(m => 1 / m.Rate)]);
        return new ServerCosts(own, perFollower);
    }

    /// <summary>Writes per second of a group of this size.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The group has no server.</exception>
    public double Rate(int servers)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(servers, 1);
        return 1 / (Own + (PerFollower * (servers - 1)));
    }
}
