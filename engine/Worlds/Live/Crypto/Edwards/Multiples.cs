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

    /// <summary>Gives one lane its point times a digit of a factor.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Pick(int lane, in Scalar factor, int place, ref Point into) =>
        into.Take(lane, _points[DigitMax + factor.Digit(place, Width)], lane);
}
