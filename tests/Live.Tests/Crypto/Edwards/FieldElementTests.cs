using System.Numerics;
using Aurigraph.Live.Crypto.Edwards;
using static Aurigraph.Live.Tests.Crypto.Edwards.PlainPoint;

namespace Aurigraph.Live.Tests.Crypto.Edwards;

public sealed class FieldElementTests
{
    private const int Rounds = 300;

    private readonly Random _random = new(1);

    [Fact]
    public void A_product_of_the_largest_weights_is_right_and_has_weight_1()
    {
        foreach ((FieldElement f, FieldElement g) in Elements(weight: 8).Zip(Elements(weight: 3)))
        {
            FieldElement.Multiply(out FieldElement product, f, g);
            AssertIs(Numbers(f).Zip(Numbers(g), (a, b) => a * b), product, weight: 1);
            FieldElement inPlace = f;
            FieldElement.Multiply(out inPlace, inPlace, g);
            Assert.Equal(Numbers(product), Numbers(inPlace));
        }
    }

    [Fact]
    public void A_square_of_the_largest_weight_is_right_and_has_weight_1()
    {
        foreach (FieldElement f in Elements(weight: 3))
        {
            FieldElement square = f;
            FieldElement.Square(out square, square);
            AssertIs(Numbers(f).Select(a => a * a), square, weight: 1);
        }
    }

    [Fact]
    public void A_sum_adds_the_weights_and_a_difference_adds_2()
    {
        foreach ((FieldElement f, FieldElement g) in Elements(weight: 3).Zip(Elements(weight: 1)))
        {
            FieldElement.Add(out FieldElement sum, f, g);
            FieldElement.Subtract(out FieldElement difference, f, g);
            FieldElement.Subtract(out FieldElement fromZero, default, g);
            AssertIs(Numbers(f).Zip(Numbers(g), (a, b) => a + b), sum, weight: 4);
            AssertIs(Numbers(f).Zip(Numbers(g), (a, b) => a - b), difference, weight: 5);
            AssertIs(Numbers(g).Select(b => -b), fromZero, weight: 2);
        }
    }

    [Fact]
    public void A_carry_keeps_the_number_and_its_parity_is_that_of_the_remainder()
    {
        foreach (FieldElement f in Elements(weight: 64))
        {
            FieldElement carried = f;
            carried.Carry();
            AssertIs(Numbers(f), carried, weight: 1);
            Assert.Equal(Numbers(f).Select(a => (ulong)(a % P % 2)), Enumerable.Range(0, Lanes.Count).Select(lane => f.Parity()[lane]));
        }
    }

    [Fact]
    public void Numbers_around_the_multiples_of_p_are_told_apart()
    {
        foreach (BigInteger number in Enumerable.Range(-20, 39).Select(offset => P + offset).Concat([0, 1, 18, 19]))
        {
            FieldElement f = default;
            f.Read(Lanes.Count - 1, Bytes(number + (BigInteger.One << 255)));
            FieldElement.Subtract(out FieldElement plusTwiceP, f, default);
            Assert.Equal(number, Numbers(f)[^1]);
            Assert.All([f, plusTwiceP], element => Assert.Equal(
                (number % P == 0, (ulong)(number % P % 2)), (element.IsZero()[Lanes.Count - 1] != 0, element.Parity()[Lanes.Count - 1])));
        }
    }

    private static ulong LimbMax(int limb, int weight) => (ulong)weight * (limb % 2 == 0 ? 1UL << 26 : (1UL << 25) + (1UL << 18));

    private static BigInteger[] Numbers(FieldElement element)
    {
        ulong[] limbs = Lanes.Of(ref element).ToArray();
        return [.. Enumerable.Range(0, Lanes.Count).Select(lane => Enumerable.Range(0, FieldElement.Limbs)
            .Aggregate(BigInteger.Zero, (sum, limb) => sum + ((BigInteger)limbs[(limb * Lanes.Count) + lane] << (((51 * limb) + 1) / 2))))];
    }

    private static void AssertIs(IEnumerable<BigInteger> expected, FieldElement element, int weight)
    {
        Assert.Equal(expected.Select(Mod), Numbers(element).Select(Mod));
        Assert.All(Lanes.Of(ref element).ToArray().Index(), limb => Assert.True(limb.Item <= LimbMax(limb.Index / Lanes.Count, weight)));
    }

    /// <summary>The first has every limb at its bound. The others mix limbs at the bound, at zero and in between.</summary>
    private IEnumerable<FieldElement> Elements(int weight) => Enumerable.Range(0, Rounds).Select(round =>
    {
        FieldElement element = default;
        Span<ulong> limbs = Lanes.Of(ref element);
        for (int i = 0; i < limbs.Length; i++)
        {
            ulong most = LimbMax(i / Lanes.Count, weight);
            limbs[i] = (round == 0 ? 0 : _random.Next(4)) switch { 0 or 1 => most, 2 => 0, _ => (ulong)_random.NextInt64((long)most) };
        }
        return element;
    });
}
