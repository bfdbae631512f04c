namespace Aurigraph.Units;

public static partial class DeterministicMath
{
    private const double TwoTo53 = 9_007_199_254_740_992;

    // From this exponent on, every base but 1 overflows or vanishes. Below its reciprocal, every power rounds to 1.
    private const double LargestExponent = 36_893_488_147_419_103_232.0; // 2^65

    /// <summary>x to the power of y, computed as exp(y log x) with the logarithm and the product carried to about 64 bits. NaN for a
    /// negative base unless y is an integer.</summary>
    public static double Pow(double x, double y)
    {
        if (y == 0 || x == 1)
            return 1;
        if (double.IsNaN(x) || double.IsNaN(y))
            return double.NaN;
        double size = Math.Abs(x);
        bool odd = IsOdd(y);
        if (size == 0 || double.IsInfinity(size))
        {
            double magnitude = (size == 0) == (y > 0) ? 0 : double.PositiveInfinity;
            return odd && double.IsNegative(x) ? -magnitude : magnitude;
        }
        if (Math.Abs(y) >= LargestExponent)
            return PowOfHugeExponent(size, y);
        if (x < 0 && Math.Floor(y) != y)
            return double.NaN;
        double power = size == 1 ? 1 : PowOfPositive(size, y);
        return odd && x < 0 ? -power : power;
    }

    private static double PowOfPositive(double x, double y)
    {
        if (Math.Abs(y) < 1 / LargestExponent)
            return 1;
        DoubleDouble log = LogExtended(x);
        var exponent = DoubleDouble.Product(y, log.Hi);
        return ExpOfSum(exponent.Hi, exponent.Lo + (y * log.Lo));
    }

    /// <summary>For an exponent that is infinite or so large that it is even and that every base except 1 gives zero or infinity.</summary>
    private static double PowOfHugeExponent(double size, double y)
    {
        if (size == 1)
            return 1;
        return (size > 1) == (y > 0) ? double.PositiveInfinity : 0;
    }

    /// <summary>Whether y is an odd integer. Every double from 2^53 on is even.</summary>
    private static bool IsOdd(double y) => Math.Abs(y) < TwoTo53 && Math.Floor(y) == y && ((long)y & 1) != 0;
}
