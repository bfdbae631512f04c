using System.Numerics;
using System.Security.Cryptography;

namespace Aurigraph.Live.Tests.Crypto.Edwards;

/// <summary>A point of Ed25519 in projective coordinates, with whole numbers of any size. It shares no code with the node, and
/// can make the signatures that no library would.</summary>
internal readonly record struct PlainPoint(BigInteger X, BigInteger Y, BigInteger Z)
{
    public static readonly BigInteger P = BigInteger.Pow(2, 255) - 19;
    public static readonly BigInteger L = BigInteger.Pow(2, 252) + BigInteger.Parse("27742317777372353535851937790883648493", null);

    private static readonly BigInteger D = Mod(-121665 * Inverse(121666));

    public static PlainPoint Neutral { get; } = new(0, 1, 1);

    public static PlainPoint Base { get; } = WithY(Mod(4 * Inverse(5)))!.Value;

    /// <summary>The eight points of small order, as the multiples of one of them.</summary>
    public static IReadOnlyList<PlainPoint> Small { get; } = SmallPoints();

    public static PlainPoint operator +(PlainPoint p, PlainPoint q)
    {
        BigInteger a = p.Z * q.Z % P, b = a * a % P, xx = p.X * q.X % P, yy = p.Y * q.Y % P, e = D * xx % P * yy % P;
        BigInteger cross = ((p.X * q.Y) + (p.Y * q.X)) % P;
        return new(Mod(a * (b - e) % P * cross), Mod(a * (b + e) % P * (yy + xx)), Mod((b - e) * (b + e)));
    }

    public static PlainPoint operator *(BigInteger factor, PlainPoint point)
    {
        PlainPoint product = Neutral;
        for (; factor > 0; factor >>= 1, point += point)
            product = factor.IsEven ? product : product + point;
        return product;
    }

    public static BigInteger Mod(BigInteger number) => ((number % P) + P) % P;

    public static BigInteger Number(ReadOnlySpan<byte> bytes) => new(bytes, isUnsigned: true);

    public static byte[] Bytes(BigInteger number, int size = 32)
    {
        byte[] bytes = new byte[size];
        return number.TryWriteBytes(bytes, out _, isUnsigned: true) ? bytes : throw new OverflowException();
    }

    /// <summary>The h of a signature.</summary>
    public static BigInteger Challenge(byte[] commitment, byte[] key, ReadOnlySpan<byte> message) =>
        Number(SHA512.HashData([.. commitment, .. key, .. message])) % L;

    /// <summary>The point with this y and an even x; null if there is none.</summary>
    public static PlainPoint? WithY(BigInteger y)
    {
        BigInteger square = Mod(((y * y) - 1) * Inverse((D * y * y) + 1));
        var x = BigInteger.ModPow(square, (P + 3) / 8, P);
        x = x * x % P == square ? x : x * BigInteger.ModPow(2, (P - 1) / 4, P) % P;
        return x * x % P == square ? new PlainPoint(x.IsEven ? x : P - x, y, 1) : null;
    }

    public byte[] Encode()
    {
        BigInteger inverse = Inverse(Z);
        return Bytes((Y * inverse % P) + (X * inverse % P % 2 << 255));
    }

    private static BigInteger Inverse(BigInteger number) => BigInteger.ModPow(Mod(number), P - 2, P);

    private static PlainPoint[] SmallPoints()
    {
        PlainPoint ofOrder8 = Enumerable.Range(2, 100).Select(y => WithY(y)).OfType<PlainPoint>().Select(point => L * point)
            .First(point => !(4 * point).Encode().SequenceEqual(Neutral.Encode()));
        return [.. Enumerable.Range(0, 8).Select(multiple => multiple * ofOrder8)];
    }
}
