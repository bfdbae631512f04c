using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>When a batch closes: when it reaches one of its limits, or, with <see cref="BatchingPolicy.Waiting"/>, when earlier batches are
/// final.</summary>
/// <param name="MaxTransactions">Largest number of transactions in a batch.</param>
/// <param name="MaxBytes">Largest size of a batch, signatures included.</param>
/// <param name="MaxDelay">Largest age of its first transaction.</param>
/// <param name="Window">Bytes of bodies that an origin may have disseminated before a quorum releases them; null to derive it from the
/// memory left for load, see <see cref="LoadWindows"/>.</param>
public sealed record BatchingSettings(int MaxTransactions, ByteCount MaxBytes, Duration MaxDelay, ByteCount? Window)
{
    /// <summary>What closes a batch that is not full.</summary>
    public BatchingPolicy Policy { get; init; }

    /// <summary>Whether batches wait longer for more transactions than by default, so that batches that do not fill add to
    /// finality.</summary>
    /// <param name="slowdown">The factor of a scale model, which stretches the default, too.</param>
    public bool WaitsLong(double slowdown) => Policy == BatchingPolicy.Age && MaxDelay > UsualDelay * slowdown;

    private static Duration UsualDelay => Duration.FromMilliseconds(10);

    /// <summary>With <see cref="BatchingPolicy.Waiting"/>: how many closed batches of a node may be on their way to finality at once; at
    /// least 1.</summary>
    public int UnderWay { get; init; } = 1;
}

/// <summary>What closes a batch that is not full.</summary>
public enum BatchingPolicy
{
    /// <summary>The age of its first transaction.</summary>
    Age,

    /// <summary>Finality of earlier batches. A batch closes at once while fewer than <see cref="BatchingSettings.UnderWay"/> are closed and
    /// not final, else as soon as one of them is final. No transaction waits for others, and batches grow with the load (Ongaro's thesis,
    /// 10.2.2).</summary>
    Waiting,
}
