using System.Numerics;

namespace Aurigraph.Live.Crypto.Edwards;

/// <summary>The constants of the curve -x² + y² = 1 + d x² y², from RFC 8032, section 5.1.</summary>
internal static class Curve
{
    /// <summary>The curve has eight times as many points as the subgroup of prime order, so three doublings move any point into
    /// it.</summary>
    public const int CofactorDoublings = 3;

    /// <summary>d = -121665 / 121666.</summary>
    public static readonly FieldElement D = FieldElement.Of(-121665 * Inverse(121666));

    /// <summary>2d.</summary>
    public static readonly FieldElement TwiceD = FieldElement.Of(-2 * 121665 * Inverse(121666));

    /// <summary>A square root of -1.</summary>
    public static readonly FieldElement RootOfMinusOne =
        FieldElement.Of(BigInteger.ModPow(2, (FieldElement.Modulus - 1) / 4, FieldElement.Modulus));

    /// <summary>The encoding of the base point B, whose y is 4/5.</summary>
    public static ReadOnlySpan<byte> BasePoint =>
    [
        0x58, 0x66, 0x66, 0x66, 0x66, 0x66, 0x66, 0x66, 0x66, 0x66, 0x66, 0x66, 0x66, 0x66, 0x66, 0x66,
        0x66, 0x66, 0x66, 0x66, 0x66, 0x66, 0x66, 0x66, 0x66, 0x66, 0x66, 0x66, 0x66, 0x66, 0x66, 0x66,
    ];

    private static BigInteger Inverse(BigInteger number) => BigInteger.ModPow(number, FieldElement.Modulus - 2, FieldElement.Modulus);
}
