using System.Buffers.Binary;
using System.Diagnostics.CodeAnalysis;
using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

// Only readonly members are called through `in`, so the compiler makes no hidden copies.
[assembly: SuppressMessage("Roslynator", "RCS1242", Justification = "Elements and points are too large to copy, so they change in place.",
    Scope = "namespaceanddescendants", Target = "~N:Aurigraph.Live.Crypto.Edwards")]

namespace Aurigraph.Live.Crypto.Edwards;

/// <summary>One number modulo p = 2^255 - 19 in each lane. A number has ten limbs, which alternately stand for 26 and 25 bits, so that
/// sums of their products fit into 64 bits.</summary>
/// <remarks>Sums and differences do not carry, so their limbs grow. An element has the <i>weight</i> w if its even limbs are at most
/// w * 2^26, and its odd limbs at most w * (2^25 + 2^18). Each operation says which weights it takes and gives. Nothing checks them at run
/// time, so every formula must state why it keeps them.</remarks>
[StructLayout(LayoutKind.Sequential)]
internal partial struct FieldElement
{
    /// <summary>The number of limbs.</summary>
    public const int Limbs = 10;

    /// <summary>The size of an encoded number in bytes.</summary>
    public const int Size = 32;

    private const int EvenBits = 26;
    private const int OddBits = 25;
    private const ulong EvenMax = (1UL << EvenBits) - 1;
    private const ulong OddMax = (1UL << OddBits) - 1;

    /// <summary>2^255 modulo p. Whatever exceeds the last limb comes back into the first, times this.</summary>
    private const ulong Wrap = 19;

    private Vector<ulong> _l0, _l1, _l2, _l3, _l4, _l5, _l6, _l7, _l8, _l9;

    /// <summary>The modulus p.</summary>
    public static BigInteger Modulus => (BigInteger.One << 255) - Wrap;

    /// <summary>The number 1 in all lanes.</summary>
    public static FieldElement One => new() { _l0 = Vector<ulong>.One };

    private static Vector<ulong> EvenMask => new(EvenMax);

    private static Vector<ulong> OddMask => new(OddMax);

    /// <summary>The same number in all lanes, with weight 1. It is slow, and meant for constants.</summary>
    public static FieldElement Of(BigInteger number)
    {
        Span<byte> bytes = stackalloc byte[Size];
        bytes.Clear();
        (((number % Modulus) + Modulus) % Modulus).TryWriteBytes(bytes, out _, isUnsigned: true);
        FieldElement element = default;
        for (int lane = 0; lane < Lanes.Count; lane++)
            element.Read(lane, bytes);
        return element;
    }

    /// <summary>Adds. The weight of the sum is the sum of the weights.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static void Add(out FieldElement sum, in FieldElement f, in FieldElement g)
    {
        sum._l0 = f._l0 + g._l0;
        sum._l1 = f._l1 + g._l1;
        sum._l2 = f._l2 + g._l2;
        sum._l3 = f._l3 + g._l3;
        sum._l4 = f._l4 + g._l4;
        sum._l5 = f._l5 + g._l5;
        sum._l6 = f._l6 + g._l6;
        sum._l7 = f._l7 + g._l7;
        sum._l8 = f._l8 + g._l8;
        sum._l9 = f._l9 + g._l9;
    }

    /// <summary>Subtracts an element of weight 1. The difference has the weight of <paramref name="f"/> plus 2, because 2p is added to keep
    /// every limb from falling below zero.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static void Subtract(out FieldElement difference, in FieldElement f, in FieldElement g)
    {
        Vector<ulong> first = new(2 * (EvenMax + 1 - Wrap)), even = new(2 * EvenMax), odd = new(2 * OddMax);
        difference._l0 = f._l0 + first - g._l0;
        difference._l1 = f._l1 + odd - g._l1;
        difference._l2 = f._l2 + even - g._l2;
        difference._l3 = f._l3 + odd - g._l3;
        difference._l4 = f._l4 + even - g._l4;
        difference._l5 = f._l5 + odd - g._l5;
        difference._l6 = f._l6 + even - g._l6;
        difference._l7 = f._l7 + odd - g._l7;
        difference._l8 = f._l8 + even - g._l8;
        difference._l9 = f._l9 + odd - g._l9;
    }

    /// <summary>Makes an element from five words, each with an even limb in its low half and the next limb in its high half.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static void Unpack(out FieldElement f, Vector<ulong> w0, Vector<ulong> w1, Vector<ulong> w2, Vector<ulong> w3, Vector<ulong> w4)
    {
        Vector<ulong> low = new(uint.MaxValue);
        (f._l0, f._l1) = (w0 & low, w0 >>> 32);
        (f._l2, f._l3) = (w1 & low, w1 >>> 32);
        (f._l4, f._l5) = (w2 & low, w2 >>> 32);
        (f._l6, f._l7) = (w3 & low, w3 >>> 32);
        (f._l8, f._l9) = (w4 & low, w4 >>> 32);
    }

    /// <summary>Sets one lane to the low 255 bits of a little-endian number, with weight 1.</summary>
    /// <param name="lane">Below <see cref="Lanes.Count"/>.</param>
    /// <param name="bytes"><see cref="Size"/> bytes.</param>
    public void Read(int lane, ReadOnlySpan<byte> bytes)
    {
        Span<ulong> limbs = Lanes.Of(ref this);
        for (int limb = 0, bit = 0; limb < Limbs; bit += BitsOf(limb), limb++)
        {
            // No limb spans more than four bytes.
            ulong window = BinaryPrimitives.ReadUInt32LittleEndian(bytes[(bit / 8)..]) >> (bit % 8);
            limbs[(limb * Lanes.Count) + lane] = window & ((1UL << BitsOf(limb)) - 1);
        }
    }

    /// <summary>Takes the lanes of another element in which a mask has all its bits set.</summary>
    public void Take(in FieldElement other, Vector<ulong> mask)
    {
        _l0 = Vector.ConditionalSelect(mask, other._l0, _l0);
        _l1 = Vector.ConditionalSelect(mask, other._l1, _l1);
        _l2 = Vector.ConditionalSelect(mask, other._l2, _l2);
        _l3 = Vector.ConditionalSelect(mask, other._l3, _l3);
        _l4 = Vector.ConditionalSelect(mask, other._l4, _l4);
        _l5 = Vector.ConditionalSelect(mask, other._l5, _l5);
        _l6 = Vector.ConditionalSelect(mask, other._l6, _l6);
        _l7 = Vector.ConditionalSelect(mask, other._l7, _l7);
        _l8 = Vector.ConditionalSelect(mask, other._l8, _l8);
        _l9 = Vector.ConditionalSelect(mask, other._l9, _l9);
    }

    /// <summary>Brings an element of any weight up to 64 to weight 1.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Carry() => WrapAround(CarryThrough(Vector<ulong>.Zero));

    /// <summary>Negates an element of weight 1, and keeps that weight.</summary>
    public void Negate()
    {
        Subtract(out this, default, this);
        Carry();
    }

    /// <summary>A mask of the lanes that are 0 modulo p.</summary>
    public readonly Vector<ulong> IsZero()
    {
        FieldElement f = Canonical();
        return Vector.Equals(f._l0 | f._l1 | f._l2 | f._l3 | f._l4 | f._l5 | f._l6 | f._l7 | f._l8 | f._l9, Vector<ulong>.Zero);
    }

    /// <summary>The lowest bit of the remainder modulo p, which RFC 8032 uses as the sign of a coordinate.</summary>
    public readonly Vector<ulong> Parity() => Canonical()._l0 & Vector<ulong>.One;

    private static int BitsOf(int limb) => EvenBits - (limb % 2);

    /// <summary>Keeps the low bits of a sum as an even limb, and returns the rest.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vector<ulong> KeepEven(out Vector<ulong> limb, Vector<ulong> sum)
    {
        limb = sum & EvenMask;
        return sum >>> EvenBits;
    }

    /// <summary>Keeps the low bits of a sum as an odd limb, and returns the rest.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vector<ulong> KeepOdd(out Vector<ulong> limb, Vector<ulong> sum)
    {
        limb = sum & OddMask;
        return sum >>> OddBits;
    }

    /// <summary>The remainder modulo p, below p and with no limb above its bits.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private readonly FieldElement Canonical()
    {
        FieldElement reduced = this;
        reduced.Carry();
        // The number is now below 2p. It is at least p exactly if adding 19 reaches 2^255, and that sum without its top bit is then the
        // remainder.
        FieldElement trial = reduced;
        Vector<ulong> isTooLarge = trial.CarryThrough(new Vector<ulong>(Wrap));
        reduced.CarryThrough(isTooLarge.Times(new Vector<ulong>(Wrap)));
        return reduced;
    }

    /// <summary>Adds a number to the first limb, and cuts every limb to its bits. Returns what exceeds the last limb.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private Vector<ulong> CarryThrough(Vector<ulong> carry)
    {
        carry = KeepEven(out _l0, _l0 + carry);
        carry = KeepOdd(out _l1, _l1 + carry);
        carry = KeepEven(out _l2, _l2 + carry);
        carry = KeepOdd(out _l3, _l3 + carry);
        carry = KeepEven(out _l4, _l4 + carry);
        carry = KeepOdd(out _l5, _l5 + carry);
        carry = KeepEven(out _l6, _l6 + carry);
        carry = KeepOdd(out _l7, _l7 + carry);
        carry = KeepEven(out _l8, _l8 + carry);
        return KeepOdd(out _l9, _l9 + carry);
    }

    /// <summary>Adds what exceeded the last limb, which may have up to 39 bits. That leaves the second limb below 2^25 + 2^18.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void WrapAround(Vector<ulong> excess) => _l1 += KeepEven(out _l0, _l0 + excess + (excess << 1) + (excess << 4));
}
