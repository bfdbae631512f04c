using Aurigraph.Units;

namespace Aurigraph.Simulation.Exercises;

/// <summary>The random choices of an exercise.</summary>
internal static class Choices
{
    /// <summary>Draws one of some items.</summary>
    public static T OneOf<T>(this SeededGenerator draws, params IReadOnlyList<T> items) => items[(int)draws.NextInt64(items.Count)];

    /// <summary>Draws whether something happens.</summary>
    public static bool Chance(this SeededGenerator draws, double probability) => draws.NextDouble() < probability;

    /// <summary>Draws a number. Both bounds are included.</summary>
    public static int Between(this SeededGenerator draws, long least, long most) => (int)(least + draws.NextInt64(most - least + 1));

    /// <summary>Draws some bytes.</summary>
    public static byte[] Bytes(this SeededGenerator draws, int count)
    {
        byte[] bytes = new byte[count];
        ulong number = draws.NextUInt64();
        for (int i = 0; i < count; i++)
            bytes[i] = (byte)((number >> (i % 57)) + (ulong)i);
        return bytes;
    }
}
