using System.Globalization;
using System.Numerics;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Draws;

/// <summary>Points of a Sobol sequence, which cover the unit cube evenly. A seed scrambles them with a random linear transformation of the
/// digits (Matousek 1998) and a random digital shift. Dimensions beyond the table use plain random numbers.</summary>
public sealed class SobolSequence
{
    private const int Bits = 32;
    private static readonly uint[][] Plain = [.. Directions()];

    private readonly ulong _seed;
    private readonly Dictionary<int, (uint[] Directions, uint Shift)> _scrambled = [];
    private readonly Lock _lock = new();

    /// <summary>Creates the sequence of a seed.</summary>
    public SobolSequence(ulong seed) => _seed = seed;

    /// <summary>Number of dimensions that are covered evenly.</summary>
    public static int EvenDimensions => Plain.Length;

    /// <summary>One coordinate of a point, in [0, 1). Depends only on seed, index and dimension.</summary>
    /// <param name="index">Index of the point, from 0.</param>
    /// <param name="dimension">Index of the coordinate, from 0.</param>
    public double At(int index, int dimension)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(index);
        ArgumentOutOfRangeException.ThrowIfNegative(dimension);
        if (dimension >= Plain.Length)
            return new SeededGenerator(_seed).Derive("beyond sobol", ((long)dimension << Bits) + index).NextDouble();
        (uint[] directions, uint shift) = Scrambled(dimension);
        uint digits = shift;
        for (int bit = 0, rest = index; rest > 0; bit++, rest >>= 1)
            digits ^= (rest & 1) == 0 ? 0 : directions[bit];
        return digits / 4294967296.0;
    }

    private (uint[] Directions, uint Shift) Scrambled(int dimension)
    {
        lock (_lock)
        {
            if (!_scrambled.TryGetValue(dimension, out (uint[] Directions, uint Shift) found))
            {
                SeededGenerator generator = new SeededGenerator(_seed).Derive("sobol", dimension);
                uint[] rows = [.. Enumerable.Range(0, Bits).Select(bit => Row(bit, (uint)(generator.NextUInt64() >> Bits)))];
                found = ([.. Plain[dimension].Select(direction => Product(rows, direction))], (uint)(generator.NextUInt64() >> Bits));
                _scrambled.Add(dimension, found);
            }
            return found;
        }
    }

    /// <summary>A row of a lower triangular matrix with ones on its diagonal; digits count from the most significant.</summary>
    private static uint Row(int bit, uint random)
    {
        uint diagonal = 0x80000000u >> bit;
        return diagonal | (random & ~((diagonal << 1) - 1) & ~diagonal);
    }

    private static uint Product(uint[] rows, uint column)
    {
        uint product = 0;
        for (int bit = 0; bit < Bits; bit++)
            product |= (uint)(BitOperations.PopCount(rows[bit] & column) & 1) << (Bits - 1 - bit);
        return product;
    }

    /// <summary>The recurrence of Bratley and Fox (1988), Algorithm 659.</summary>
    private static IEnumerable<uint[]> Directions()
    {
        yield return [.. Enumerable.Range(0, Bits).Select(bit => 0x80000000u >> bit)];
        foreach (string row in SobolDirections.Table.Split('|'))
        {
            uint[] numbers = [.. row.Split(' ').Select(n => uint.Parse(n, CultureInfo.InvariantCulture))];
            int degree = (int)numbers[0];
            uint[] directions = new uint[Bits];
            for (int bit = 0; bit < Bits; bit++)
            {
                if (bit < degree)
                {
                    directions[bit] = numbers[2 + bit] << (Bits - 1 - bit);
                    continue;
                }
                uint next = directions[bit - degree] ^ (directions[bit - degree] >> degree);
                for (int k = 1; k < degree; k++)
                    next ^= ((numbers[1] >> (degree - 1 - k)) & 1) == 0 ? 0 : directions[bit - k];
                directions[bit] = next;
            }
            yield return directions;
        }
    }
}
