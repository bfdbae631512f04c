using Aurigraph.Units;

namespace Aurigraph.NetworkModels;

/// <summary>Another latency with every draw multiplied by a factor. It uses the same random numbers.</summary>
/// <param name="Original">The latency to stretch.</param>
/// <param name="Factor">At least 1.</param>
public sealed record StretchedLatency(LatencyModel Original, double Factor) : LatencyModel
{
    /// <summary>The factor; at least 1.</summary>
    public double Factor { get; } = Checked(Factor, "slowdown", 1, double.MaxValue);

    /// <inheritdoc/>
    /// <remarks>Too high if many stretched draws are cut to <see cref="LatencyModel.LatencyMax"/>.</remarks>
    public override Duration Mean => Bounded(Original.Mean.Nanoseconds * Factor);

    /// <inheritdoc/>
    public override Duration Draw(SeededGenerator generator) => Bounded(Original.Draw(generator).Nanoseconds * Factor);
}
