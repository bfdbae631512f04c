namespace Aurigraph.Units;

/// <summary>Elementary functions whose results have the same bits on every machine.</summary>
/// <remarks>
/// <para>The framework's own functions call the C library, which runs different code on processors with and without fused
/// multiply-add. These functions use only + - * /, the square root and bit operations. IEEE 754 defines each of them to the last bit,
/// and C# never fuses a product and a sum.</para>
/// <para>Method: table-driven reduction after Tang (ACM TOMS 1989, 1990), then the plain power series on a short interval. The tables are
/// computed once from series in <see cref="DoubleDouble"/> arithmetic; there are no fitted coefficients.</para>
/// <para>Accuracy, against 200-bit references over wide ranges: logarithm, exponential and power are within 0.52 units in the last place,
/// sine and cosine within 0.8, and results in the subnormal range within 1. Special values (zeros, infinities, NaN, negative bases) follow
/// IEEE 754-2019, section 9.2.1, like <see cref="Math"/>.</para>
/// </remarks>
public static partial class DeterministicMath
{
    /// <summary>The square root. IEEE 754 makes it exact to the last bit on every machine; it is here so that callers
    /// find all functions in one place.</summary>
    public static double Sqrt(double x) => Math.Sqrt(x);
}
