namespace Aurigraph.Applications.Schedules;

/// <summary>Where a call is in the log.</summary>
/// <param name="Entry">The index of its log entry, from 1.</param>
/// <param name="Position">Its position among all transactions of that entry's batch, from 0.</param>
public readonly record struct CallPlace(long Entry, int Position)
{
    /// <summary>The place as a scenario lists it under <c>execution.skippedCalls</c>.</summary>
    public override string ToString() => FormattableString.Invariant($"{{ entry: {Entry}, position: {Position} }}");
}
