using System.Numerics;
using System.Runtime.CompilerServices;

namespace Aurigraph.Live.Crypto.Edwards;

/// <summary>Numbered points, from which each lane can pick a different one. A point is stored in one piece and with two limbs in a word, so
/// that the points of a whole group stay in the processor's cache.</summary>
/// <param name="capacity">The number of points; a multiple of <see cref="Lanes.Count"/>.</param>
[SkipLocalsInit]
internal sealed class PointTable(int capacity)
{
    // Negating a point swaps y + x with y - x, and negates 2dxy. So a row has both products, and a pick only chooses where to read.
    private readonly Row[] _rows = new Row[capacity];

    /// <summary>The pick of a point, or of its negative.</summary>
    public static int PickOf(int number, bool isNegative) => (number << 1) | (isNegative ? 1 : 0);

    /// <summary>Stores the point of each lane, under consecutive numbers from <paramref name="first"/>.</summary>
    /// <param name="first">The number for the first lane.</param>
    /// <param name="x">Has weight 1.</param>
    /// <param name="y">Has weight 1.</param>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Store(int first, in FieldElement x, in FieldElement y)
    {
        FieldElement.Add(out FieldElement sum, y, x); // 2
        FieldElement.Subtract(out FieldElement difference, y, x); // 3
        FieldElement.Multiply(out FieldElement product, x, y);
        FieldElement.Multiply(out product, product, Curve.TwiceD);
        FieldElement.Subtract(out FieldElement negated, default, product); // 2
        for (int lane = 0; lane < Lanes.Count; lane++)
        {
            ref Row row = ref _rows[first + lane];
            row.Sums[0] = PackedNumber.Of(sum, lane);
            row.Sums[1] = PackedNumber.Of(difference, lane);
            row.Products[0] = PackedNumber.Of(product, lane);
            row.Products[1] = PackedNumber.Of(negated, lane);
        }
    }

    /// <summary>Copies a point into one lane.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Pick(int pick, int lane, ref Picked into)
    {
        ref Row row = ref _rows[pick >> 1];
        int sign = pick & 1;
        row.Sums[sign].CopyTo(ref into.Sum, lane);
        row.Sums[sign ^ 1].CopyTo(ref into.Difference, lane);
        row.Products[sign].CopyTo(ref into.Product, lane);
    }

    /// <summary>A point in each lane, beginning with the number <paramref name="first"/>.</summary>
    /// <param name="first">The number for the first lane.</param>
    /// <param name="step">1 for consecutive points, or 0 for the same point in all lanes.</param>
    public Point PointsFrom(int first, int step)
    {
        Picked picked = default;
        for (int lane = 0; lane < Lanes.Count; lane++)
            Pick(PickOf(first + (lane * step), isNegative: false), lane, ref picked);
        picked.Unpack(out Addend addend);
        Point points = Point.Neutral;
        points.Add(addend);
        return points;
    }

    /// <summary>The points that the lanes have picked.</summary>
    public struct Picked
    {
        public PackedElement Sum, Difference, Product;

        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public readonly void Unpack(out Addend addend)
        {
            Unpack(Sum, out addend.Sum);
            Unpack(Difference, out addend.Difference);
            Unpack(Product, out addend.Product);
        }

        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        private static void Unpack(in PackedElement words, out FieldElement element) =>
            FieldElement.Unpack(out element, words[0], words[1], words[2], words[3], words[4]);
    }

    [InlineArray(FieldElement.Limbs / 2)]
    public struct PackedElement
    {
        private Vector<ulong> _first;
    }

    [InlineArray(FieldElement.Limbs / 2)]
    private struct PackedNumber
    {
        private ulong _first;

        [MethodImpl(MethodImplOptions.AggressiveOptimization)]
        public static PackedNumber Of(in FieldElement element, int lane)
        {
            ReadOnlySpan<ulong> limbs = Lanes.Of(ref Unsafe.AsRef(in element))[lane..];
            PackedNumber number = default;
            for (int word = 0; word < FieldElement.Limbs / 2; word++)
                number[word] = limbs[2 * word * Lanes.Count] | (limbs[((2 * word) + 1) * Lanes.Count] << 32);
            return number;
        }

        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public readonly void CopyTo(ref PackedElement element, int lane)
        {
            Span<ulong> words = Lanes.Of(ref element)[lane..];
            words[4 * Lanes.Count] = this[4];
            words[3 * Lanes.Count] = this[3];
            words[2 * Lanes.Count] = this[2];
            words[Lanes.Count] = this[1];
            words[0] = this[0];
        }
    }

    private struct Row
    {
        public InlineArray2<PackedNumber> Sums, Products;
    }
}
