namespace Aurigraph.Conformance.Comparison;

/// <summary>How closely an answer is compared.</summary>
public enum Level
{
    /// <summary>Results: a committed index, the outcome of a vote, or a configuration with its progress. For other commands, only whether
    /// there was an error.</summary>
    Pure,

    /// <summary>State, line by line: the role of a member, the content of its log, and the progress that a leader tracks.</summary>
    State,

    /// <summary>Messages, in order for each sender and receiver.</summary>
    Messages,
}
