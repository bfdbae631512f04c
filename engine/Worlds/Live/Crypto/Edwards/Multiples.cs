using System.Runtime.CompilerServices;

namespace Aurigraph.Live.Crypto.Edwards;

/// <summary>The multiples of one point in each lane, for all digits of <see cref="Width"/> bits. With them, each lane can multiply its own
/// point by its own factor.</summary>
[SkipLocalsInit]
internal sealed class Multiples
{
    /// <summary>The bits of a digit.</summary>
    public const int Width = 4;

    private const int DigitMax = 1 << (Width - 1);

    // The multiple for the digit k is at DigitMax + k.
    private readonly Point[] _points = new Point[(2 * DigitMax) + 1];

    /// <summary>Computes the multiples of these points.</summary>
    public void Fill(in Point points)
    {
        Point multiple = _points[DigitMax] = Point.Neutral;
        for (int digit = 1; digit <= DigitMax; digit++)
        {
            multiple.Add(points);
            _points[DigitMax + digit] = _points[DigitMax - digit] = multiple;
            _points[DigitMax - digit].Negate();
        }
    }

    /// <summary>Gives each lane its point times one digit of its factor.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Pick(ReadOnlySpan<Scalar> factors, int place, ref Point into)
    {
        for (int lane = 0; lane < Lanes.Count; lane++)
            into.Take(lane, _points[DigitMax + factors[lane].Digit(place, Width)], lane);
    }
}
