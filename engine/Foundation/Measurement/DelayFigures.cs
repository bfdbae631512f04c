namespace Aurigraph.Measurement;

/// <summary>Times in the measurement window by which a projection is compared with a live run, beside the phases. Milliseconds.</summary>
/// <param name="LogWriteMs">Mean time from when a validator hands entries to its log until it knows that they are durable; null without
/// such writes.</param>
/// <param name="WithoutTimersP50">Median of a transaction's finality, less the time in its open batch, and less the time after the leader
/// had its batch in which the leader waited for <c>consensus.appendDelay</c>; null without samples.</param>
public sealed record DelayFigures(double? LogWriteMs, double? WithoutTimersP50);
