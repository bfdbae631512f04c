using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Planning;

/// <summary>A run in which a part of a design was lost for good.</summary>
/// <param name="Lost">Name of the node, container or host.</param>
/// <param name="GapMs">The longest time in which work waited and nothing was committed, milliseconds; 0 if commits did not stop.</param>
/// <param name="Recovery">The time from the loss to the window that was judged.</param>
/// <param name="Result">The run.</param>
/// <param name="Failure">Why the target was not reached after the recovery; null if it was.</param>
public sealed record LossTrial(string Lost, double GapMs, Duration Recovery, RunResult Result, string? Failure)
{
    /// <summary>Transactions per second after the recovery.</summary>
    public double CommittedTps => Result.Throughput.CommittedTps;

    /// <summary>Transactions that were refused or never acknowledged, which clients must send again.</summary>
    public long Unanswered => Result.Throughput.Rejected + Result.Throughput.Abandoned;
}
