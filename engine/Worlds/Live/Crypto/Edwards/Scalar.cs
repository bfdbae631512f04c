using System.Buffers.Binary;
using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Aurigraph.Live.Crypto.Edwards;

/// <summary>A factor of a point: a number below the prime order L of the base point, which is a little more than 2^252. Sums and products
/// are modulo L.</summary>
[StructLayout(LayoutKind.Sequential)]
internal readonly struct Scalar
{
    /// <summary>The size of an encoded scalar in bytes.</summary>
    public const int Size = 32;

    /// <summary>Every scalar is below 2 to the power of this.</summary>
    public const int Bits = 253;

    // The words of L, from the lowest. The third is 0.
    private const ulong Order0 = 0x5812631a5cf5d3ed, Order1 = 0x14def9dea2f79cd6, Order3 = 1UL << 60;

    /// <summary>-1 / L modulo 2^64.</summary>
    private const ulong NegatedInverse = 0xd2b51da312547e1b;

    private static readonly Scalar Radix = Of((BigInteger.One << 256) % Order);
    private static readonly Scalar RadixSquared = Of((BigInteger.One << 512) % Order);

    private readonly ulong _w0, _w1, _w2, _w3;

    /// <summary>A number of up to 128 bits.</summary>
    public Scalar(UInt128 number) => (_w0, _w1) = ((ulong)number, (ulong)(number >> 64));

    private Scalar(ulong w0, ulong w1, ulong w2, ulong w3) => (_w0, _w1, _w2, _w3) = (w0, w1, w2, w3);

    /// <summary>L.</summary>
    public static BigInteger Order => ((BigInteger)Order3 << 192) + new UInt128(Order1, Order0);

    private UInt128 Low => new(_w1, _w0);

    private UInt128 High => new(_w3, _w2);

    private bool IsBelowOrder => High < new UInt128(Order3, 0) || (High == new UInt128(Order3, 0) && Low < new UInt128(Order1, Order0));

    public static Scalar operator +(in Scalar a, in Scalar b)
    {
        UInt128 low = a.Low + b.Low;
        return Of(a.High + b.High + (low < a.Low ? 1u : 0u), low).Reduced();
    }

    public static Scalar operator -(in Scalar a) => Difference(new Scalar(Order0, Order1, 0, Order3), a).Reduced();

    public static Scalar operator *(in Scalar a, in Scalar b) => ProductOverRadix(ProductOverRadix(a, b), RadixSquared);

    /// <summary>Reads 32 little-endian bytes. Returns false if they are not below L, which RFC 8032 requires of a signature.</summary>
    public static bool TryRead(ReadOnlySpan<byte> bytes, out Scalar scalar)
    {
        Scalar number = Read(bytes);
        scalar = number.IsBelowOrder ? number : default;
        return number.IsBelowOrder;
    }

    /// <summary>The remainder of a little-endian number of 64 bytes.</summary>
    public static Scalar OfHash(ReadOnlySpan<byte> hash) =>
        ProductOverRadix(Read(hash), Radix) + ProductOverRadix(Read(hash[Size..]), RadixSquared);

    /// <summary>The number of digits that a scalar below 2^<paramref name="bits"/> has. The highest bit of a digit is its sign.</summary>
    public static int DigitsOf(int bits, int width) => (bits / width) + 1;

    /// <summary>A digit in the base 2^<paramref name="width"/>, between minus and plus half that base (Booth's recoding). Negative digits
    /// halve the number of multiples that a sum needs, because negating a point costs nothing.</summary>
    /// <param name="place">0 for the lowest digit. Digits beyond the highest are 0.</param>
    /// <param name="width">From 2 to 16 bits.</param>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public int Digit(int place, int width)
    {
        // The digit's own bits, and the bit below them: if that is set, the digit below was negative, and has borrowed from this one.
        int start = (place * width) - 1;
        int bits = (int)(start < 0 ? _w0 << 1 : BitsFrom(start)) & ((2 << width) - 1);
        return ((bits + 1) >> 1) - (bits >> width << width);
    }

    private static Scalar Read(ReadOnlySpan<byte> bytes) =>
        Of(BinaryPrimitives.ReadUInt128LittleEndian(bytes[16..]), BinaryPrimitives.ReadUInt128LittleEndian(bytes));

    private static Scalar Of(BigInteger number) => Of((UInt128)(number >> 128), (UInt128)(number & UInt128.MaxValue));

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Scalar Of(UInt128 high, UInt128 low) => new((ulong)low, (ulong)(low >> 64), (ulong)high, (ulong)(high >> 64));

    private static Scalar Difference(in Scalar larger, in Scalar smaller) =>
        Of(larger.High - smaller.High - (larger.Low < smaller.Low ? 1u : 0u), larger.Low - smaller.Low);

    /// <summary>a b / 2^256 modulo L, by Montgomery's method: each round adds the multiple of L that clears the lowest word, and drops that
    /// word. The first factor may be any number of 256 bits.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static Scalar ProductOverRadix(in Scalar a, in Scalar b)
    {
        ulong t0 = 0, t1 = 0, t2 = 0, t3 = 0; // Below 2L after every round.
        foreach (ulong word in (ReadOnlySpan<ulong>)[a._w0, a._w1, a._w2, a._w3])
        {
            ulong top = 0, carry = 0;
            t0 = MultiplyAdd(word, b._w0, t0, ref top);
            t1 = MultiplyAdd(word, b._w1, t1, ref top);
            t2 = MultiplyAdd(word, b._w2, t2, ref top);
            t3 = MultiplyAdd(word, b._w3, t3, ref top);
            ulong multiple = t0 * NegatedInverse;
            MultiplyAdd(multiple, Order0, t0, ref carry);
            t0 = MultiplyAdd(multiple, Order1, t1, ref carry);
            t1 = t2 + carry;
            carry = t1 < carry ? 1u : 0u;
            t2 = MultiplyAdd(multiple, Order3, t3, ref carry);
            t3 = top + carry;
        }
        return new Scalar(t0, t1, t2, t3).Reduced();
    }

    /// <summary>Returns the low word of a b + addend + carry, and leaves the high word in the carry.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static ulong MultiplyAdd(ulong a, ulong b, ulong addend, ref ulong carry)
    {
        ulong high = Math.BigMul(a, b, out ulong low);
        ulong partial = low + addend, sum = partial + carry;
        carry = high + (partial < addend ? 1u : 0u) + (sum < partial ? 1u : 0u);
        return sum;
    }

    /// <summary>The remainder of a number below 2L.</summary>
    private Scalar Reduced() => IsBelowOrder ? this : Difference(this, new Scalar(Order0, Order1, 0, Order3));

    /// <summary>At least 25 bits from a position on, with zeros beyond the last one.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private ulong BitsFrom(int start)
    {
        ReadOnlySpan<byte> bytes = MemoryMarshal.AsBytes(new ReadOnlySpan<Scalar>(in this));
        int first = Math.Min(start >> 3, Size - sizeof(uint));
        return (ulong)BinaryPrimitives.ReadUInt32LittleEndian(bytes[first..]) >> Math.Min(start - (first << 3), 32);
    }
}
