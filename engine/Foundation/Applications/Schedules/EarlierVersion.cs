namespace Aurigraph.Applications.Schedules;

/// <summary>A version of the application that a ledger has moved on from.</summary>
/// <param name="Version">The version, from 1.</param>
/// <param name="LastEntry">The last log entry that it executes, from 1.</param>
public readonly record struct EarlierVersion(int Version, long LastEntry)
{
    /// <summary>The version as a scenario lists it under <c>execution.earlierVersions</c>.</summary>
    public override string ToString() => FormattableString.Invariant($"{{ version: {Version}, lastEntry: {LastEntry} }}");
}
