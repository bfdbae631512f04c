using System.Runtime.CompilerServices;

namespace Aurigraph.Units;

/// <summary>Draws from the distributions that a simulation needs.</summary>
/// <remarks>Based on <see cref="SeededGenerator"/> and <see cref="DeterministicMath"/>, so equal generators draw equal values on every
/// machine. About 98 of 100 draws use a single 64-bit number.</remarks>
public static class Distributions
{
    private const double Unit = 1.0 / (1UL << 53);

    /// <summary>Draws from the exponential distribution with mean 1.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static double NextStandardExponential(this SeededGenerator generator)
    {
        ulong bits = generator.NextUInt64();
        double[] width = Ziggurat.Exponential.Width;
        int layer = (int)(bits & (Ziggurat.Layers - 1));
        double x = (bits >> 11) * Unit * width[layer];
        return x < width[layer + 1] ? x : ExponentialFromRim(generator, layer, x);
    }

    /// <summary>Draws from an exponential distribution, for example the time to the next arrival of a Poisson process.
    /// Rounded to the nearest nanosecond.</summary>
    /// <param name="generator">The source of randomness.</param>
    /// <param name="mean">The mean; not negative.</param>
    public static Duration NextExponential(this SeededGenerator generator, Duration mean) =>
        new((long)Math.Round(generator.NextStandardExponential() * mean.Nanoseconds));

    /// <summary>Draws from the normal distribution with mean 0 and standard deviation 1.</summary>
    public static double NextStandardNormal(this SeededGenerator generator)
    {
        ulong bits = generator.NextUInt64();
        double[] width = Ziggurat.Normal.Width;
        int layer = (int)(bits & (Ziggurat.Layers - 1));
        double x = (bits >> 11) * Unit * width[layer];
        if (x >= width[layer + 1])
            x = NormalFromRim(generator, layer, x);
        return (bits & Ziggurat.Layers) == 0 ? x : -x;
    }

    /// <summary>Handles a draw outside the part of its layer that lies entirely under the curve. Each round accepts at least half of the
    /// points, so few rounds are needed.</summary>
    private static double ExponentialFromRim(SeededGenerator generator, int layer, double x)
    {
        Ziggurat table = Ziggurat.Exponential;
        while (true)
        {
            if (layer == 0)
                return Ziggurat.ExponentialTail - DeterministicMath.Log(generator.NextPositiveDouble());
            if (IsUnderCurve(generator, table, layer, DeterministicMath.Exp(-x)))
                return x;
            ulong bits = generator.NextUInt64();
            layer = (int)(bits & (Ziggurat.Layers - 1));
            x = (bits >> 11) * Unit * table.Width[layer];
            if (x < table.Width[layer + 1])
                return x;
        }
    }

    private static double NormalFromRim(SeededGenerator generator, int layer, double x)
    {
        Ziggurat table = Ziggurat.Normal;
        while (true)
        {
            if (layer == 0)
                return NormalFromTail(generator);
            if (IsUnderCurve(generator, table, layer, DeterministicMath.Exp(-0.5 * x * x)))
                return x;
            ulong bits = generator.NextUInt64();
            layer = (int)(bits & (Ziggurat.Layers - 1));
            x = (bits >> 11) * Unit * table.Width[layer];
            if (x < table.Width[layer + 1])
                return x;
        }
    }

    private static bool IsUnderCurve(SeededGenerator generator, Ziggurat table, int layer, double density) =>
        table.Density[layer] + (generator.NextDouble() * (table.Density[layer + 1] - table.Density[layer])) < density;

    /// <summary>Marsaglia's method for the tail of the normal distribution (Technometrics, 1964): proposes exponential
    /// values beyond the start of the tail.</summary>
    private static double NormalFromTail(SeededGenerator generator)
    {
        while (true)
        {
            double beyond = generator.NextStandardExponential() / Ziggurat.NormalTail;
            if (2 * generator.NextStandardExponential() > beyond * beyond)
                return Ziggurat.NormalTail + beyond;
        }
    }
}
