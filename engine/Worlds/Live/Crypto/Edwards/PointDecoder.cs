using System.Buffers.Binary;
using System.Numerics;
using System.Runtime.CompilerServices;
using static Aurigraph.Live.Crypto.Edwards.FieldElement;

namespace Aurigraph.Live.Crypto.Edwards;

/// <summary>Finds points from their encodings, which have y and the sign of x (RFC 8032, section 5.1.3).</summary>
[SkipLocalsInit]
internal static class PointDecoder
{
    /// <summary>The y of the eight points of small order: 1, -1, 0, and two numbers for the four points of order 8.</summary>
    private static readonly (UInt128 High, UInt128 Low)[] SmallOrders =
    [
        (0, 1),
        (UInt128.MaxValue >> 1, UInt128.MaxValue - 19),
        (0, 0),
        (new(0x05fc536d880238b1, 0x3933c6d305acdfd5), new(0xf098eff289f4c345, 0xb027b2c28f95e826)),
        (new(0x7a03ac9277fdc74e, 0xc6cc392cfa53202a), new(0x0f67100d760b3cba, 0x4fd84d3d706a17c7)),
    ];

    /// <summary>Whether an encoding is canonical, and does not name a point of small order. It may still name no point at all.</summary>
    /// <param name="encoding">32 bytes.</param>
    public static bool IsAllowed(ReadOnlySpan<byte> encoding)
    {
        UInt128 low = BinaryPrimitives.ReadUInt128LittleEndian(encoding);
        UInt128 high = BinaryPrimitives.ReadUInt128LittleEndian(encoding[16..]) & (UInt128.MaxValue >> 1);
        bool isBelowModulus = high != UInt128.MaxValue >> 1 || low <= UInt128.MaxValue - 19;
        foreach ((UInt128 smallHigh, UInt128 smallLow) in SmallOrders)
        {
            if (low == smallLow && high == smallHigh)
                return false;
        }
        return isBelowModulus;
    }

    /// <summary>Decodes two points in each lane, and stores them. A long chain of squares leaves the processor waiting for its results, so
    /// two chains take little longer than one.</summary>
    /// <param name="first">One encoding for each lane.</param>
    /// <param name="second">Another one for each lane.</param>
    /// <param name="table">Gets the points. What it gets for an encoding that names no point is of no use.</param>
    /// <param name="numbers">The numbers of the two points of the first lane in the table.</param>
    /// <returns>A mask of the lanes in which both encodings name points.</returns>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static Vector<ulong> Decode(
        ReadOnlySpan<byte> first, ReadOnlySpan<byte> second, PointTable table, (int First, int Second) numbers)
    {
        ref Pair powers = ref Lanes.Aligned(stackalloc Pair[2]);
        Equation one = new(first, out powers.First), other = new(second, out powers.Second);
        powers.RaiseForRoot();
        return one.Solve(powers.First, table, numbers.First) & other.Solve(powers.Second, table, numbers.Second);
    }

    /// <summary>The curve's equation for a given y: x² = u / v, with u = y² - 1 and v = d y² + 1.</summary>
    private struct Equation
    {
        private FieldElement _y, _u, _v;
        private Vector<ulong> _sign;

        /// <summary>Reads an encoding for each lane, and gives u v.</summary>
        [MethodImpl(MethodImplOptions.AggressiveOptimization)]
        public Equation(ReadOnlySpan<byte> encodings, out FieldElement product)
        {
            for (int lane = 0; lane < Lanes.Count; lane++)
            {
                ReadOnlySpan<byte> encoding = encodings.Slice(lane * Size, Size);
                _y.Read(lane, encoding);
                Lanes.Of(ref _sign)[lane] = (ulong)encoding[^1] >> 7;
            }
            Square(out _u, _y);
            Multiply(out _v, _u, Curve.D);
            Add(out _v, _v, One); // 2
            Subtract(out _u, _u, One);
            _u.Carry();
            Multiply(out product, _u, _v);
        }

        /// <summary>Stores the points, and returns a mask of the lanes that have one.</summary>
        /// <param name="power">(u v)^((p - 5) / 8). If u / v is a square, then u times this is a root of it or of its negative.</param>
        /// <param name="table">Gets the points.</param>
        /// <param name="number">The number of the first lane's point.</param>
        [MethodImpl(MethodImplOptions.AggressiveOptimization)]
        public readonly Vector<ulong> Solve(in FieldElement power, PointTable table, int number)
        {
            Multiply(out FieldElement x, power, _u);
            Square(out FieldElement found, x);
            Multiply(out found, found, _v);
            Subtract(out FieldElement difference, found, _u);
            Add(out FieldElement sum, found, _u);
            Vector<ulong> isRoot = difference.IsZero(), isRootOfNegative = sum.IsZero();

            Multiply(out FieldElement other, x, Curve.RootOfMinusOne);
            x.Take(other, isRootOfNegative);
            other = x;
            other.Negate();
            x.Take(other, ~Vector.Equals(x.Parity(), _sign));
            table.Store(number, x, _y);
            return isRoot | isRootOfNegative;
        }
    }

    private struct Pair
    {
        public FieldElement First, Second;

        /// <summary>Raises both to the power (p - 5) / 8 = 2^252 - 3. In binary, that is 250 ones, a zero and a one.</summary>
        [MethodImpl(MethodImplOptions.AggressiveOptimization)]
        public void RaiseForRoot()
        {
            // The exponent of `onesN` has N ones. Squaring n times appends n zeros, and a product fills them.
            Pair ones1 = this;
            Append(1, ones1);
            Pair ones2 = this;
            Append(2, ones2);
            Append(1, ones1);
            Pair ones5 = this;
            Append(5, ones5);
            Pair ones10 = this;
            Append(10, ones10);
            Append(5, ones5);
            Pair ones25 = this;
            Append(25, ones25);
            Pair ones50 = this;
            Append(50, ones50);
            Append(25, ones25);
            Pair ones125 = this;
            Append(125, ones125);
            Append(2, ones1);
        }

        [MethodImpl(MethodImplOptions.AggressiveOptimization)]
        private void Append(int squarings, in Pair factor)
        {
            for (int i = 0; i < squarings; i++)
            {
                Square(out First, First);
                Square(out Second, Second);
            }
            Multiply(out First, First, factor.First);
            Multiply(out Second, Second, factor.Second);
        }
    }
}
