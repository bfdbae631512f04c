namespace Aurigraph.Measurement;

/// <summary>One second of the run, or several of a long run. Finality is that of transactions due in this second, or in the worst of these;
/// it is a lower bound if it is among those that never became final.</summary>
public sealed record TimelineRow(
    double Second, double OfferedTps, double AdmittedTps, double CommittedTps, double RejectedTps,
    double? FinalityP50, double? FinalityP95, double? FinalityP99, long InFlight)
{
    /// <summary>Length of the time that the row covers, seconds; rates refer to it. The last row includes the rest of the run below a
    /// second. A run shorter than a second has one row.</summary>
    public double Seconds { get; init; } = 1;

    /// <summary>Transactions due in this time that were neither final nor rejected when the run ended.</summary>
    public long Unfinished { get; init; }
}
