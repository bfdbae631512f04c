using System.Numerics;
using Aurigraph.Live.Crypto.Edwards;
using static Aurigraph.Live.Tests.Crypto.Edwards.PlainPoint;

namespace Aurigraph.Live.Tests.Crypto.Edwards;

public sealed class ScalarTests
{
    private readonly Random _random = new(1);

    [Fact]
    public void Sums_products_and_negatives_are_those_of_whole_numbers_modulo_the_order()
    {
        BigInteger[] numbers = [.. Numbers(32).Select(number => number % L)];
        foreach ((BigInteger a, BigInteger b) in numbers.SelectMany(a => numbers.Select(b => (a, b))))
            Assert.Equal(((a + b) % L, a * b % L, (L - a) % L), (ValueOf(Of(a) + Of(b)), ValueOf(Of(a) * Of(b)), ValueOf(-Of(a))));
    }

    [Fact]
    public void A_hash_gives_its_remainder() =>
        Assert.All(Numbers(64), number => Assert.Equal(number % L, ValueOf(Scalar.OfHash(Bytes(number, 64)))));

    [Fact]
    public void Only_numbers_below_the_order_are_read() =>
        Assert.All(Numbers(32), number => Assert.Equal(number < L, Scalar.TryRead(Bytes(number), out _)));

    [Fact]
    public void The_digits_of_every_width_are_small_and_add_up_to_the_scalar()
    {
        foreach (BigInteger number in Numbers(32).Select(number => number % L))
            Assert.All(Enumerable.Range(2, 15), width => Assert.Equal(number, ValueOf(Of(number), width)));
    }

    private static Scalar Of(BigInteger number) =>
        Scalar.TryRead(Bytes(number), out Scalar scalar) ? scalar : throw new OverflowException();

    private static BigInteger ValueOf(Scalar scalar, int width = 8)
    {
        int count = Scalar.DigitsOf(Scalar.Bits, width);
        int[] digits = [.. Enumerable.Range(0, count + 8).Select(place => scalar.Digit(place, width))];
        Assert.All(digits.Index(), digit => Assert.True(Math.Abs(digit.Item) <= (digit.Index < count ? 1 << (width - 1) : 0)));
        return digits.Index().Aggregate(BigInteger.Zero, (sum, digit) => sum + ((BigInteger)digit.Item << (digit.Index * width)));
    }

    /// <summary>Numbers of so many bytes: around the order, around the ends of words, and random ones.</summary>
    private BigInteger[] Numbers(int bytes) =>
    [
        0, 1, L - 1, L, L + 1, (2 * L) - 1, BigInteger.One << 252, (BigInteger.One << 252) - 1,
        .. Enumerable.Range(1, bytes / 8).Select(words => (BigInteger.One << (64 * words)) - 1),
        .. Enumerable.Range(1, (bytes / 8) - 1).Select(words => BigInteger.One << (64 * words)),
        .. Enumerable.Range(0, 30).Select(_ => Number(DrawnSignatures.Bytes(_random, bytes))),
    ];
}
