using Aurigraph.Units;

namespace Aurigraph.Simulation.Files;

/// <summary>Draws what a failure of the power keeps of the changes that were not durable.</summary>
/// <param name="draws">The source of randomness.</param>
internal sealed class PowerCut(SeededGenerator draws)
{
    /// <summary>With one middling chance alone, a long write would hardly ever be lost or kept as a whole.</summary>
    private static readonly double[] Chances = [0, 0, 0.5, 0.5, 0.9, 1];

    /// <summary>Whether a sector or a length was lost.</summary>
    public bool HasLostContent { get; set; }

    /// <summary>Whether a change of a name was lost.</summary>
    public bool HasLostName { get; set; }

    /// <summary>Draws the chance with which each change of one file or folder is kept.</summary>
    public double DrawChance() => Chances[draws.NextInt64(Chances.Length)];

    /// <summary>Draws whether a change is kept.</summary>
    public bool Keeps(double chance) => draws.NextDouble() < chance;
}
