using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Clients;

/// <summary>The bounds of a <see cref="ResendingStream"/>.</summary>
/// <param name="HeldMax">The number of held transfers at which new ones are rejected.</param>
/// <param name="Pause">The time until the next attempt after a loss or a rejection.</param>
internal readonly record struct ResendLimits(long HeldMax, Duration Pause)
{
    /// <summary>A round takes no further group once it has this many transfers, so that a backlog does not overload a node.</summary>
    public const int RoundMax = 5_000;

    private const long HeldBytesMax = 64_000_000;

    /// <summary>The bounds for an experiment.</summary>
    public static ResendLimits Of(ExperimentDefinition experiment) => new(
        Math.Max(1, HeldBytesMax / experiment.TransactionBytes),
        Duration.FromMilliseconds(100) * experiment.Live.Slowdown);
}
