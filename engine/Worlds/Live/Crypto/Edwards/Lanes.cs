using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;
using System.Runtime.Intrinsics.X86;

namespace Aurigraph.Live.Crypto.Edwards;

/// <summary>The arithmetic in this folder works on several independent numbers at once, one in each <i>lane</i> of a vector. This is the
/// only place that knows the processor. Without vector instructions, the runtime computes the lanes one after the other.</summary>
internal static class Lanes
{
    /// <summary>The number of lanes: four with AVX2, and otherwise two.</summary>
    public static int Count => Vector<ulong>.Count;

    /// <summary>Whether the processor multiplies four lanes with one instruction. Otherwise libsodium is faster than this folder.</summary>
    public static bool AreFast => Avx2.IsSupported && Vector<ulong>.Count == Vector256<ulong>.Count;

    /// <summary>The products of numbers that are all below 2^32.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vector<ulong> Times(this Vector<ulong> a, Vector<ulong> b) =>
        Avx2.IsSupported && Vector<ulong>.Count == Vector256<ulong>.Count
            ? Avx2.Multiply(a.AsVector256().AsUInt32(), b.AsVector256().AsUInt32()).AsVector()
            : a * b;

    /// <summary>A place for a structure of vectors in which none of them crosses a cache line. The runtime does not align locals that far,
    /// which makes a multiplication a fifth slower.</summary>
    /// <param name="twice">Room for two of them, on the stack: the garbage collector would move anything else.</param>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static unsafe ref T Aligned<T>(Span<T> twice)
        where T : unmanaged
    {
        const nuint LineBytes = 64;
        return ref Unsafe.AddByteOffset(ref twice[0], (0 - (nuint)Unsafe.AsPointer(ref twice[0])) % LineBytes);
    }

    /// <summary>The numbers in a structure that consists of vectors. Lane <c>k</c> of vector <c>i</c> is at <c>i * Count + k</c>.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Span<ulong> Of<T>(ref T vectors)
        where T : struct =>
        MemoryMarshal.CreateSpan(ref Unsafe.As<T, ulong>(ref vectors), Unsafe.SizeOf<T>() / sizeof(ulong));
}
