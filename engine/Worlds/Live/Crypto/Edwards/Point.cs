using System.Numerics;
using System.Runtime.CompilerServices;
using static Aurigraph.Live.Crypto.Edwards.FieldElement;

namespace Aurigraph.Live.Crypto.Edwards;

/// <summary>One point of the curve in each lane, in extended coordinates: x = X/Z, y = Y/Z, and x y = T/Z. Every coordinate has weight 1.
/// The formulas are those of RFC 8032, section 5.1.4. They work for all points, so no lane needs a case of its own. Comments give the
/// weights of their terms.</summary>
[SkipLocalsInit]
internal struct Point
{
    private FieldElement _x, _y, _z, _t;

    /// <summary>The neutral point (0, 1) in all lanes.</summary>
    public static Point Neutral => new() { _y = One, _z = One };

    /// <summary>Adds another point, with nine multiplications.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Add(in Point other)
    {
        ref Terms t = ref Lanes.Aligned(stackalloc Terms[2]);
        Subtract(out t.A, _y, _x); // 3
        Subtract(out t.E, other._y, other._x); // 3
        FieldElement.Add(out t.B, _y, _x); // 2
        FieldElement.Add(out t.H, other._y, other._x); // 2
        Multiply(out t.C, other._t, _t);
        Multiply(out t.A, t.A, t.E);
        Multiply(out t.B, t.B, t.H);
        Multiply(out _z, _z, other._z);
        Multiply(out t.C, t.C, Curve.TwiceD);
        FinishSum(ref t);
    }

    /// <summary>Adds a prepared point, with seven multiplications.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Add(in Addend other)
    {
        ref Terms t = ref Lanes.Aligned(stackalloc Terms[2]);
        Subtract(out t.A, _y, _x); // 3
        FieldElement.Add(out t.B, _y, _x); // 2
        Multiply(out t.A, t.A, other.Difference);
        Multiply(out t.B, t.B, other.Sum);
        Multiply(out t.C, _t, other.Product);
        FinishSum(ref t);
    }

    /// <summary>Multiplies by 2 to the power of <paramref name="times"/>, which is at least 1.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Double(int times)
    {
        ref Terms t = ref Lanes.Aligned(stackalloc Terms[2]);
        for (int left = times; left > 0; left--)
        {
            Square(out t.A, _x);
            Square(out t.B, _y);
            Square(out t.C, _z);
            Multiply(out t.E, _x, _y);
            FieldElement.Add(out t.H, t.A, t.B); // 2
            Subtract(out t.G, t.B, t.A); // 3
            FieldElement.Add(out t.F, t.C, t.C);
            FieldElement.Add(out t.F, t.F, t.A);
            Subtract(out t.F, t.F, t.B); // 5
            FieldElement.Add(out t.E, t.E, t.E); // 2
            Multiply(out _y, t.G, t.H);
            Multiply(out _x, t.F, t.E);
            Multiply(out _z, t.F, t.G);
            if (left == 1) // Only an addition reads T.
                Multiply(out _t, t.E, t.H);
        }
    }

    /// <summary>Replaces each point by its negative.</summary>
    public void Negate()
    {
        _x.Negate();
        _t.Negate();
    }

    /// <summary>A mask of the lanes whose point becomes neutral when it is multiplied by 8.</summary>
    public readonly Vector<ulong> HasSmallOrder()
    {
        Point multiple = this;
        multiple.Double(Curve.CofactorDoublings);
        // The only other point with x = 0 has order 2, and is no multiple of 8.
        return multiple._x.IsZero();
    }

    /// <summary>Returns the sum of all lanes in the first lane, where each lane counts 2^<paramref name="bits"/> times as much as the one
    /// before it. So the lanes can share the digits of one factor.</summary>
    public readonly Point JoinLanes(int bits)
    {
        Point total = Neutral, part = Neutral;
        for (int lane = Lanes.Count - 1; lane >= 0; lane--)
        {
            part.Take(0, this, lane);
            total.Add(part);
            if (lane > 0)
                total.Double(bits);
        }
        return total;
    }

    /// <summary>Copies one lane of another point into one lane of this point.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Take(int lane, in Point other, int otherLane)
    {
        ReadOnlySpan<ulong> from = Lanes.Of(ref Unsafe.AsRef(in other))[otherLane..];
        Span<ulong> to = Lanes.Of(ref this)[lane..];
        for (int i = 0; i < from.Length; i += Lanes.Count)
            to[i] = from[i];
    }

    /// <summary>The steps that both additions share. Z must already be the product of the two Z.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void FinishSum(ref Terms t)
    {
        Subtract(out t.E, t.B, t.A); // 3
        FieldElement.Add(out t.H, t.B, t.A); // 2
        Multiply(out _t, t.E, t.H);
        FieldElement.Add(out t.G, _z, _z);
        Subtract(out t.F, t.G, t.C); // 4
        FieldElement.Add(out t.G, t.G, t.C); // 3
        Multiply(out _x, t.F, t.E);
        Multiply(out _y, t.G, t.H);
        Multiply(out _z, t.F, t.G);
    }

    /// <summary>The intermediate values of a formula, with their names in the RFC.</summary>
    private struct Terms
    {
        public FieldElement A, B, C, E, F, G, H;
    }
}
