using System.Numerics;
using System.Runtime.CompilerServices;

namespace Aurigraph.Live.Crypto.Edwards;

// Long multiplication, one column at a time. Column k sums f[i] * g[j] for all i + j = k modulo 10, with two corrections:
// - If i + j exceeds 9, the term wraps around, so it takes w[j] = 19 * g[j].
// - If i and j are both odd, the term counts twice, because each odd limb begins half a bit later than 25.5 bits a limb would have it.
// The columns are written out, because the compiler keeps limbs in registers only if no loop indexes them. The registers are
// too few for w as well, so w[j] waits in limb j of the result: only the columns before j read it.
internal partial struct FieldElement
{
    /// <summary>Multiplies. The product has weight 1.</summary>
    /// <param name="product">May be <paramref name="f"/>, but not <paramref name="g"/>.</param>
    /// <param name="f">Has a weight of at most 8, so that a column fits into 64 bits.</param>
    /// <param name="g">Has a weight of at most 3, so that 19 times a limb fits into 32 bits.</param>
    [MethodImpl(MethodImplOptions.NoInlining | MethodImplOptions.AggressiveOptimization)]
    public static void Multiply(out FieldElement product, in FieldElement f, in FieldElement g)
    {
        Vector<ulong> f0 = f._l0, f1 = f._l1, f2 = f._l2, f3 = f._l3, f4 = f._l4;
        Vector<ulong> f5 = f._l5, f6 = f._l6, f7 = f._l7, f8 = f._l8, f9 = f._l9;
        Vector<ulong> wrap = new(Wrap);
        Unsafe.SkipInit(out product);
        ref FieldElement w = ref product;
        w._l1 = wrap.Times(g._l1);
        w._l2 = wrap.Times(g._l2);
        w._l3 = wrap.Times(g._l3);
        w._l4 = wrap.Times(g._l4);
        w._l5 = wrap.Times(g._l5);
        w._l6 = wrap.Times(g._l6);
        w._l7 = wrap.Times(g._l7);
        w._l8 = wrap.Times(g._l8);
        w._l9 = wrap.Times(g._l9);
        Vector<ulong> even, odd, carry;
        even = f0.Times(g._l0) + f2.Times(w._l8) + f4.Times(w._l6) + f6.Times(w._l4) + f8.Times(w._l2);
        odd = f1.Times(w._l9) + f3.Times(w._l7) + f5.Times(w._l5) + f7.Times(w._l3) + f9.Times(w._l1);
        carry = KeepEven(out product._l0, even + (odd << 1));
        even = f0.Times(g._l1) + f2.Times(w._l9) + f4.Times(w._l7) + f6.Times(w._l5) + f8.Times(w._l3);
        odd = f1.Times(g._l0) + f3.Times(w._l8) + f5.Times(w._l6) + f7.Times(w._l4) + f9.Times(w._l2);
        carry = KeepOdd(out product._l1, even + odd + carry);
        even = f0.Times(g._l2) + f2.Times(g._l0) + f4.Times(w._l8) + f6.Times(w._l6) + f8.Times(w._l4);
        odd = f1.Times(g._l1) + f3.Times(w._l9) + f5.Times(w._l7) + f7.Times(w._l5) + f9.Times(w._l3);
        carry = KeepEven(out product._l2, even + (odd << 1) + carry);
        even = f0.Times(g._l3) + f2.Times(g._l1) + f4.Times(w._l9) + f6.Times(w._l7) + f8.Times(w._l5);
        odd = f1.Times(g._l2) + f3.Times(g._l0) + f5.Times(w._l8) + f7.Times(w._l6) + f9.Times(w._l4);
        carry = KeepOdd(out product._l3, even + odd + carry);
        even = f0.Times(g._l4) + f2.Times(g._l2) + f4.Times(g._l0) + f6.Times(w._l8) + f8.Times(w._l6);
        odd = f1.Times(g._l3) + f3.Times(g._l1) + f5.Times(w._l9) + f7.Times(w._l7) + f9.Times(w._l5);
        carry = KeepEven(out product._l4, even + (odd << 1) + carry);
        even = f0.Times(g._l5) + f2.Times(g._l3) + f4.Times(g._l1) + f6.Times(w._l9) + f8.Times(w._l7);
        odd = f1.Times(g._l4) + f3.Times(g._l2) + f5.Times(g._l0) + f7.Times(w._l8) + f9.Times(w._l6);
        carry = KeepOdd(out product._l5, even + odd + carry);
        even = f0.Times(g._l6) + f2.Times(g._l4) + f4.Times(g._l2) + f6.Times(g._l0) + f8.Times(w._l8);
        odd = f1.Times(g._l5) + f3.Times(g._l3) + f5.Times(g._l1) + f7.Times(w._l9) + f9.Times(w._l7);
        carry = KeepEven(out product._l6, even + (odd << 1) + carry);
        even = f0.Times(g._l7) + f2.Times(g._l5) + f4.Times(g._l3) + f6.Times(g._l1) + f8.Times(w._l9);
        odd = f1.Times(g._l6) + f3.Times(g._l4) + f5.Times(g._l2) + f7.Times(g._l0) + f9.Times(w._l8);
        carry = KeepOdd(out product._l7, even + odd + carry);
        even = f0.Times(g._l8) + f2.Times(g._l6) + f4.Times(g._l4) + f6.Times(g._l2) + f8.Times(g._l0);
        odd = f1.Times(g._l7) + f3.Times(g._l5) + f5.Times(g._l3) + f7.Times(g._l1) + f9.Times(w._l9);
        carry = KeepEven(out product._l8, even + (odd << 1) + carry);
        even = f0.Times(g._l9) + f2.Times(g._l7) + f4.Times(g._l5) + f6.Times(g._l3) + f8.Times(g._l1);
        odd = f1.Times(g._l8) + f3.Times(g._l6) + f5.Times(g._l4) + f7.Times(g._l2) + f9.Times(g._l0);
        carry = KeepOdd(out product._l9, even + odd + carry);
        product.WrapAround(carry);
    }

    /// <summary>Squares. The square has weight 1.</summary>
    /// <param name="square">May be <paramref name="f"/>.</param>
    /// <param name="f">Has a weight of at most 3.</param>
    [MethodImpl(MethodImplOptions.NoInlining | MethodImplOptions.AggressiveOptimization)]
    public static void Square(out FieldElement square, in FieldElement f)
    {
        Vector<ulong> f0 = f._l0, f1 = f._l1, f2 = f._l2, f3 = f._l3, f4 = f._l4;
        Vector<ulong> f5 = f._l5, f6 = f._l6, f7 = f._l7, f8 = f._l8, f9 = f._l9;
        // A product of two different limbs occurs twice. Here the odd w[j] are doubled too, since most of their terms need that.
        Vector<ulong> wrap = new(Wrap), wrapTwice = new(2 * Wrap);
        Unsafe.SkipInit(out square);
        ref FieldElement w = ref square;
        w._l5 = f5.Times(wrapTwice);
        w._l6 = f6.Times(wrap);
        w._l7 = f7.Times(wrapTwice);
        w._l8 = f8.Times(wrap);
        w._l9 = f9.Times(wrapTwice);
        Vector<ulong> twice, carry;
        twice = f1.Times(w._l9) + f2.Times(w._l8) + f3.Times(w._l7) + f4.Times(w._l6);
        carry = KeepEven(out square._l0, twice + twice + f0.Times(f0) + f5.Times(w._l5));
        twice = f0.Times(f1) + f3.Times(w._l8) + f5.Times(w._l6);
        carry = KeepOdd(out square._l1, twice + twice + f2.Times(w._l9) + f4.Times(w._l7) + carry);
        twice = f0.Times(f2) + f1.Times(f1) + f3.Times(w._l9) + f4.Times(w._l8) + f5.Times(w._l7);
        carry = KeepEven(out square._l2, twice + twice + f6.Times(w._l6) + carry);
        twice = f0.Times(f3) + f1.Times(f2) + f5.Times(w._l8);
        carry = KeepOdd(out square._l3, twice + twice + f4.Times(w._l9) + f6.Times(w._l7) + carry);
        twice = (f1.Times(f3) << 1) + f0.Times(f4) + f5.Times(w._l9) + f6.Times(w._l8);
        carry = KeepEven(out square._l4, twice + twice + f2.Times(f2) + f7.Times(w._l7) + carry);
        twice = f0.Times(f5) + f1.Times(f4) + f2.Times(f3) + f7.Times(w._l8);
        carry = KeepOdd(out square._l5, twice + twice + f6.Times(w._l9) + carry);
        twice = (f1.Times(f5) << 1) + f0.Times(f6) + f2.Times(f4) + f3.Times(f3) + f7.Times(w._l9);
        carry = KeepEven(out square._l6, twice + twice + f8.Times(w._l8) + carry);
        twice = f0.Times(f7) + f1.Times(f6) + f2.Times(f5) + f3.Times(f4);
        carry = KeepOdd(out square._l7, twice + twice + f8.Times(w._l9) + carry);
        twice = ((f1.Times(f7) + f3.Times(f5)) << 1) + f0.Times(f8) + f2.Times(f6);
        carry = KeepEven(out square._l8, twice + twice + f4.Times(f4) + f9.Times(w._l9) + carry);
        twice = f0.Times(f9) + f1.Times(f8) + f2.Times(f7) + f3.Times(f6) + f4.Times(f5);
        carry = KeepOdd(out square._l9, twice + twice + carry);
        square.WrapAround(carry);
    }
}
